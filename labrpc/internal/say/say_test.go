package say

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestSeries(t *testing.T) {
	items := []string{"a", "b", "c", "d"}
	for n, want := range []string{"", "a", "a and b", "a, b and 1 more", "a, b and 2 more"} {
		require.Equal(t, want, Series(FirstFew(items[:n], 2, "%d more")))
	}
	require.Equal(t, []string{"a", "b", "c", "d"}, items, "FirstFew changed its argument")
}

func TestWrap(t *testing.T) {
	var w Wrapper
	red := Paint("31", "two")
	require.Equal(t, "  one "+red, w.Wrap("  one "+red, 9))
	require.Equal(t, "\n  three\nfour", w.Wrap(" three\nfour", 9))
}
