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
		"This version of Go ignores GODEBUG=randseednop=0, so go test does not repeat the runs of programs that use "+
			"math/rand. Grades are not affected. Remove seedMathRand and its tests, and correct mit-labs.md.")
	//lint:ignore SA1019 programs from other courses still call it
	rand.Seed(1)
	require.NotEqual(t, first, rand.Uint64())
}
