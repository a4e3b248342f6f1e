package solutions

import (
	"flag"
	"strconv"
	"testing"
)

// The graded tests cover the middle of each part's fault model. The tests that use this flag take the references to its
// edges, where a bug may need hundreds of seeds to appear. After changing a reference, run:
//
//	go test ./solutions -cpu 1 -timeout 0 -edge.seeds 1000
var edgeSeeds = flag.Int("edge.seeds", 3, "how many seeds to use for each test at the edge of a fault model")

// repeatAsSubtests runs test -edge.seeds times. Each run has its own seed, because the seed depends on the test's name.
func repeatAsSubtests(t *testing.T, test func(t *testing.T)) {
	for i := range *edgeSeeds {
		t.Run(strconv.Itoa(i+1), test)
	}
}
