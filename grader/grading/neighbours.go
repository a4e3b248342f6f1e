package grading

import (
	"slices"
	"time"

	"distlabs/grader/intake"
	"distlabs/grader/marks"
	"distlabs/grader/review/record"
)

// A Neighbour is a finished report near the folder of a grading's report.
type Neighbour struct {
	*State
	Record *record.Record
}

// neighbours returns the reports that [Options.Neighbours] finds.
func (c *Class) neighbours() []Neighbour {
	if c.Neighbours == nil {
		return nil
	}
	return c.Neighbours(&c.Options, c.cohort())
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

// has reports whether the neighbour listed a submission.
func (n Neighbour) has(h intake.Source) bool {
	_, isGraded := n.Record.Submissions[h.ID]
	_, isListed := n.Record.Versions[record.VersionKey(h.Student)]
	return isGraded || isListed
}

// previousDeadlines returns the deadline of the previous assignment, and that of the previous one on this lab. They come
// from course.yaml and the neighbouring reports. Each is zero if there is none.
func (c *Class) previousDeadlines() (previous, onLab time.Time) {
	if c.Out == "" || !slices.ContainsFunc(c.Sources, c.isRepository) {
		return previous, onLab
	}
	due := c.firstDeadline()
	add := func(lab string, parts []string, deadline time.Time) {
		isOwn := lab == c.Lab.Dir && (parts == nil || slices.ContainsFunc(c.Lab.Parts, func(p marks.Part) bool {
			return slices.Contains(parts, p.Name)
		}))
		if isOwn || !deadline.Before(due) {
			return
		}
		if deadline.After(previous) {
			previous = deadline
		}
		if lab == c.Lab.Dir && deadline.After(onLab) {
			onLab = deadline
		}
	}
	for _, a := range c.course.Settings.Schedule(c.course.Settings.Graded(c.course.Labs, nil)...) {
		add(a.Lab, a.Parts, a.Deadline)
	}
	for _, n := range c.neighbours() {
		add(n.Lab, n.Parts, n.EarliestDeadline())
	}
	return previous, onLab
}
