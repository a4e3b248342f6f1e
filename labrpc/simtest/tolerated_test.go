package simtest_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/simtest"
)

func TestSchedulesTolerateOnlyOnRequest(t *testing.T) {
	if labrpc.RaceEnabled {
		t.Skip("Explore follows no schedules under the race detector")
	}
	type nodes struct {
		world    *simtest.World
		tolerate uint
	}
	var inScript, inSchedules []uint
	start := func(w *simtest.World) nodes { return nodes{w, simtest.Tolerated[uint](w, 5)} }
	follow := func(n nodes, s *explore.Scheduler) {
		inSchedules = append(inSchedules, n.tolerate)
		s.Play(n.world.Net())
	}
	script := func(n nodes) { inScript = append(inScript, n.tolerate) }
	test := func(t *testing.T) { simtest.RunNodes(t, simtest.Options{Nodes: 1}, start, follow, script) }
	simtest.ExploreTolerantly(t, 1, test)
	simtest.Explore(t, 1, test)
	require.Equal(t, []uint{5, 5}, inScript)
	require.Equal(t, []uint{5, 0}, inSchedules)
}
