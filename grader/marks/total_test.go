package marks

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTotalsWithABonusPart(t *testing.T) {
	g := &Grade{Parts: []PartScore{
		{Tests: []TestScore{{Points: 6, Withheld: 1, Max: 10}}},
		{Tests: []TestScore{{Points: 3, Withheld: 2, Max: 5}}, Bonus: true},
	}}
	g.AddUp()
	require.Equal(t, 9.0, g.Points)
	require.Equal(t, 3.0, g.Bonus())
	require.Equal(t, 3, g.Withheld)
	require.Equal(t, 10, g.Max)
	require.Equal(t, 15, g.MaxWithBonus())

	g.BeLate(&Lateness{Cost: 7})
	require.Equal(t, 2.0, g.Bonus())
	require.Equal(t, 9, g.Total(func(p PartScore) int { return p.Points }), "Total ignores deductions")
}
