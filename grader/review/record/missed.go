package record

import (
	"cmp"
	"slices"
	"time"

	"distlabs/grader/internal/calendar"
	"distlabs/grader/marks"
)

// If nearly a whole class is far too late, the deadline is probably wrong: it may be last year's, or in the wrong month.

const (
	// fewestToQuestion is the number of submissions with work that it takes to question a deadline.
	fewestToQuestion = 3

	// usualClosing takes the place of the closing time if the late rule has none.
	usualClosing = 7 * 24 * time.Hour
)

// A MissedDeadline is a deadline that nearly the whole class has missed.
type MissedDeadline struct {
	At        time.Time
	From      string    // see [deadline.Deadline.From]
	FirstWork time.Time // the earliest work in any submission

	TooLate, WithWork int  // numbers of submissions
	HasExceptions     bool // some submissions had work before the closing time
}

// dateWork sets the fields WorkAt and IsBlank of a result's submission.
func (r *Record) dateWork(earlier *Record, g *marks.Grade) {
	s := r.Submissions[Key(g)]
	times := []time.Time{s.WorkAt, earlier.Submissions[Key(g)].WorkAt}
	hasWork := slices.ContainsFunc(g.Parts, func(part marks.PartScore) bool { return !g.IsBlank(part) }) || g.HasDocument()
	if hasWork {
		times = append(times, g.Timing().At)
	} else if c := g.Choice; c != nil && !s.WorkAt.After(c.Candidates[c.Counted].Commit.At) {
		times = times[1:] // the history led to stubs, so it shows only edits such as a new comment
	}
	if g.Choice != nil {
		times = append(times, timesOfOtherWork(g.Choice)...)
	}
	s.WorkAt = time.Time{}
	if times = slices.DeleteFunc(times, time.Time.IsZero); len(times) > 0 {
		s.WorkAt = slices.MinFunc(times, time.Time.Compare)
	} else if !hasWork && g.Choice != nil {
		s.WorkAt = firstSkipped(g.Choice)
	}
	s.IsBlank = !hasWork && s.WorkAt.IsZero()
	r.Submissions[Key(g)] = s
}

// timesOfOtherWork returns the dates of the commits that don't count, but are known to contain work.
func timesOfOtherWork(c *marks.Choice) (times []time.Time) {
	passesATest := func(part marks.PartScore) bool {
		return slices.ContainsFunc(part.Tests, func(t marks.TestScore) bool { return t.Overridden == nil && t.Points > 0 })
	}
	for i, other := range c.Candidates {
		if i != c.Counted && other.Scores != nil && slices.ContainsFunc(other.Scores.Parts, passesATest) {
			times = append(times, calendar.Or(other.At, other.Commit.At))
		}
	}
	if c.Rule.FollowsDeadline() {
		times = append(times, c.Newer.At)
	}
	return times
}

// firstSkipped returns the date of the first later version that wasn't graded, or zero if there is none. If the stubs
// count, such a version was skipped because its penalty would have taken all of its points.
func firstSkipped(c *marks.Choice) time.Time {
	for _, later := range c.Candidates[c.Counted+1:] {
		if later.Scores == nil {
			return later.Commit.At
		}
	}
	return time.Time{}
}

// MissedDeadline returns the class's deadline if at least four in five submissions with work had none before the closing
// time, and the staff haven't confirmed it. Otherwise it returns nil. It reads [class.Facts.WorkAt].
//
// The submissions of earlier gradings count too, so a batch of stragglers raises no question. A submission with an
// unknown time, or one that is in time only because of an extension, shows nothing about the class's deadline. If all
// other submissions are too late, it is enough that they are the majority.
func (r *Record) MissedDeadline(rule marks.Late, today []*marks.Grade) *MissedDeadline {
	length := cmp.Or(rule.Until, usualClosing)
	isTooLate := func(work, deadline time.Time) bool {
		return !deadline.IsZero() && calendar.IsClosed(work, deadline, length)
	}
	deadlines := make(map[string]time.Time) // of today's submissions
	misses := make(map[int64]int)           // by deadline
	var missed MissedDeadline
	for _, g := range today {
		if _, isCounted := deadlines[Key(g)]; isCounted || !Submitted(g) {
			continue
		}
		s := r.Submissions[Key(g)]
		at := s.Deadline.At
		if s.Deadline.Unconfirmed { // it costs nothing, and is questioned already
			at = time.Time{}
		}
		deadlines[Key(g)] = at
		if !isTooLate(s.WorkAt, at) {
			continue
		}
		misses[at.Unix()]++
		if lead := misses[at.Unix()] - misses[missed.At.Unix()]; lead > 0 || lead == 0 && at.Before(missed.At) {
			missed = MissedDeadline{At: at, From: s.Deadline.From}
		}
	}
	if missed.At.IsZero() || missed.At.Equal(r.ConfirmedDeadline) {
		return nil
	}
	for key, s := range r.Submissions {
		if s.IsBlank {
			continue
		}
		missed.WithWork++
		own, isToday := deadlines[key]
		if !isToday {
			own = missed.At
			s.WorkAt = calendar.Or(s.WorkAt, s.At) // earlier versions have stored only At
		}
		if s.WorkAt.IsZero() {
			continue
		}
		if !isTooLate(s.WorkAt, missed.At) {
			missed.HasExceptions = true
		} else if isTooLate(s.WorkAt, own) {
			missed.TooLate++
		}
		if missed.FirstWork.IsZero() || s.WorkAt.Before(missed.FirstWork) {
			missed.FirstWork = s.WorkAt.In(missed.At.Location())
		}
	}
	isNearlyAll := 5*missed.TooLate >= 4*missed.WithWork
	isAllKnown := !missed.HasExceptions && 2*missed.TooLate > missed.WithWork
	if missed.WithWork < fewestToQuestion || !isNearlyAll && !isAllKnown {
		return nil
	}
	return &missed
}
