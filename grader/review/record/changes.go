package record

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/people"
)

// A Change is a change of a student's points.
type Change struct {
	Key     string        `json:"key,omitempty"`
	Student string        `json:"student"`
	Person  people.Person `json:"person"`
	At      time.Time     `json:"at"`
	Before  *Points       `json:"before,omitempty"` // nil if the student was not in the report
	After   *Points       `json:"after,omitempty"`  // nil if the student is no longer in the report
	Causes  []Cause       `json:"causes,omitempty"` // nil if no cause is known
}

// Points are the points of a student at one time.
type Points struct {
	Earned   float64 `json:"earned"`
	Withheld int     `json:"withheld,omitempty"`
}

// A Cause is a reason for a change. The values are stored in the file, so they must not change.
type Cause string

const (
	causeFiles    Cause = "files"
	causeMissing  Cause = "not in the export"
	causeResults  Cause = "test results"
	causeLateness Cause = "lateness"
	causeMatching Cause = "matching"
	causeSettings Cause = "settings"
	causeDecision Cause = "a decision"
	causeMarks    Cause = "marks"
	causeFreeDays Cause = "free days"
)

// Compare sets the basis of each student, and adds the changes since an earlier record, which may be nil. today holds
// the [Record.Results], with all decisions applied.
func (r *Record) Compare(earlier *Record, lab *marks.Lab, today []*marks.Grade, now time.Time) {
	r.WrittenAt = now
	for i, s := range r.Students {
		s.Basis = r.BasisOf(today[i])
		s.Basis.IsPartial = isUnfinished(today[i], lab)
	}
	if earlier == nil {
		return
	}
	add := func(s *Student, was, is *Basis) {
		r.Changes = append(r.Changes, Change{
			Key:     s.Key,
			Student: s.Name,
			Person:  s.Identity(),
			At:      now,
			Before:  pointsOf(was),
			After:   pointsOf(is),
			Causes:  causesOf(earlier, was, r, is),
		})
	}
	for _, s := range r.Students {
		switch was := earlier.ByKey(s.Key); {
		case was == nil && s.Basis.IsPartial:
			s.Basis.IsNew = true
		case was == nil && s.Submission != "":
			add(s, nil, &s.Basis)
		case was == nil:
		case s.Basis.IsPartial:
			s.Basis = was.Basis // the grading that finishes it compares the points
		case was.Basis.IsNew && s.Submission != "":
			add(s, nil, &s.Basis)
		case was.Basis.IsPartial: // this is the student's first grade
		case *pointsOf(&was.Basis) != *pointsOf(&s.Basis):
			add(s, &was.Basis, &s.Basis)
		}
	}
	for _, was := range earlier.Students {
		renamed := !was.Listed && r.hasSubmission(was.Basis) // the submission is now listed under its students' names
		if r.ByKey(was.Key) == nil && was.Basis.Points > 0 && !was.Basis.IsPartial && !renamed {
			add(was, &was.Basis, nil)
		}
	}
}

// isUnfinished reports whether grading stopped before the end of the tests, either on the graded files or on another
// commit that could count.
func isUnfinished(g *marks.Grade, lab *marks.Lab) bool {
	wasStopped := func(c marks.Candidate) bool {
		return c.Scores != nil && c.Scores.Unfinished(lab) && !awaitsUnlockedPart(c.Scores, lab)
	}
	return g.Unfinished(lab) || g.Choice != nil && slices.ContainsFunc(g.Choice.Candidates, wasStopped)
}

// awaitsUnlockedPart reports whether runs could be missing just because an override has met a part's prerequisites.
func awaitsUnlockedPart(g *marks.Grade, lab *marks.Lab) bool {
	isWaiting := func(part marks.Part) bool { return len(part.Needs) > 0 && !g.WasRun(part.Name) }
	return g.OverriddenTests() > 0 && slices.ContainsFunc(lab.Parts, isWaiting)
}

func pointsOf(b *Basis) *Points {
	if b == nil {
		return nil
	}
	return &Points{Earned: b.Points, Withheld: b.Withheld}
}

