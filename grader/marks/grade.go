package marks

import (
	"fmt"
	"iter"
	"slices"

	"distlabs/grader/handin"
	"distlabs/grader/people"
)

// gradeSchema is the version of card.json.
const gradeSchema = 1

// A Grade is the result of one submission. The file card.json and all pages of a report are
// made from it.
type Grade struct {
	Schema   int      `json:"schema"`
	Lab      string   `json:"lab"`
	Student  string   `json:"student"`
	Points   int      `json:"points"`             // with bonus points, so it can exceed Max
	Max      int      `json:"max"`                // without bonus points
	Withheld int      `json:"withheld,omitempty"` // points that a person must decide about
	Files    []string `json:"files,omitempty"`    // that were graded, by their paths in the submission
	StandIns []string `json:"stand_ins,omitempty"`
	Deleted  []string `json:"stubs_left_out,omitempty"`
	Stubs    []string `json:"unchanged_stubs,omitempty"` // submitted files that are the same as the stubs
	AllStubs bool     `json:"all_stubs,omitempty"`       // all submitted files of the lab itself are
	// Public test files that the student changed; staff only.
	ChangedTests []string         `json:"changed_tests,omitempty"`
	LeftOut      []handin.LeftOut `json:"left_out,omitempty"`
	Refusals     []Refused        `json:"refused,omitempty"` // those of LeftOut that have errors; see [Grade.Refused]
	Trouble      *Trouble         `json:"trouble,omitempty"` // why nothing was run
	Broken       string           `json:"broken,omitempty"`  // why the grader could not grade it
	Warnings     []string         `json:"warnings,omitempty"`
	Parts        []PartScore      `json:"parts"`
	Real         string           `json:"-"` // the time of all runs together

	On     []string `json:"stands_on,omitempty"` // the labs that the lab builds on; the submission has their files too
	Ground Ground   `json:"ground,omitempty"`    // whose files of those labs it ran on
	Other  *Grade   `json:"other,omitempty"`     // the result on the other files, if any; it does not count

	ID     string          `json:"id,omitempty"`        // the grader's identifier of the student
	Group  []string        `json:"group,omitempty"`     // the students who submitted together, as in Gradescope
	Canvas string          `json:"canvas_id,omitempty"` // the student's number, if the submission is from Canvas
	People []people.Person `json:"people,omitempty"`    // the students with their identifiers; only staff may see it
	Roster []people.Person `json:"roster,omitempty"`    // the students as the roster names them
	// Other names that a roster may use for the submission; staff only.
	Keys      []string   `json:"keys,omitempty"`
	Lateness  *Lateness  `json:"lateness,omitempty"`  // nil if nothing is known about it
	Corrected *Corrected `json:"corrected,omitempty"` // nil if the student's own files were graded
	Doubts    []string   `json:"doubts,omitempty"`    // about the time of submission, only for the staff
	Source    []string   `json:"source,omitempty"`    // which of several submissions was graded, in sentences

	Mix     string `json:"runs"`    // a description of the runs
	Sandbox string `json:"sandbox"` // a description of the sandbox

	Harness string `json:"harness,omitempty"` // the version of the course, as in a student's run.json
	Go      string `json:"go,omitempty"`      // the version of Go that compiled the submission

	HandIn   string   `json:"hand_in,omitempty"`  // the path of the submission; only staff may see it
	Uploads  []string `json:"uploads,omitempty"`  // its uploaded files in an export of Canvas; only staff may see them
	Exported bool     `json:"exported,omitempty"` // the path is that of an export with several submissions
	Commit   string   `json:"commit,omitempty"`   // of a repository

	Slug string            `json:"-"` // the name of its folder in the report
	Code map[string][]byte `json:"-"` // the graded files by their paths in the submission, for the staff's report
}

// A PartScore is the score of one part of a lab.
type PartScore struct {
	Name     string      `json:"name"`
	Title    string      `json:"title"`
	Points   int         `json:"points"`
	Max      int         `json:"max"`
	Bonus    bool        `json:"bonus,omitempty"` // its points are bonus points
	Stubs    bool        `json:"stubs,omitempty"` // not written: its functions are those of the stubs
	Withheld int         `json:"withheld,omitempty"`
	Tests    []TestScore `json:"tests"`

	Worth int `json:"worth,omitempty"` // see Part.Worth; if it is not 0, the numbers in Tests are weights

	RacePercent int `json:"race_percent,omitempty"` // see Lab.RaceCost
	RaceCost    int `json:"race_cost,omitempty"`    // the points that data races cost, if RacePercent is not 0
}

