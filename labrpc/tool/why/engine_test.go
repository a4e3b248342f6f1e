package why

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/explore"
)

func TestBestAnswer(t *testing.T) {
	e := Engine{whole: Whole{Parts: []Checked{
		{Name: "9A", Tests: []string{"TestVote9A"}},
		{Name: "9B", Tests: []string{"TestLog9B"}},
	}}}
	best := []Answer{
		{Kind: Safety, Test: "TestLog9B", Steps: make([]explore.Step, 1)},
		{Kind: Safety, Test: "TestVote9A"},
		{Kind: Liveness, Test: "TestVote9A"},
		{Kind: Safety, Test: "TestLog9B"}, // perhaps a consequence
		{Kind: Liveness, Test: "TestLog9B"},
		{Kind: Stops, Test: "TestVote9A"},
	}
	all := slices.Clone(best)
	slices.Reverse(all)
	slices.SortStableFunc(all, e.compare)
	require.Equal(t, best, all)
}
