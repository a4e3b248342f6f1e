package simtest

import (
	"math/rand"
	"testing"

	"github.com/stretchr/testify/require"
)

// The global source of math/rand can be seeded, and only by the harness. Go keeps the setting for this only for some
// years.
func TestSeedOfMathRand(t *testing.T) {
	seedMathRand(1)
	first := rand.Uint64()
	seedMathRand(1)
	require.Equal(t, first, rand.Uint64(),
		"This version of Go ignores GODEBUG=randseednop=0, so runs of programs that use math/rand do not repeat. "+
			"Let PrintOverlay and the grader replace this import by a package that can be seeded, "+
			"as PrintOverlay does with fmt.")
	//lint:ignore SA1019 programs from other courses still call it
	rand.Seed(1)
	require.NotEqual(t, first, rand.Uint64())
}
