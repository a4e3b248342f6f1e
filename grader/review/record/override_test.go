package record

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/marks/markstest"
	"distlabs/grader/people"
)

// requireSums fails if a part does not have the points of its tests together, or the submission those
// of its parts without deductions.
func requireSums(t *testing.T, g *marks.Grade, when string) {
	t.Helper()
	points, withheld := 0, 0
	for _, p := range g.Parts {
		var part [2]int
		for _, ts := range p.Tests {
			part[0] += ts.Points
			part[1] += ts.Withheld
		}
		require.Equal(t, part, [2]int{p.Points + p.RaceCost, p.Withheld}, "points and withheld points of part %s %s",
			p.Name, when)
		points += p.Points
		withheld += p.Withheld
	}
	if g.Corrected != nil {
		points -= int(g.Corrected.Points)
	}
	if g.Lateness != nil {
		points -= int(g.Lateness.Points)
	}
	require.Equal(t, [2]int{points, withheld}, [2]int{int(g.Points), g.Withheld},
		"points and withheld points of the submission %s", when)
}

// undecidedGrade returns a late and corrected submission: one test passed, and two are undecided.
func undecidedGrade(lab *marks.Lab) *marks.Grade {
	undecided := marks.Outcome{}
	undecided.Break("no record")
	g := marks.Score(lab, marks.Submitted{Student: "ada"}, marks.Plan{Runs: 1}, nil,
		marks.Results{"TestCountsUp0A": {{}}, "TestCountsForTwo0A": {undecided}, "TestGreets0B": {undecided}}, nil)
	g.Correct(&marks.Corrected{Cost: 1})
	g.BeLate(&marks.Lateness{Cost: 2})
	return g
}

// A decision replaces the points of its test, and those that were withheld. The deductions for a late or
// corrected submission are made once, however often the decisions are applied.
func TestDecide(t *testing.T) {
	g := undecidedGrade(markstest.Toy())
	require.Equal(t, []int{1, 6}, []int{int(g.Points), g.Withheld}, "4 - 1 - 2 points")
	decide := func(test string, points int) Override {
		return Override{Student: "ada", Test: test, Points: points, Reason: "it counts", By: "staff"}
	}
	for _, tc := range []struct {
		when             string
		overrides        []Override
		points, withheld int
	}{
		{"without decisions", nil, 1, 6},
		{"after a decision", []Override{decide("TestCountsForTwo0A", 3)}, 4, 2},
		{"after another one", []Override{decide("TestCountsForTwo0A", 3), decide("TestGreets0B", 2)}, 6, 0},
		{"after a decision about a test that had passed", []Override{decide("TestCountsUp0A", 0)}, 0, 6},
		{"after a decision about another student", []Override{{Student: "ben", Test: "TestGreets0B", Points: 2}}, 1, 6},
		{"when all decisions are withdrawn", nil, 1, 6},
	} {
		for range 3 { // each report applies them again
			ApplyOverrides(g, tc.overrides)
			requireSums(t, g, tc.when)
			require.Equal(t, []int{tc.points, tc.withheld}, []int{int(g.Points), g.Withheld},
				"points and withheld points %s", tc.when)
		}
	}
}

func TestIndexFindsTheSameOverrides(t *testing.T) {
	eve := people.Person{Name: "Eve", Login: "eve"}
	all := []Override{
		{Student: "ada", Test: "old"},
		{Student: "renamed", ID: "1"},
		{Everybody: true},
		{Student: "ada", ID: "2"},
		{Student: "E.", ID: "no submission", Absent: eve},
		{Student: "E.", ID: "no submission", Absent: eve, Key: "3"},
	}
	absent := &marks.Grade{Student: "Eve", ID: "3", People: []people.Person{eve}}
	absent.Rejection = &marks.Rejection{Kind: marks.NoSubmission}
	index := IndexOverrides(all)
	require.Equal(t, all[:3], index.Concerning(&marks.Grade{Student: "ada", ID: "1"}))
	require.Equal(t, []Override{all[0], all[2], all[3]}, index.Concerning(&marks.Grade{Student: "ada"}))
	require.Equal(t, []Override{all[2], all[4], all[5]}, index.Concerning(absent))
}
