package record

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"distlabs/grader/internal/calendar"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
)

// A Closing is the time until which a student may submit.
type Closing struct {
	Student string
	At      time.Time
}

// Closings lists a class's closing times, the earliest first.
type Closings []Closing

// Closings returns the closing time of each student with a deadline, and of each extension that hasn't been matched to a
// student. r may be nil.
func (r *Record) Closings(late marks.Late) Closings { return r.closings(late.Closing) }

// closings is like [Record.Closings], with a function that turns a deadline into a closing time.
func (r *Record) closings(closing func(deadline time.Time) time.Time) (all Closings) {
	if r == nil {
		return nil
	}
	add := func(student string, deadline time.Time) {
		if !deadline.IsZero() && deadline.Before(calendar.Unlimited) {
			all = append(all, Closing{student, closing(deadline)})
		}
	}
	for _, s := range r.Students {
		add(s.Name, calendar.Or(r.Submissions[s.Submission].Deadline.At, s.Deadline.At))
	}
	for _, e := range r.Unsettled.Extensions {
		add(e.Student, e.Until)
	}
	slices.SortStableFunc(all, func(a, b Closing) int { return a.At.Compare(b.At) })
	return all
}

// OpenAt says until when work is accepted, and whose extensions cause that. It returns "" if nobody can submit any more.
func (all Closings) OpenAt(now time.Time) string {
	if all == nil || !now.Before(all[len(all)-1].At) {
		return ""
	}
	var extended []string
	for _, c := range all {
		if c.At.After(all[0].At) && now.Before(c.At) && !slices.Contains(extended, c.Student) {
			extended = append(extended, c.Student)
		}
	}
	text := "students can submit until " + format.Time(all[len(all)-1].At)
	if extended != nil {
		text += fmt.Sprintf(" (with the %s for %s)", format.Plural(len(extended), "extension"), format.Plain(strings.Join(extended, "; ")))
	}
	return text
}

// EarnsUntil returns the latest [marks.Lab.EarnsUntil] in the class, or zero if no deadline is known.
func (r *Record) EarnsUntil(lab *marks.Lab) time.Time {
	all := r.closings(lab.EarnsUntil)
	if all == nil {
		return time.Time{}
	}
	return all[len(all)-1].At
}

// IsOpenAt reports whether anybody could still earn points by submitting at a time. It is false for the zero time.
func (r *Record) IsOpenAt(lab *marks.Lab, at time.Time) bool {
	return !at.IsZero() && at.Before(r.EarnsUntil(lab))
}
