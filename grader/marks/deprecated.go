package marks

import (
	"fmt"
	"math"
)

// Card is the old name of [Grade].
//
// Deprecated: use Grade.
//
//go:fix inline
type Card = Grade

// Bounded reports whether Surely returns a text for any test.
//
// Deprecated: reports no longer use it.
func (g *Grade) Bounded() bool {
	bounded := g.Other != nil && g.Other.Bounded()
	g.EachTest(func(t TestScore) { bounded = bounded || t.AtLeast > 0 })
	return bounded
}

// Surely returns a phrase that states AtLeast as a percentage, or "" if AtLeast is 0.
//
// Deprecated: reports no longer use it. The function Surely returns the number.
func (t TestScore) Surely() string {
	if t.AtLeast == 0 {
		return ""
	}
	return fmt.Sprintf(", so at least %.0f %% of all would", math.Floor(t.AtLeast*100))
}
