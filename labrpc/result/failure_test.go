package result

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAStallKeepsItsNodesBesideAShortRun(t *testing.T) {
	f := Failure{Changes: []string{"nodes"}, Short: []string{"heading", "step"}}
	require.Equal(t, f.Short, f.Story())
	f.Liveness = true
	require.Equal(t, []string{"nodes", "heading", "step"}, f.Story())
}
