package owntests

import (
	"testing"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/chordtest"
	"distlabs/lab3-chord/searchtest"
	"distlabs/lab3-chord/swarmtest"
	"distlabs/labrpc"
	chord "distlabs/solutions/lab3-chord"
)

var help = searchtest.Songs("Help.mp3")

// Searches start at once and after a time. An index may list a peer that is gone until Expiry.
func TestIndexSurvivesFaults(t *testing.T) {
	peers := searchtest.Napster{Peers: []chordapi.Share{help, help, help, help}}
	searchtest.RunNapster(t, chord.NewLibrary, chord.NewIndex, chord.NewSharer, peers, func(h *searchtest.Hub) {
		search := func(wait func()) {
			h.Search(1, "help")
			wait()
			h.Search(1, "help")
		}
		h.Net().Crash(2)
		search(h.WaitForExpiry)
		h.Net().Restart(2)
		search(h.WaitForPeriod)
		h.Net().Partition(without(4, 5), []labrpc.NodeID{4})
		h.Search(4, "help")
		search(h.WaitForExpiry)
		h.Net().Heal()
		search(h.WaitForPeriod)
		h.Net().Crash(0)
		h.SearchInVain(1, "help")
		h.Net().Restart(0)
		search(h.WaitForPeriod)
	})
}

func TestServentsSurviveFaults(t *testing.T) {
	line := searchtest.Gnutella{
		Graph: searchtest.Line(5),
		TTL:   7,
		Songs: map[labrpc.NodeID]chordapi.Share{1: help, 4: help},
	}
	searchtest.RunGnutella(t, chord.NewLibrary, chord.NewServent, line, func(o *searchtest.Overlay) {
		o.Net().Partition(without(4, 5), []labrpc.NodeID{4})
		o.Search(0, "help")
		o.Net().Heal()
		o.Net().Crash(2)
		o.Search(0, "help")
	})
}

func TestSwarmSurvivesFaults(t *testing.T) {
	crowd := swarmtest.Crowd{Peers: 5, Chunks: 40, Seeds: []labrpc.NodeID{1}}
	swarmtest.RunSwarm(t, chord.NewTracker, chord.NewTorrent, crowd, func(s *swarmtest.Swarm) {
		s.Sleep(5 * time.Second)
		s.Net().Crash(3)
		s.Net().Partition(without(5, 6), []labrpc.NodeID{5})
		s.WaitForFile(swarmtest.SwarmFinishes, time.Minute, 2, 4)
		s.Net().Restart(3)
		s.Net().Heal()
		s.WaitForFile(swarmtest.SwarmFinishes, 3*time.Minute, 3, 5)
	})
}

func TestRingSurvivesFaults(t *testing.T) {
	ring := chordtest.RingSetup{Machines: 10, Successors: 4, Bits: 32, Stabilise: 200 * ms}
	chordtest.RunRing(t, chord.NewChord, ring, func(c *chordtest.Ring) {
		repaired := func() {
			c.WaitForRing(chordtest.RingHeals)
			c.PutMany(5)
			c.GetAll()
		}
		c.PutMany(20)
		c.Watch()
		c.Net().Crash(3)
		repaired()
		c.Net().Restart(3)
		repaired()
		c.Join(3, 1)
		repaired()
		c.Net().Partition(without(7, 10), []labrpc.NodeID{7})
		repaired()
	})
}
