package class

import (
	"time"

	"distlabs/grader/commits"
	"distlabs/grader/internal/calendar"
	"distlabs/grader/marks"
)

// periods returns the student's periods: the time before the deadline, each late day until the penalty reaches its
// limit, the remaining time until submissions close, and the time after that. They don't depend on the student's free
// days, so a report shows every commit that could count with more of them.
func (r *Repository) periods(now time.Time) []commits.Period {
	deadline := r.entry.Source.Deadline
	if deadline.IsZero() {
		return []commits.Period{{End: commits.Never}}
	}
	all := []commits.Period{{End: deadline.Add(r.entry.class.Dates.Grace)}}
	closing := calendar.Or(r.ClosesAt, commits.Never)
	if r.entry.class.Dates.BeforeDeadline {
		closing = all[0].End
	}
	lab, points := r.entry.class.Lab, 0
	for _, part := range lab.AllParts() {
		points += part.Points()
	}
	for last := all[0].End; last.Before(closing); last = all[len(all)-1].End {
		day := calendar.LateDays(last.Add(time.Nanosecond), deadline)
		end := calendar.EndOfLateDay(deadline, day)
		if end.After(closing) || last.After(now) || !lab.Late.HasRule() || lab.Late.IsAtLimit(day-1, points) {
			end = closing
		}
		all = append(all, commits.Period{Day: day, End: end})
	}
	if !closing.Equal(commits.Never) {
		all = append(all, commits.Period{Day: calendar.LateDays(closing, deadline) + 1, End: commits.Never, IsClosed: true})
	}
	return all
}

// chargeAt returns the charge for work that was submitted at a time.
func (r *Repository) chargeAt(at time.Time) marks.Charge {
	src := r.entry.Source
	return r.entry.class.Lab.Late.Charge(src.Timing().With(at, src.Deadline))
}
