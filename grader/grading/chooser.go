package grading

import (
	"slices"

	"distlabs/grader/intake"
	"distlabs/grader/intake/class"
	"distlabs/grader/marks"
	"distlabs/grader/marks/choose"
	"distlabs/grader/review/record"
)

// A chooser tells a batch which commits to grade. Different submissions may be graded concurrently.
type chooser struct {
	class     *class.Class
	overrides []record.Override
}

// Versions returns everything that may have to be graded for a submission.
func (ch chooser) Versions(src intake.Source) []intake.Source {
	if e := ch.class.Entry(src.ID); e != nil && e.Repository != nil {
		return e.Repository.Versions()
	}
	return []intake.Source{src}
}

// Choose grades the versions of a submission that could win, and returns the grade that counts.
func (ch chooser) Choose(src intake.Source, grade func(intake.Source) *marks.Grade) *marks.Grade {
	e := ch.class.Entry(src.ID) // the reference solution has none
	if e == nil || e.Repository == nil {
		return grade(src)
	}
	r := e.Repository
	grades := make(map[*marks.Candidate]*marks.Grade)
	for next := choose.Next(&r.Choice); next != nil; next = choose.Next(&r.Choice) {
		g := grade(r.VersionOf(next))
		e.Describe(g)
		record.ApplyOverrides(g, ch.overrides)
		grades[next] = g
		next.Scores = choose.ScoresOf(g)
		if g.Unfinished(ch.class.Lab) {
			break // grading was stopped, and the report must show that
		}
	}
	r.Counted = choose.Best(r.Candidates)
	if grades[&r.Candidates[r.Counted]] == nil { // grading was stopped
		r.Counted = slices.IndexFunc(r.Candidates, func(c marks.Candidate) bool { return c.Scores != nil })
	}
	g := grades[&r.Candidates[r.Counted]]
	if last := len(r.Candidates) - 1; r.Rule.TakesNewest() && isMoreComplete(grades[&r.Candidates[last]], g) {
		r.Counted, g = last, grades[&r.Candidates[last]]
	}
	r.KeepKeys(g)
	g.Choice = &r.Choice
	g.TimeRemarks = e.Source.TimeRemarks // the choice holds the doubts about the history
	return g
}

// isMoreComplete reports whether a grade, which may be nil, earns the same as another one with fewer parts left blank. It
// then makes the better feedback, and the better basis for a correction.
func isMoreComplete(g, other *marks.Grade) bool {
	return g != nil && g.Points == other.Points && g.Withheld == other.Withheld && record.BlankParts(g) < record.BlankParts(other)
}

// withNewScores returns a choice after the counted commit was graded again, with or without a correction.
func withNewScores(was marks.Choice, again *marks.Grade) *marks.Choice {
	was.Candidates = slices.Clone(was.Candidates)
	for i, c := range was.Candidates {
		if c.Scores != nil && c.Scores.Corrected != nil {
			was.Candidates[i].Scores = nil // a student has only one correction, so this one is gone
		}
	}
	was.Candidates[was.Counted].Scores = choose.ScoresOf(again)
	return &was
}