// A TestScore is the score of one test after all its runs.
type TestScore struct {
	Test     string  `json:"test"`
	Verdict  Verdict `json:"verdict"`
	Points   int     `json:"points"`
	Max      int     `json:"max"`
	Withheld int     `json:"withheld,omitempty"`
	Runs     int     `json:"runs"`                // that were made
	Passed   int     `json:"passed"`              // of these
	Raced    int     `json:"raced,omitempty"`     // of these: failed only by a data race, and count as passed
	RaceCost int     `json:"race_cost,omitempty"` // the points that the test would lose if they counted as failed
	Planned  int     `json:"planned"`

	// AtLeast is a lower bound of the share of all seeds that pass, with 95 % confidence. It is 0 if runs are missing.
	AtLeast float64 `json:"at_least,omitempty"`

	Policy   string       `json:"policy"`            // what the test earns, in words
	Remark   string       `json:"remark,omitempty"`  // why runs were not made
	Tells    Disclosure   `json:"tells,omitempty"`   // what the student may see of the failures
	Held     bool         `json:"held,omitempty"`    // the student may see the result only after the deadline
	ByHand   *ByHand      `json:"by_hand,omitempty"` // nil if the runs decided the points
	Evidence []Evidence   `json:"evidence,omitempty"`
	Notes    []NotesCount `json:"notes,omitempty"`
}

// Evidence is a failure in the first run that had it, and the number of runs that failed
// by the same rule.
type Evidence struct {
	Failure
	Seed       uint64   `json:"seed,string"`
	Race       bool     `json:"race,omitempty"` // under the race detector
	Processors int      `json:"processors"`
	RealTime   bool     `json:"realtime,omitempty"`
	Count      int      `json:"count"` // runs with the same cause and rule
	Seeds      []uint64 `json:"seeds"`
}

// Shot returns how the run was made.
func (e Evidence) Shot() Shot {
	return Shot{Seed: e.Seed, Race: e.Race, Processors: e.Processors, RealTime: e.RealTime}
}

// A NotesCount is a note and the number of runs that had it.
type NotesCount struct {
	Note
	Count int `json:"count"`
}

// Bonus returns how many of the points are bonus points. A late submission loses these
// last.
func (g *Grade) Bonus() int {
	bonus := 0
	for _, p := range g.Parts {
		if p.Bonus {
			bonus += p.Points
		}
	}
	return min(bonus, g.Points)
}

// Regular returns the points without bonus points, which are at most Max.
func (g *Grade) Regular() int { return g.Points - g.Bonus() }

// Verdict returns one verdict for all tests. Tests of bonus parts count only if the grader
// could not decide about them, or if there are no other tests. See [TestScore.Counted].
func (g *Grade) Verdict() Verdict {
	all := Pass
	for _, p := range g.Parts {
		for _, t := range p.Tests {
			switch {
			case t.Verdict == Broken:
				return Broken
			case p.Bonus && g.Max > 0, t.LeftOut():
			case t.Counted() == Fail:
				all = Fail
			case t.Verdict == Skipped && all == Pass:
				all = Skipped
			}
		}
	}
	return all
}

// AddUp sets the points of the part to those of its tests, without what data races cost.
//
// A data race often fails all tests of a part. So it does not cost the points of each, but at most
// RacePercent of those of the part, rounded up. A run that fails only by a data race counts as passed.
// A test that fails in any other way earns nothing, as without a data race. If a run of a program
// changes from failed to passed, with or without a data race, the points therefore never decrease.
//
// If the part has stated points, it earns the share of them that its tests have earned, rounded down once. Data races
// are subtracted afterwards.
func (ps *PartScore) AddUp() {
	ps.Points, ps.Max, ps.Withheld = 0, 0, 0
	cost := 0
	for _, ts := range ps.Tests {
		ps.Add(ts)
		if ts.ByHand == nil {
			cost += ts.RaceCost
		}
	}
	if ps.Worth > 0 {
		cost = ps.scale(cost)
	}
	ps.RaceCost = min(cost, (ps.Max*ps.RacePercent+99)/100)
	ps.Points -= ps.RaceCost
}

// Races explains what data races cost in the part in a sentence, or returns "".
func (ps *PartScore) Races() string {
	if ps.RaceCost == 0 {
		return ""
	}
	tests, cost := 0, 0
	for _, ts := range ps.Tests {
		if ts.ByHand == nil && ts.RaceCost > 0 {
			tests++
			cost += ts.RaceCost
		}
	}
	if ps.Worth > 0 {
		earned, all := ps.weights()
		cost = share(ps.Worth, earned, all) - share(ps.Worth, earned-cost, all)
	}
	s := fmt.Sprintf("Part %s loses %d of its %d points because of data races: ", ps.Name, ps.RaceCost, ps.Max)
	switch {
	case tests == 1 && cost > ps.RaceCost:
		return s + fmt.Sprintf("%d %%, although the test that reports them has more points.", ps.RacePercent)
	case tests == 1:
		return s + "those of the test that reports them."
	case cost > ps.RaceCost:
		return s + fmt.Sprintf("%d %%, once, although %d tests report them.", ps.RacePercent, tests)
	}
	return s + fmt.Sprintf("those of the %d tests that report them.", tests)
}

