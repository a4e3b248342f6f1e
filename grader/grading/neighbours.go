package grading

import (
	"slices"
	"time"

	"distlabs/grader/intake"
	"distlabs/grader/intake/matching"
	"distlabs/grader/marks"
	"distlabs/grader/review/record"
)

// A Neighbour is a finished report near the folder of a grading's report.
type Neighbour struct {
	*State
	Record *record.Record
}

// EarliestDeadline returns the earliest deadline in the report, or zero if there is none.
func (n Neighbour) EarliestDeadline() (first time.Time) {
	for _, s := range n.Record.Submissions {
		if at := s.Deadline.At; !at.IsZero() && (first.IsZero() || at.Before(first)) {
			first = at
		}
	}
	return first
}

// neighbours returns the reports that [Options.Neighbours] finds for the class with these submissions.
func (gr *Grading) neighbours(sources []intake.Source) []Neighbour {
	if gr.Neighbours == nil {
		return nil
	}
	return gr.Neighbours(&gr.Options, gr.cohort(sources))
}

// hasListed reports whether a report has listed a submission.
func hasListed(rec *record.Record, src intake.Source) bool {
	_, isGraded := rec.Submissions[src.ID]
	_, isListed := rec.Versions[matching.VersionKey(src.Student)]
	return isGraded || isListed
}

// pastDeadlines returns the deadline of the previous assignment, and that of the previous one on this lab. They come
// from course.yaml and the neighbouring reports. Each is zero if there is none.
func (gr *Grading) pastDeadlines(sources []intake.Source) (last, onLab time.Time) {
	due := firstDeadline(sources)
	add := func(lab string, parts []string, deadline time.Time) {
		isOwn := lab == gr.Lab.Dir && (parts == nil || slices.ContainsFunc(gr.Lab.Parts, func(p marks.Part) bool {
			return slices.Contains(parts, p.Name)
		}))
		if isOwn || !deadline.Before(due) {
			return
		}
		if deadline.After(last) {
			last = deadline
		}
		if lab == gr.Lab.Dir && deadline.After(onLab) {
			onLab = deadline
		}
	}
	for _, a := range gr.course.Settings.Schedule(gr.course.Settings.Graded(gr.course.Labs, nil)...) {
		add(a.Lab, a.Parts, a.Deadline)
	}
	for _, n := range gr.neighbours(sources) {
		add(n.Lab, n.Parts, n.EarliestDeadline())
	}
	return last, onLab
}

// firstDeadline returns the earliest deadline of any submission, or zero if there is none.
func firstDeadline(sources []intake.Source) (first time.Time) {
	for _, src := range sources {
		if !src.Deadline.IsZero() && (first.IsZero() || src.Deadline.Before(first)) {
			first = src.Deadline
		}
	}
	return first
}
