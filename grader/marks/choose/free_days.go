package choose

import (
	"slices"

	"distlabs/grader/marks"
)

// FreeDaysFor returns the numbers of available free days with which a grade would be exactly as it is. For example, work
// that is on time fits any number, and work that is two days late fits only 1 if it was graded with 1.
func FreeDaysFor(g *marks.Grade, late marks.Late) marks.Span {
	if g.Lateness == nil {
		return marks.Span{Most: late.FreeLimit}
	}
	// Fewer days can only make the other commits worse, so they matter only if the grade has used them.
	fits := marks.Span{Least: g.FreeDaysUsed(), Most: g.Lateness.Allowed}
	if late.TakesAll && g.IsSpared() && g.Points > 0 { // the days must cover the credit, although it uses none
		fits.Least = g.Lateness.IfWork.Free
	}
	for fits.Most < late.FreeLimit && !wouldChange(g, late, fits.Most+1) {
		fits.Most++
	}
	return fits
}

// wouldChange reports whether a grade could change if its authors had more free days.
func wouldChange(g *marks.Grade, late marks.Late, freeDays int) bool {
	timing := g.Timing()
	timing.FreeDays = freeDays
	if g.Charge().Days > 0 && g.GainIf(late.Charge(timing)) != 0 {
		return true
	}
	if slices.ContainsFunc(g.Marks, func(m marks.Mark) bool { return m.Late != nil && m.Late.Days > m.Late.Free }) {
		return true
	}
	if g.Choice == nil {
		return false
	}
	full := fullPoints(g.Choice.Candidates)
	wouldWin := func(c marks.Candidate) bool {
		return atMost(c, full, late.Charge(timing.With(c.At, timing.Deadline))).Points > g.Points
	}
	mayOpenDoubt := len(Doubts(g.Choice)) > 0 && g.Points < full
	return slices.ContainsFunc(g.Choice.Candidates, wouldWin) || mayOpenDoubt
}
