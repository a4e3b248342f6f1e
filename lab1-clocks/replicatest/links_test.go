package replicatest

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/require"
)

// A short run must cut the same links as the run that it repeats.
func TestLinksCanBeReadBack(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 0))
	all := []links{allLinks()}
	for range 200 {
		all = append(all, randomLinks(r), randomLinks(r).bothWays())
	}
	for _, l := range all {
		read, ok := parseLinks(l.String())
		require.True(t, ok, l)
		require.Equal(t, l, read)
	}
	for text, isValid := range map[string]bool{"no servers": true, "only 0–1, 4→3": true, "only 0–7": false, "": false} {
		_, ok := parseLinks(text)
		require.Equal(t, isValid, ok, text)
	}
}