// causesOf returns the causes of the difference between a basis in an earlier record and one in the present record.
// One of them may be nil.
func causesOf(earlier *Record, was *Basis, present *Record, is *Basis) (causes []Cause) {
	if was == nil || is == nil || was.Submission != is.Submission {
		rematched := was != nil && present.hasSubmission(*was) || is != nil && earlier.hasGraded(*is)
		unclear := was != nil && was.Submission == "" && was.Withheld > 0 || is != nil && is.Submission == "" && is.Withheld > 0
		if rematched || unclear {
			return []Cause{causeMatching}
		}
		if is == nil || is.Submission == "" {
			return []Cause{causeMissing}
		}
		return []Cause{causeFiles}
	}
	add := func(cause Cause, applies bool) {
		if applies {
			causes = append(causes, cause)
		}
	}
	otherScoring := was.Scoring != is.Scoring && is.Submission != ""
	otherCommit := otherFiles(*was, *is) && (earlier.BeforeDeadline || present.BeforeDeadline || is.ByDeadline) &&
		!was.HasTimingOf(*is)
	otherCost := was.LateCost != is.LateCost || otherCommit
	add(causeFiles, otherFiles(*was, *is) && !otherCommit)
	add(causeResults, was.Results != is.Results && !otherFiles(*was, *is) && is.Submission != "")
	add(causeLateness, otherCost)
	add(causeMatching, is.Submission == "" && was.Withheld != is.Withheld)
	add(causeSettings, otherScoring || otherCost && was.LateRule != is.LateRule)
	add(causeFreeDays, otherCost && was.FreeDays != is.FreeDays)
	add(causeDecision, was.Decisions != is.Decisions)
	add(causeMarks, was.Marks != is.Marks && !otherScoring)
	return causes
}

// hasGraded reports whether the submission of a basis has counted for any student in the record. A stopped grading may
// have matched the submission without grading it.
func (r *Record) hasGraded(b Basis) bool {
	return r.hasSubmission(b) && slices.ContainsFunc(r.Students, func(s *Student) bool {
		return s.Basis.Submission == b.Submission && !s.Basis.IsPartial
	})
}

// Combine merges each student's changes into one, and leaves out the students whose changes cancel out. The oldest
// change must come first.
func Combine(changes []Change) (combined []Change) {
	for _, c := range changes {
		i := slices.IndexFunc(combined, func(older Change) bool { return older.Key == c.Key })
		if i < 0 {
			combined = append(combined, c)
			continue
		}
		c.Before = combined[i].Before
		c.Causes = slices.Concat(combined[i].Causes, c.Causes)
		slices.Sort(c.Causes)
		c.Causes = slices.Compact(c.Causes)
		combined[i] = c
	}
	return slices.DeleteFunc(combined, func(c Change) bool { return reflect.DeepEqual(c.Before, c.After) })
}

// Latest returns the changes made by the command that last wrote the record.
func (r *Record) Latest() []Change {
	return slices.DeleteFunc(slices.Clone(r.Changes), func(c Change) bool { return !c.At.Equal(r.WrittenAt) })
}

// String describes the change without the student: "50 points, now 25; cause: lateness".
func (c Change) String() string {
	text := ""
	switch {
	case c.Before == nil:
		text = fmt.Sprintf("new in the report, with %s", c.After)
	case c.After == nil:
		text = fmt.Sprintf("%s, now no longer in the report", c.Before)
	case c.After.Withheld > 0:
		text = fmt.Sprintf("%s, now held", c.Before)
	default:
		text = fmt.Sprintf("%s, now %g", c.Before, c.After.Earned)
	}
	if c.Causes == nil {
		return text + "; the cause is unknown"
	}
	var causes []string
	for _, cause := range c.Causes {
		causes = append(causes, string(cause))
	}
	return text + "; cause: " + strings.Join(causes, ", ")
}

func (p *Points) String() string {
	text := fmt.Sprintf("%g %s", p.Earned, format.Plural(p.Earned, "point"))
	if p.Withheld > 0 {
		text += fmt.Sprintf(" and %d undecided", p.Withheld)
	}
	return text
}