// AddUp sets the points and the maximum of the submission to those of its parts, without deductions for the
// whole submission.
func (g *Grade) AddUp() {
	g.Points, g.Max, g.Withheld = 0, 0, 0
	for i := range g.Parts {
		g.Parts[i].AddUp()
		if !g.Parts[i].Bonus {
			g.Max += g.Parts[i].Max
		}
		g.Points += g.Parts[i].Points
		g.Withheld += g.Parts[i].Withheld
	}
}

// OnlyRaced reports whether the test keeps its points although it failed, because it failed only by data
// races.
func (ts *TestScore) OnlyRaced() bool {
	return ts.Verdict == Fail && ts.RaceCost > 0 && ts.Points == ts.Max && ts.ByHand == nil
}

// Counted returns the verdict that decides the points of the test: one that failed only by data races counts as passed.
func (ts TestScore) Counted() Verdict {
	if ts.OnlyRaced() {
		return Pass
	}
	return ts.Verdict
}

// EachTest calls visit with each test.
func (g *Grade) EachTest(visit func(TestScore)) {
	for _, p := range g.Parts {
		for _, t := range p.Tests {
			visit(t)
		}
	}
}

// Failures yields the evidence of all tests. The loop may change it.
func (g *Grade) Failures() iter.Seq2[*TestScore, *Evidence] {
	return func(yield func(*TestScore, *Evidence) bool) {
		for i := range g.Parts {
			for j := range g.Parts[i].Tests {
				t := &g.Parts[i].Tests[j]
				for k := range t.Evidence {
					if !yield(t, &t.Evidence[k]) {
						return
					}
				}
			}
		}
	}
}

// Complete reports whether the submission has all points that are not bonus points, also after deductions.
func (g *Grade) Complete() bool { return g.Regular() >= g.Max }

// Full reports whether each part earned all its points.
func (g *Grade) Full() bool {
	return !slices.ContainsFunc(g.Parts, func(p PartScore) bool { return p.Points < p.Max })
}

// Unfinished reports whether runs are missing because the grading was stopped.
func (g *Grade) Unfinished(lab *Lab) bool {
	return slices.ContainsFunc(lab.Parts, func(part Part) bool {
		return g.Unmet(part) == "" && slices.ContainsFunc(part.Tests, func(test Test) bool {
			t, err := g.ScoreOf(test.Name)
			return err == nil && t.Verdict == Skipped && t.ByHand == nil
		})
	})
}

// WasRun reports whether any test of a part was run.
func (g *Grade) WasRun(part string) bool {
	return slices.ContainsFunc(g.Parts, func(p PartScore) bool {
		return p.Name == part && slices.ContainsFunc(p.Tests, func(t TestScore) bool { return t.Runs > 0 })
	})
}

// Fits reports whether the result has the same tests as the lab, with the same points.
func (g *Grade) Fits(lab *Lab) bool {
	return slices.EqualFunc(g.Parts, lab.Parts, func(p PartScore, part Part) bool {
		return p.Name == part.Name && slices.EqualFunc(p.Tests, part.Tests, func(t TestScore, test Test) bool {
			samePoints := t.Max == test.Points || t.LeftOut() && t.ByHand.LeftOut == test.Points
			return t.Test == test.Name && samePoints
		})
	})
}

// ScoreOf returns the score of a test.
func (g *Grade) ScoreOf(test string) (*TestScore, error) {
	for i := range g.Parts {
		for j := range g.Parts[i].Tests {
			if t := &g.Parts[i].Tests[j]; t.Test == test {
				return t, nil
			}
		}
	}
	return nil, fmt.Errorf("%s is not a test of %s", test, g.Lab)
}

// Held returns how many tests the student may see only after the deadline, and their points.
func (g *Grade) Held() (tests, points int) {
	for _, part := range g.Parts {
		weight := 0
		for _, t := range part.Tests {
			if t.Held {
				tests++
				weight += t.Max
			}
		}
		points += part.AtStake(weight)
	}
	return tests, points
}

// BreakAll gives every test the verdict Broken.
func (g *Grade) BreakAll(why string) {
	g.Broken = why
	for i := range g.Parts {
		p := &g.Parts[i]
		for j := range p.Tests {
			t := &p.Tests[j]
			t.Verdict = Broken
			t.Points = 0
			t.RaceCost = 0
			t.Remark = "the grader could not decide: " + why
			t.withhold(t.Max)
		}
	}
	g.AddUp()
}

// OnWhat describes the files of other labs that the submission ran on, or returns "".
func (g *Grade) OnWhat() string {
	switch g.Ground {
	case Own:
		return "on the student's own " + join(g.On)
	case Reference:
		return "on the reference " + join(g.On)
	}
	return ""
}
