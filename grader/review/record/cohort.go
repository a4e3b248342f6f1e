package record

import (
	"cmp"
	"slices"
	"time"

	"distlabs/grader/intake/deadline"
	"distlabs/grader/internal/calendar"
	"distlabs/grader/people"
)

// A Cohort tells one term's class from another's. The submissions' names can't do that, because every term may have a
// team1.
type Cohort struct {
	students []people.Person // those on the roster
	deadline time.Time       // zero if there is none
}

// NewCohort returns the cohort of a grading.
func NewCohort(roster []people.Row, dates deadline.Dates) Cohort {
	c := Cohort{deadline: dates.Due}
	for _, row := range roster {
		p, _ := row.Student(people.Team{})
		p.Name = cmp.Or(p.Name, row.String()) // as in Student.Identity
		c.students = append(c.students, p)
	}
	if zone, err := dates.In(); err == nil { // the grading reports these errors
		if deadline, err := calendar.ParseDeadline(cmp.Or(dates.Deadline, dates.CourseDeadline), zone); err == nil {
			c.deadline = deadline.In(zone)
		}
	}
	return c
}

// Cohort returns the cohort of a report that was graded with these dates.
func (r *Record) Cohort(dates deadline.Dates) Cohort {
	c := NewCohort(nil, dates)
	for _, s := range r.Students {
		if s.Listed {
			c.students = append(c.students, s.Identity())
		}
	}
	return c
}

// CohortDue returns a cohort of which only the deadline is known.
func CohortDue(deadline time.Time) Cohort { return Cohort{deadline: deadline} }

// CohortIn is like [Record.Cohort], but reads the record. Without a readable one, the cohort has no students.
func CohortIn(out string, dates deadline.Dates) Cohort {
	r, _ := Read(out)
	return cmp.Or(r, new(Record)).Cohort(dates)
}

// Overlap compares a report's students with a later roster's.
func (c Cohort) Overlap(later Cohort) Overlap { return overlapOf(c.students, later.students) }

// Lists reports whether a student is on the roster. isKnown is false if the roster can't show that.
func (c Cohort) Lists(student people.Person) (isListed, isKnown bool) {
	isListed = slices.ContainsFunc(c.students, func(p people.Person) bool { return people.Compare(p, student) != people.Different })
	return isListed, isListed || usualKinds(c.students)&kindsOf(student) != 0
}

// shortestTerm is the number of days between two deadlines from which they may belong to different terms.
const shortestTerm = 8 * 7

// IsTermApartFrom reports whether both deadlines are known and at least eight weeks apart.
func (c Cohort) IsTermApartFrom(other Cohort) bool {
	first, second := c.deadline, other.deadline
	if second.Before(first) {
		first, second = second, first
	}
	return !first.IsZero() && !second.Before(first.AddDate(0, 0, shortestTerm))
}

// IsOtherThan reports whether a report seems to be about another class, because it has other students and another
// deadline. That is not enough evidence to drop a decision.
func (c Cohort) IsOtherThan(later Cohort) bool {
	return !c.deadline.Equal(later.deadline) && c.Overlap(later) == MostlyReplaced
}
