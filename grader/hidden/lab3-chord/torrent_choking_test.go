package chord_test

import (
	"testing"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/swarmtest"
	"distlabs/labrpc"
)

// Twelve peers upload as fast as they can, and three upload nothing. The three must get only optimistic slots, and so a
// small share of the uploads.
func TestFreeRidersGetTheirShare3B(t *testing.T) {
	o := chordapi.UsualSwarm()
	o.Tell = 10 * time.Second
	o.Uplink = time.Second
	o.Optimistic = o.Choke
	riders := peers(14, 15, 16)
	crowd := swarmtest.Crowd{Peers: 16, Chunks: 300, Seeds: peers(1), Played: riders, Options: o}
	crowd.Held = make(map[labrpc.NodeID][]int)
	for i := range crowd.Chunks {
		for p := 2 + labrpc.NodeID(i%4); p < 14; p += 4 {
			crowd.Held[p] = append(crowd.Held[p], i)
		}
	}
	runSwarm(t, tolerantSwarm(crowd), func(s *swarmtest.Swarm) {
		for _, p := range riders {
			s.Play(p).FreeRide()
		}
		s.Sleep(200 * time.Second) // at the beginning the optimistic slots decide, and the shares vary
		s.ExpectShare(0.05, 0.9, riders...)
	})
}
