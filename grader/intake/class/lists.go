package class

import (
	"fmt"
	"slices"
	"time"

	"distlabs/grader/intake"
	"distlabs/grader/intake/deadline"
	"distlabs/grader/internal/calendar"
	"distlabs/grader/internal/format"
	"distlabs/grader/people"
)

// ApplyLists gives everybody a deadline, and applies the submission times and the commits that the staff have listed.
func (c *Class) ApplyLists() error {
	sources := c.Sources()
	deadlines, err := c.Dates.Apply(sources, c.Teams(), c.RosterFile)
	if err != nil {
		return err
	}
	c.Remarks = deadlines.Remarks
	for i, e := range c.Entries {
		e.Source = sources[i]
		e.Facts.Deadline = deadlines.Of[i]
		e.ambiguousRow = deadlines.Ambiguous[i]
	}
	for i := range c.Absent {
		c.Absent[i].Deadline = deadlines.Of[len(c.Entries)+i]
	}
	c.applyWorksheet()
	return c.forceCommits()
}

// applyWorksheet adds the submission times that only Moodle's grading worksheet shows.
func (c *Class) applyWorksheet() {
	if c.Matching.IsOtherAssignment() {
		return // the times belong to another assignment; the preview warns
	}
	for i, at := range c.Matching.Times(c.zone()) {
		e := c.Entries[i]
		if e.Source.At.IsZero() || e.Facts.Deadline.HandedIn { // otherwise the export has its own time
			e.worksheetTime = at
		}
		e.Source.At = calendar.Or(e.Source.At, at)
	}
}

// forceCommits applies c.Commits and c.Commit, and notes for whom the staff have named a commit.
func (c *Class) forceCommits() error {
	for _, e := range c.Entries {
		e.Facts.ByCommitFlag = e.Facts.Deadline.Commit != ""
		if commit := c.Commits[e.Source.ID]; commit != "" {
			e.Source.Revision = intake.Revision{Name: commit}
		}
	}
	for student, commit := range c.Commit {
		found := c.fitting(student)
		for _, e := range found {
			e.Facts.ByCommitFlag = true
		}
		switch {
		case c.IsRegrade: // the name may be that of a branch, which has moved since
		case len(found) != 1:
			return fmt.Errorf("-commit: %s fits %d submissions", format.Plain(student), len(found))
		default:
			found[0].Source.Revision = intake.Revision{Name: commit}
		}
	}
	return nil
}

// fitting returns the entries that fit a name or an identifier.
func (c *Class) fitting(student string) (found []*Entry) {
	if i := slices.IndexFunc(c.Entries, func(e *Entry) bool { return e.Source.Student == student }); i >= 0 {
		return c.Entries[i : i+1]
	}
	for _, i := range people.Find(people.Row{Who: student}, c.Teams()[:len(c.Entries)]) {
		found = append(found, c.Entries[i])
	}
	return found
}

// zone returns the course's time zone.
func (c *Class) zone() *time.Location {
	zone, _ := c.Dates.In() // applying the deadlines has checked it
	return zone
}

// deadlines yields each team with its deadline, including the absent students.
func (c *Class) deadlines(yield func(people.Team, deadline.Deadline) bool) {
	for _, e := range c.Entries {
		if !yield(e.Team, e.Facts.Deadline) {
			return
		}
	}
	for _, a := range c.Absent {
		if !yield(a.Team, a.Deadline) {
			return
		}
	}
}

// IsOver reports whether students may see what the settings hide until the deadline.
func (c *Class) IsOver(now time.Time) bool {
	return c.Dates.AllOver(c.Sources(), now) && !c.hasUnconfirmedDeadline()
}

func (c *Class) hasUnconfirmedDeadline() bool {
	for _, d := range c.deadlines {
		if d.Unconfirmed {
			return true
		}
	}
	return false
}

// AcceptsWork reports whether anybody may still earn points by submitting at a time.
func (c *Class) AcceptsWork(now time.Time) bool {
	for _, d := range c.deadlines {
		if d.Unconfirmed || d.Open != "" || now.Before(c.Lab.EarnsUntil(d.At)) {
			return true
		}
	}
	return false
}
