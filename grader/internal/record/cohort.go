package record

import (
	"cmp"
	"slices"
	"time"

	"distlabs/grader/handin"
	"distlabs/grader/people"
)

// A Cohort tells one term's class from another's. The submissions' names can't do that, because every term may have a
// team1.
type Cohort struct {
	roster   []people.Row
	record   *Record   // nil before the grading
	deadline time.Time // zero if there is none
}

// NewCohort returns the cohort of a grading.
func NewCohort(roster []people.Row, dates handin.Dates) Cohort {
	c := Cohort{roster: slices.Clone(roster), deadline: dates.Due}
	for i := range c.roster {
		c.roster[i].Moodle = "" // each assignment has its own participant numbers
	}
	if zone, err := dates.In(); err == nil { // the grading reports these errors
		if deadline, err := handin.ParseDeadline(cmp.Or(dates.Deadline, dates.CourseDeadline), zone); err == nil {
			c.deadline = deadline
		}
	}
	return c
}

// Cohort returns the cohort of a report that was graded with these dates.
func (r *Record) Cohort(dates handin.Dates) Cohort {
	var roster []people.Row
	for _, s := range r.Students {
		if s.Listed {
			roster = append(roster, people.Row{Person: s.Identity()})
		}
	}
	c := NewCohort(roster, dates)
	c.record = r
	return c
}

// CohortIn is like [Record.Cohort], but reads the record. Without a readable one, the cohort has no students.
func CohortIn(out string, dates handin.Dates) Cohort {
	r, _ := Read(out)
	return cmp.Or(r, new(Record)).Cohort(dates)
}

// IsReplacedBy reports whether a later roster has other students in place of most of a report's. A roster that has only
// shrunk or grown doesn't count.
func (c Cohort) IsReplacedBy(later Cohort) bool {
	if c.record == nil || len(later.roster) == 0 {
		return false
	}
	remaining := len(slices.DeleteFunc(c.record.Join(later.roster), func(s *Student) bool { return s == nil }))
	return 2*remaining < len(c.roster) && 2*remaining <= len(later.roster)
}

// IsOtherThan reports whether a report is about another class: both its students and its deadline have been replaced.
func (c Cohort) IsOtherThan(later Cohort) bool {
	return !c.deadline.Equal(later.deadline) && c.IsReplacedBy(later)
}
