package marks

import (
	"fmt"
	"strings"

	"distlabs/grader/say"
)

// A ByHand is a person's decision about the points of a test, and the result that it
// replaced.
type ByHand struct {
	Reason   string  `json:"reason"`
	By       string  `json:"by"`
	Was      int     `json:"was"`
	Withheld int     `json:"withheld,omitempty"`
	Verdict  Verdict `json:"verdict"`
	LeftOut  int     `json:"left_out,omitempty"`  // the points of the test, if it counts for nobody; Max is then 0
	KeepsMax bool    `json:"keeps_max,omitempty"` // it is left out of a part with stated points
}

// Says describes the decision without the name of the person.
func (b *ByHand) Says(points, most int) string {
	if b.LeftOut > 0 && b.KeepsMax {
		return "decided by hand: the test does not count, and the other tests share the points of its part: " +
			say.Plain(b.Reason)
	}
	if b.LeftOut > 0 {
		return "decided by hand: the test does not count, and is not part of the maximum: " + say.Plain(b.Reason)
	}
	return fmt.Sprintf("decided by hand: %d of %d points instead of %d: %s", points, most, b.Was, say.Plain(b.Reason))
}

// LeftOut reports whether a person decided that the test does not count.
func (ts *TestScore) LeftOut() bool { return ts.ByHand != nil && ts.ByHand.LeftOut > 0 }

// DecidedByHand returns the number of tests that a person decided about.
func (g *Grade) DecidedByHand() int {
	n := 0
	g.EachTest(func(t TestScore) {
		if t.ByHand != nil {
			n++
		}
	})
	return n
}

// A Corrected describes a grading of corrected files.
type Corrected struct {
	Files  []string `json:"files"`
	Reason string   `json:"reason"`
	By     string   `json:"by,omitempty"`
	Cost   int      `json:"cost,omitempty"`   // in points
	Points int      `json:"points,omitempty"` // that were subtracted, at most those that were earned

	// Changed has the lines that differ, after "-" and "+". Older reports do not have them.
	Changed []string `json:"changed,omitempty"`
}

// Says describes the correction without the name of the person.
func (c *Corrected) Says() string {
	reason := strings.TrimRight(say.Plain(c.Reason), ".")
	s := fmt.Sprintf("Graded with a corrected copy of %s: %s.", strings.Join(c.Files, ", "), reason)
	if c.Points > 0 {
		s += fmt.Sprintf(" The correction costs %d %s.", c.Points, say.Plural(c.Points, "point"))
	}
	return s
}

// Correct subtracts the points that the correction costs.
func (g *Grade) Correct(c *Corrected) {
	c.Points = min(c.Cost, g.Points)
	g.Corrected = c
	g.Points -= c.Points
}
