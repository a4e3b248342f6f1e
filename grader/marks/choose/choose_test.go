package choose

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/commits"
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
			require.GreaterOrEqual(t, float64(max(0, 10-all[i].Penalty)), grades[want].Points)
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

func TestOnlyAPassedTestLiftsAWrongBranchHold(t *testing.T) {
	for name, test := range map[string]struct {
		points int
		byHand *marks.Overridden
		isHeld bool
	}{
		"failed":                {isHeld: true},
		"passed":                {points: 2},
		"awarded by the staff":  {points: 2, byHand: &marks.Overridden{}, isHeld: true},
		"passed and overridden": {byHand: &marks.Overridden{Was: 2}},
	} {
		main := scores(test.points, 0, 0)
		main.Parts[0].Tests[0].Overridden = test.byHand
		g := &marks.Grade{Choice: &marks.Choice{
			Evidence: new(commits.Evidence),
			Candidates: []marks.Candidate{
				{Commit: commits.Ref{ID: "a"}, Files: "main", Scores: main},
				{Commit: commits.Ref{ID: "b"}, Files: "too late to be worth grading", Penalty: 10},
			},
			Others: []marks.Candidate{{Files: "side", Scores: scores(10, 0, 0)}},
			Doubts: []commits.Doubt{{Kind: commits.WrongBranch, Instead: []commits.Option{{Files: "main"}, {Files: "side"}}}},
		}}
		require.Equal(t, test.isHeld, len(OpenDoubts(g)) > 0, name)
	}
}
