package simtest

import (
	"crypto/sha256"
	"encoding/binary"
	"math/rand"
	"os"
	"testing"
	"testing/cryptotest"
)

// Each run seeds the global sources of math/rand and crypto/rand, so that programs that use
// them repeat their runs as well. All nodes share these sources, in the order in which their
// goroutines run, which is the same in each run on one processor.
//
// In plain runs of lab and the grader, package seeded replaces the global functions of math/rand and
// math/rand/v2. So no grade depends on the setting randseednop, which Go promises only through 1.27.
// It serves go test, which compiles the student's files unchanged.

// seedGlobals seeds the global sources for the duration of t.
func seedGlobals(t *testing.T, seed uint64, isRealTime bool) {
	seedMathRand(int64(derived(seed, "math/rand")))
	if isRealTime {
		return // such a run cannot be repeated, and goroutines of earlier runs may use the source
	}
	defer func() { _ = recover() }() // not allowed in a parallel test
	cryptotest.SetGlobalRandom(t, derived(seed, "crypto/rand"))
}

// derived returns the seed of one source. The seed of the run, which determines the
// network conditions, cannot be computed from it.
func derived(seed uint64, source string) uint64 {
	sum := sha256.Sum256(binary.LittleEndian.AppendUint64([]byte(source), seed))
	return binary.LittleEndian.Uint64(sum[:])
}

// settings is the GODEBUG that seedMathRand extends. Go prints the labels that name a goroutine's node by default, but
// stops as soon as a program changes GODEBUG, unless the new value asks for them.
var settings = os.Getenv("GODEBUG") + ",tracebacklabels=1"

// seedMathRand seeds the global source of math/rand. Calls of rand.Seed in the code
// under test have no effect, as everywhere since Go 1.24: nodes that seed it with the
// virtual time would all draw the same numbers.
func seedMathRand(seed int64) {
	os.Setenv("GODEBUG", settings+",randseednop=0")
	//lint:ignore SA1019 the code under test uses this source, and only Seed makes it repeatable.
	rand.Seed(seed)
	os.Setenv("GODEBUG", settings+",randseednop=1")
}
