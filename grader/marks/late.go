package marks

import (
	"fmt"
	"time"

	"distlabs/grader/handin"
	"distlabs/grader/say"
)

// A Late defines what a late submission costs. The zero Late costs nothing: the report only
// marks the submission as late.
//
// PerDay and Most are points of the whole lab. If only some parts are graded, the
// submission loses the same share of their points, rounded down. So grading a lab part by
// part never costs more than grading it at once, and at most one point less for each grading.
// Bonus parts do not count.
type Late struct {
	Grace  time.Duration // a submission that is late by this much is still on time
	PerDay int           // points for each calendar day that has begun since the deadline
	Most   int           // the maximum; 0 is no maximum

	PercentOf int // if not 0, PerDay and Most are percentages of so many points; the cost is rounded down

	graded, whole int // the points of the graded parts and of the whole lab; whole is 0 if all parts are graded
}

// share returns the costs if only parts with some of the lab's points are graded.
func (l Late) share(graded, whole int) Late {
	if l.whole == 0 && graded != whole {
		l.whole = whole
	}
	l.graded = graded
	return l
}

// costs returns the points that a submission loses which is so many days late.
func (l Late) costs(days int) int {
	points := l.PerDay * days
	if l.Most > 0 {
		points = min(points, l.Most)
	}
	if l.PercentOf > 0 {
		points = points * l.PercentOf / 100
	}
	if l.whole > 0 {
		points = points * l.graded / l.whole
	}
	return points
}

// String describes the costs in sentences.
func (l Late) String() string {
	if l.PerDay == 0 || l.whole > 0 && l.graded == 0 {
		return "A late submission loses no points."
	}
	perDay, most := l.PerDay, l.Most
	inPercent := l.PercentOf > 0
	if inPercent && perDay*l.PercentOf%100 == 0 && most*l.PercentOf%100 == 0 {
		perDay = perDay * l.PercentOf / 100
		most = most * l.PercentOf / 100
		inPercent = false
	}
	s := fmt.Sprintf("Each late day costs %d %s", perDay, say.Plural(perDay, "point"))
	limit := fmt.Sprintf(", up to %d", most)
	if inPercent {
		s = fmt.Sprintf("Each late day costs %d %% of the lab's %d points", perDay, l.PercentOf)
		limit += " %"
	}
	if most > 0 {
		s += limit
	}
	s += ". Part of a day counts as a day."
	if l.whole > 0 {
		s += fmt.Sprintf(" Only %d of the lab's %d points are graded here, so the cost shrinks in proportion.", l.graded, l.whole)
	}
	if inPercent || l.whole > 0 {
		s += " The cost is rounded down."
	}
	if l.Grace > 0 {
		s += fmt.Sprintf(" A delay of up to %s is free.", say.Length(l.Grace))
	}
	return s
}

// A Lateness has the times of a submission, and what it lost by being late.
type Lateness struct {
	HandedIn string `json:"handed_in,omitempty"` // RFC 3339; "" if not known
	Deadline string `json:"deadline,omitempty"`  // of this student
	Late     bool   `json:"late,omitempty"`
	Cost     int    `json:"cost,omitempty"`   // in points
	Points   int    `json:"points,omitempty"` // that were subtracted, at most those that were earned
	Says     string `json:"says"`             // a description
}

// Lateness returns whether a submission was late, or nil if nothing is known. If an export only
// marks a submission as late, without its time, it loses no points; the list of extensions
// can add the time. The student is not told, because the staff may still do that.
func (l Late) Lateness(h handin.HandIn) *Lateness {
	if h.At.IsZero() && !h.Marked && h.Deadline.IsZero() {
		return nil
	}
	var n Lateness
	by := h.At.Sub(h.Deadline)
	if !h.At.IsZero() {
		n.HandedIn = h.At.Format(time.RFC3339)
	}
	if !h.Deadline.IsZero() {
		n.Deadline = h.Deadline.Format(time.RFC3339)
	}
	switch {
	case h.At.IsZero() && h.Marked:
		n.Late = true
		n.Says = "The submission was late. Its time is not known."
	case h.At.IsZero():
		n.Says = fmt.Sprintf("The deadline was %s. The time of the submission is not known.", say.Time(h.Deadline))
	case h.Deadline.IsZero():
		n.Late = h.Marked
		n.Says = fmt.Sprintf("Submitted on %s.", say.Time(h.At))
	case by <= 0:
		n.Says = fmt.Sprintf("Submitted on %s, on time (%s).", say.Time(h.At), say.Time(h.Deadline))
	case by <= l.Grace:
		n.Says = fmt.Sprintf("Submitted on %s, %s after %s, which is still on time.",
			say.Time(h.At), say.Length(by), say.Time(h.Deadline))
	case h.Unsure != "" && !h.Earliest.After(h.Deadline.Add(l.Grace)):
		n.HandedIn = ""
		n.Says = fmt.Sprintf("The deadline was %s. It is not certain whether the submission was on time.",
			say.Time(h.Deadline))
	default:
		n.Late = true
		n.Cost = l.costs(h.DaysLate())
		n.Says = fmt.Sprintf("Submitted on %s, %s late (%s). %s",
			say.Time(h.At), say.Length(by), say.Time(h.Deadline), l)
	}
	return &n
}

// Taken returns a sentence with the points that were subtracted, or "".
func (n *Lateness) Taken() string {
	if n.Points == 0 {
		return ""
	}
	return fmt.Sprintf(" It lost %d %s.", n.Points, say.Plural(n.Points, "point"))
}

// BeLate subtracts the points that a late submission costs.
func (g *Grade) BeLate(n *Lateness) {
	g.Lateness = n
	if n == nil {
		return
	}
	n.Points = min(n.Cost, g.Points)
	g.Points -= n.Points
}
