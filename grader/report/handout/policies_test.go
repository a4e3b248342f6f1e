package handout

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
)

func TestPagesFollowThePolicies(t *testing.T) {
	const page = `Races cost <!-- race-cost -->20%.
<!-- with race_cost: 0%, instead: Only 0%. -->
Yours.
<!-- with graded_on: reference, instead: Ours. -->
<!-- with graded_on: better, instead: Either. -->
`
	for want, labs := range map[string][]marks.Lab{
		"Races cost <!-- race-cost -->20%.\nYours.\n":             {{RaceCost: 5}, {FreeRaces: true}},
		"Races cost <!-- race-cost -->10%.\nOurs.\n":              {{RaceCost: 10, Counts: marks.Reference}},
		"Races cost <!-- race-cost -->20%.\nEither.\n":            {{Counts: marks.Better}},
		"Only <!-- free-races --><!-- race-cost -->0%.\nYours.\n": {{FreeRaces: true}},
	} {
		fitted, err := (&Course{Used: labs}).Fit(map[string][]byte{"handouts/a.md": []byte(page)})
		require.NoError(t, err)
		require.Equal(t, want, string(fitted["handouts/a.md"]))
	}
}
