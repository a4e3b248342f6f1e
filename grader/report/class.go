package report

import (
	"cmp"
	"errors"
	"maps"
	"path/filepath"
	"slices"

	"distlabs/grader/decision"
	"distlabs/grader/marks"
	"distlabs/grader/people"
)

// classScript is the file with the students of the class page, for the staff's pages of students.
const classScript = "class.js"

// classPages writes the pages about the whole class. more are the files that it has besides classFormats.
func (r *Report) classPages(grades []*marks.Grade, more []classFormat) error {
	class := classView(r, grades)
	class.Formats = append(slices.Clone(class.Formats), more...)
	view, err := instructor(r, grades)
	if err != nil {
		return err
	}
	return errors.Join(
		r.handout(r.Out),
		r.page("tests.html", filepath.Join(r.Out, testsPage), r),
		writeMembers(r.Out, grades),
		r.page("instructor.html", filepath.Join(r.Out, "instructor.html"), view),
		r.page("index.html", filepath.Join(r.Out, "index.html"), class),
	)
}

// A ClassView is the page of the class.
type ClassView struct {
	Report   *Report
	Formats  []classFormat
	Grades   []*marks.Grade // by name
	Mean     float64
	Median   float64
	Full     int // students with all points that are not bonus points
	Broken   int // students with a test that the grader could not decide about
	Withheld int // points
	Points   *Histogram
	Rules    []RuleView // the most frequent first
	Unbegun  []RuleView // the parts that students have not written
	Tests    []TestView
	Unclear  []decision.Absence // students on the roster whose submission is not clear
	Absent   []decision.Absence // students on the roster without a submission
}

// A TestView has the results of the class in a test.
type TestView struct {
	Part, Name string
	Points     int
	Of         int    // students
	By         [4]int // of these, by verdict
}

// Passed returns how many students passed.
func (t TestView) Passed() int { return t.By[marks.Pass] }

// Bar returns a bar with the share of each verdict.
func (t TestView) Bar() []BarPart {
	var parts []BarPart
	at := 0.0
	for _, v := range []marks.Verdict{marks.Pass, marks.Fail, marks.Broken, marks.Skipped} {
		if t.By[v] == 0 {
			continue
		}
		width := 100 * float64(t.By[v]) / float64(t.Of)
		parts = append(parts, BarPart{v, t.By[v], at, width})
		at += width
	}
	return parts
}

// A BarPart is a part of a bar. X and Width are in percent.
type BarPart struct {
	Verdict  marks.Verdict
	Count    int
	X, Width float64
}

// A RuleView is a rule, or another cause, by which submissions failed.
type RuleView struct {
	Rule   string
	Cause  marks.Cause
	Why    string // from the first failure
	Grades []*marks.Grade
	Of     int      // all submissions
	Tests  []string // with such failures, the most frequent first
}

// Share returns how many submissions broke the rule, in percent.
func (r RuleView) Share() int { return share(len(r.Grades), r.Of) }

func classView(r *Report, grades []*marks.Grade) *ClassView {
	grades = slices.SortedStableFunc(slices.Values(grades), func(a, b *marks.Grade) int {
		return cmp.Compare(people.Fold(decision.NameOf(a)), people.Fold(decision.NameOf(b)))
	})
	v := &ClassView{Report: r, Formats: classFormats, Grades: grades, Rules: brokenRules(grades), Unbegun: unbegun(r.Lab, grades)}
	all := make([]people.Team, len(grades))
	for i, g := range grades {
		all[i] = decision.TeamOf(g)
	}
	v.Unclear, v.Absent = r.Roster.Absences(all)
	points := make([]int, 0, len(grades))
	sum := 0
	for _, g := range grades {
		points = append(points, g.Points)
		sum += g.Points
		v.Withheld += g.Withheld
		if g.Complete() {
			v.Full++
		}
		if g.Verdict() == marks.Broken {
			v.Broken++
		}
	}
	slices.Sort(points)
	v.Mean, v.Median = float64(sum)/float64(max(1, len(points))), median(points)
	v.Points = histogram(points, r.Lab.Points())
	for i, part := range r.Lab.Parts {
		for j, test := range part.Tests {
			t := TestView{Part: part.Name, Name: test.Name, Points: test.Points, Of: len(grades)}
			for _, g := range grades {
				t.By[g.Parts[i].Tests[j].Counted()]++
			}
			v.Tests = append(v.Tests, t)
		}
	}
	return v
}

// Columns returns the number of columns in the table of students.
func (v *ClassView) Columns() int {
	n := 3 + len(v.Report.Lab.Parts)
	if len(v.Report.Lab.On) > 0 {
		n += 2
	}
	return n
}

// brokenRules returns the rules by which submissions failed, the most frequent first.
func brokenRules(grades []*marks.Grade) []RuleView {
	type key struct {
		cause marks.Cause
		rule  string
	}
	var rules []RuleView
	index := make(map[key]int)
	tests := make(map[key]map[string]int) // how many submissions failed each test by the rule
	add := func(g *marks.Grade, cause marks.Cause, rule, why string) key {
		k := key{cause, rule}
		i, known := index[k]
		if !known {
			i = len(rules)
			index[k], tests[k] = i, make(map[string]int)
			rules = append(rules, RuleView{Rule: rule, Cause: cause, Why: why, Of: len(grades)})
		}
		if r := &rules[i]; !slices.Contains(r.Grades, g) {
			r.Grades = append(r.Grades, g)
		}
		return k
	}
	for _, g := range grades {
		if g.Trouble != nil {
			add(g, g.Trouble.Cause, g.Trouble.Text, "")
		}
		for _, r := range g.Refused() {
			add(g, r.Cause, r.Rule(), "")
		}
		g.EachTried(func(t marks.TestScore) {
			for _, e := range t.Evidence {
				if !e.Cause.Ours() {
					tests[add(g, e.Cause, e.Rule, e.Why)][t.Test]++
				}
			}
		})
	}
	for i := range rules {
		in := tests[key{rules[i].Cause, rules[i].Rule}]
		rules[i].Tests = slices.SortedFunc(maps.Keys(in), func(a, b string) int { return cmp.Or(in[b]-in[a], cmp.Compare(a, b)) })
	}
	slices.SortStableFunc(rules, func(a, b RuleView) int { return len(b.Grades) - len(a.Grades) })
	return rules
}

// unbegun returns the parts that students have not written.
func unbegun(lab *marks.Lab, grades []*marks.Grade) (parts []RuleView) {
	for _, part := range lab.Parts {
		v := RuleView{Rule: part.Name, Of: len(grades)}
		for _, g := range grades {
			if slices.Contains(g.NotWritten(), part.Name) {
				v.Grades = append(v.Grades, g)
			}
		}
		if v.Grades != nil {
			parts = append(parts, v)
		}
	}
	return parts
}

// rulesOfTests returns the rules by which tests of a submission failed, those with the most tests first.
func rulesOfTests(g *marks.Grade) []RuleView {
	rules := slices.DeleteFunc(brokenRules([]*marks.Grade{g}), func(r RuleView) bool { return len(r.Tests) == 0 })
	slices.SortStableFunc(rules, func(a, b RuleView) int { return len(b.Tests) - len(a.Tests) })
	return rules
}

func median(sorted []int) float64 {
	n := len(sorted)
	if n == 0 {
		return 0
	}
	return float64(sorted[(n-1)/2]+sorted[n/2]) / 2
}
