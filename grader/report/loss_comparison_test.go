package report

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
)

func TestEarlierLabIsBlamedOnlyForWhatItCost(t *testing.T) {
	grade := func(on marks.Base, required, bonus int) *marks.Grade {
		return &marks.Grade{
			Base:   on,
			On:     []string{"lab4-raft"},
			Points: float64(required + bonus),
			Max:    10,
			Parts:  []marks.PartScore{{Points: required, Max: 10}, {Points: bonus, Max: 5, Bonus: true}},
		}
	}
	blames := func(own, other *marks.Grade) bool {
		own.Other = other
		return strings.Contains(comparisonOf(own), "problem in your lab4-raft")
	}
	require.True(t, blames(grade(marks.Own, 8, 2), grade(marks.Reference, 10, 0)))
	require.False(t, blames(grade(marks.Own, 8, 0), grade(marks.Reference, 8, 2)))
	require.True(t, blames(grade(marks.Own, 10, 0), grade(marks.Reference, 10, 2)))
}
