package choose

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
)

// scores returns the grade of a commit in a lab with 10 points.
func scores(points, withheld, penalty int) *marks.Grade {
	g := &marks.Grade{Parts: []marks.PartScore{{Tests: []marks.TestScore{{Points: points, Withheld: withheld, Max: 10}}}}}
	g.AddUp()
	g.BeLate(&marks.Lateness{Cost: penalty})
	return g
}

// Grading only what Best asks for finds the same commit as grading everything, and skips every hopeless commit.
func TestSkippingNeverChangesTheWinner(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 0))
	for range 2000 {
		all := make([]marks.Candidate, 1+random.IntN(6))
		grades := make([]*marks.Grade, len(all))
		want := 0
		for i := range all {
			all[i].Penalty = random.IntN(3*i + 1)
			grades[i] = scores(random.IntN(11), 0, all[i].Penalty)
			if grades[i].Points > grades[want].Points {
				want = i
			}
		}
		for i := Best(all); all[i].Scores == nil; i = Best(all) {
			require.GreaterOrEqual(t, max(0, 10-all[i].Penalty), grades[want].Points)
			all[i].Scores = ScoresOf(grades[i])
		}
		require.Equal(t, want, Best(all))
	}
}

func TestAnUndecidedCommitCountsOnlyIfItCouldWin(t *testing.T) {
	for withheld, want := range map[int]int{3: 0, 4: 1} {
		all := []marks.Candidate{{Scores: scores(6, 0, 0)}, {Penalty: 1, Scores: scores(4, withheld, 1)}}
		require.Equal(t, want, Best(all), "%d points withheld", withheld)
	}
}
