package simtest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/explore"
	"distlabs/labrpc/trace"
)

func TestSearchUsesOnlyTheFaultsOfTheTest(t *testing.T) {
	faultsOf := func(allowed *explore.Faults) map[string]bool {
		x := gossip{}.test(t)
		x.faults = allowed
		nodes, seen := x.explorable(), make(map[string]bool)
		for seed := range uint64(4) {
			for _, step := range nodes.Run(nodes.Random(seed), seed).Steps {
				if step.Kind == explore.Drop || step.Kind == explore.Duplicate {
					seen[string(step.Kind)] = true
				} else if step.Method == "crash" {
					seen[step.Method] = true
				}
			}
		}
		return seen
	}
	require.Len(t, faultsOf(nil), 3)
	require.Empty(t, faultsOf(new(explore.Faults)))
	require.Equal(t, map[string]bool{"duplicate": true}, faultsOf(&explore.Faults{Kinds: []trace.Kind{trace.Duplicate}}))
	require.Equal(t, map[string]bool{"crash": true}, faultsOf(&explore.Faults{Kinds: []trace.Kind{trace.Crash}}))
}
