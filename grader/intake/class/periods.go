package class

import (
	"time"

	"distlabs/grader/commits"
	"distlabs/grader/internal/calendar"
	"distlabs/grader/marks"
)

// periods returns the student's periods: the time before the deadline, each late day until the penalty reaches its
// limit, the remaining time until submissions close, and the time after that.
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
	for last := all[0].End; last.Before(closing); last = all[len(all)-1].End {
		day := calendar.LateDays(last.Add(time.Nanosecond), deadline)
		end := calendar.EndOfLateDay(deadline, day)
		if end.After(closing) || last.After(now) || !r.entry.class.Lab.Late.HasRule() || day > 1 && r.isPenaltyAtLimit(day-1) {
			end = closing
		}
		all = append(all, commits.Period{Day: day, End: end})
	}
	if !closing.Equal(commits.Never) {
		all = append(all, commits.Period{Day: calendar.LateDays(closing, deadline) + 1, End: commits.Never, IsClosed: true})
	}
	return all
}

// isPenaltyAtLimit reports whether being more than this many days late costs nothing extra.
func (r *Repository) isPenaltyAtLimit(days int) bool {
	lab := r.entry.class.Lab
	if lab.Late.Most > 0 && days*lab.Late.PerDay >= lab.Late.Most {
		return true
	}
	points := 0
	for _, part := range lab.Parts {
		points += part.Points()
	}
	return r.penaltyAt(calendar.EndOfLateDay(r.entry.Source.Deadline, days)) >= points
}

// penaltyAt returns the late penalty for work that was submitted at a time.
func (r *Repository) penaltyAt(at time.Time) int {
	return r.entry.class.Lab.Late.Charge(marks.Timing{At: at, Deadline: r.entry.Source.Deadline}).Cost
}
