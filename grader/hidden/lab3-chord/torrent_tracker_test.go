package chord_test

import (
	"testing"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/swarmtest"
)

// unusual are options that differ from those of UsualSwarm.
var unusual = chordapi.SwarmOptions{
	Period:     9 * time.Second,
	Forget:     30 * time.Second,
	View:       20,
	Slots:      1,
	Choke:      4 * time.Second,
	Optimistic: 12 * time.Second,
	Tell:       3 * time.Second,
	Uplink:     300 * time.Millisecond,
}

// The tracker is down for ten periods and restarts without any peers. Peers 1 and 2 must announce themselves again,
// although one neighbour is enough for them, so that peer 3, which arrived in the meantime, finds them. Then peers 1
// and 3 leave, and peer 4 arrives. It must find peer 2, which has had the whole file for a long time.
func TestTrackerComesBack3B(t *testing.T) {
	o := chordapi.UsualSwarm()
	o.View = 1
	crowd := swarmtest.Crowd{Peers: 4, Chunks: 8, Seeds: peers(1), Late: peers(3, 4), Options: o}
	runSwarm(t, tolerantSwarm(crowd), func(s *swarmtest.Swarm) {
		s.WaitForFile(swarmtest.SwarmFinishes, 30*time.Second, 2)
		s.CrashTracker()
		s.Join(3)
		s.Sleep(10 * s.Options.Period)
		s.ExpectLost(3)
		s.RestartTracker()
		s.WaitForFile(swarmtest.PeersAnnounce, 4*s.Options.Period, 3)
		s.Crash(1, 3)
		s.Join(4)
		s.WaitForFile(swarmtest.PeersAnnounce, s.Options.Forget+4*s.Options.Period, 4)
	})
}
