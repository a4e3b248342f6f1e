package chord_test

import (
	"testing"
	"time"

	"distlabs/lab3-chord/swarmtest"
)

// The seed crashes as soon as the others have all chunks between them. Until then, it
// must not have sent many chunks twice.
func TestSeedLeavesAfterOneCopy3B(t *testing.T) {
	crowd := swarmtest.Crowd{Peers: 9, Chunks: 48, Seeds: peers(1)}
	runSwarm(t, tolerantSwarm(crowd), func(s *swarmtest.Swarm) {
		s.WaitForACopy(1, crowd.Chunks+crowd.Chunks*3/4, 3*time.Minute)
		s.Crash(1)
		s.WaitForFile(swarmtest.GoneIsGone, 3*time.Minute, 2, 3, 4, 5, 6, 7, 8, 9)
	})
}

// Ten peers must download the file of one seed in at most four times the shortest possible time. In the second run, the
// options are unusual: a seed has only two slots for six neighbours.
func TestSwarmOfEleven3B(t *testing.T) {
	crowd := swarmtest.Crowd{Peers: 11, Chunks: 80, Seeds: peers(1)}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		s.WaitForFile(swarmtest.SwarmFinishes, 4*s.Bound(), 2, 3, 4, 5, 6, 7, 8, 9, 10, 11)
	})
	runSwarm(t, swarmtest.Crowd{Peers: 7, Chunks: 40, Seeds: peers(1), Options: unusual}, func(s *swarmtest.Swarm) {
		s.WaitForFile(swarmtest.SwarmFinishes, 5*time.Minute, 2, 3, 4, 5, 6, 7)
	})
}
