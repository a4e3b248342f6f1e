package class

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"distlabs/grader/handin"
	"distlabs/grader/internal/commits"
	"distlabs/grader/internal/lateday"
	"distlabs/grader/internal/timeline"
	"distlabs/grader/say"
)

// periods returns the student's periods: the time before the deadline, each late day until the penalty reaches its
// limit, the remaining time until submissions close, and the time after that.
func (r *repository) periods(now time.Time) []timeline.Period {
	deadline := r.handIn.Deadline
	if deadline.IsZero() {
		return []timeline.Period{{End: timeline.Never}}
	}
	all := []timeline.Period{{End: deadline.Add(r.class.Grace)}}
	closing := cmp.Or(r.ClosesAt, timeline.Never)
	if r.class.BeforeDeadline {
		closing = all[0].End
	}
	for last := all[0].End; last.Before(closing); last = all[len(all)-1].End {
		day := lateday.Of(last.Add(time.Nanosecond), deadline)
		end := lateday.End(deadline, day)
		if end.After(closing) || last.After(now) || !r.class.hasLateRule() || day > 1 && r.isPenaltyAtLimit(day-1) {
			end = closing
		}
		all = append(all, timeline.Period{Day: day, End: end})
	}
	if !closing.Equal(timeline.Never) {
		all = append(all, timeline.Period{Day: lateday.Of(closing, deadline) + 1, End: timeline.Never, IsClosed: true})
	}
	return all
}

func (c *Class) hasLateRule() bool { return c.Lab.Late.PerDay > 0 || c.Lab.Late.Until > 0 }

// isPenaltyAtLimit reports whether being more than this many days late costs nothing extra.
func (r *repository) isPenaltyAtLimit(days int) bool {
	lab := r.class.Lab
	if lab.Late.Most > 0 && days*lab.Late.PerDay >= lab.Late.Most {
		return true
	}
	points := 0
	for _, part := range lab.Parts {
		points += part.Points()
	}
	return r.penaltyAt(lateday.End(r.handIn.Deadline, days)) >= points
}

// penaltyAt returns the late penalty for work that was submitted at a time.
func (r *repository) penaltyAt(at time.Time) int {
	return r.penaltyOf(handin.HandIn{At: at, Deadline: r.handIn.Deadline})
}

func (r *repository) penaltyOf(h handin.HandIn) int {
	if lateness := r.class.Lab.Late.Lateness(h); lateness != nil {
		return lateness.Cost
	}
	return 0
}

// A sharedGap is a gap in the fetches that covers the same periods for several students.
type sharedGap struct {
	timeline.Gap
	students []string
}

// aboutGaps returns a warning for each gap in the fetches.
func (c *Class) aboutGaps() (warnings []string) {
	shared := make(map[string]*sharedGap) // by the description of their periods
	for _, h := range c.HandIns {
		r := c.repositories[h.ID]
		if r == nil || !r.Rule.FollowsDeadline() {
			continue
		}
		gaps := timeline.Gaps(*r.Evidence, r.periods(r.Evidence.ReadAt))
		for len(gaps) > 0 {
			first, last := gaps[0], gaps[0]
			for len(gaps) > 0 && gaps[0].From.Equal(first.From) {
				last, gaps = gaps[0], gaps[1:]
			}
			periods := r.endOf(first.Period)
			if last.Period != first.Period {
				periods = "each cutoff from " + periods + " to " + r.endOf(last.Period)
			}
			// Each repository is fetched at a slightly different moment.
			key := fmt.Sprint(periods, "\n", first.From.Truncate(commits.MaxGap), first.To.Truncate(commits.MaxGap))
			shared[key] = cmp.Or(shared[key], &sharedGap{Gap: first})
			shared[key].students = append(shared[key].students, say.Plain(h.Student))
		}
	}
	for _, key := range slices.Sorted(maps.Keys(shared)) {
		periods, _, _ := strings.Cut(key, "\n")
		warnings = append(warnings, shared[key].describe(periods))
	}
	return warnings
}

// endOf names the end of a period.
func (r *repository) endOf(p timeline.Period) string {
	switch {
	case p.Day == 0:
		return "the deadline"
	case p.End.Equal(r.ClosesAt):
		return "the closing time"
	}
	return fmt.Sprint("the end of late day ", p.Day)
}

func (g *sharedGap) describe(periods string) string {
	const mostNames = 5
	who := strings.Join(g.students, ", ")
	if len(g.students) > mostNames {
		who = fmt.Sprintf("%s and %d others", strings.Join(g.students[:mostNames-1], ", "), len(g.students)-mostNames+1)
	}
	when := fmt.Sprintf("between %s and %s", say.Time(g.From), say.Time(g.To))
	if g.From.IsZero() {
		when = "before " + say.Time(g.To)
	} else if g.To.IsZero() {
		when = "after " + say.Time(g.From)
	}
	return fmt.Sprintf("there was no successful fetch for %s %s, so commit dates decide which work met %s",
		who, when, periods)
}
