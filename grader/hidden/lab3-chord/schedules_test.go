package chord_test

import (
	"testing"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/chordtest"
	"distlabs/lab3-chord/searchtest"
	"distlabs/lab3-chord/swarmtest"
	"distlabs/labrpc/simtest"
)

// After a first search, random schedules follow, first with an index, then without one, then with supernodes:
// nodes search at any time, and the index, its peers and supernodes crash and restart. Each search must find what
// it can.
func TestRandomSchedules3A(t *testing.T) {
	help, girl := searchtest.Songs("Help.mp3"), searchtest.Songs("Girl.mp3")
	simtest.ExploreTolerantly(t, 500, func(t *testing.T) {
		napster := searchtest.Napster{Peers: []chordapi.Share{help, girl, {}}}
		runNapster(t, napster, func(h *searchtest.Hub) { h.Search(3, "help") })
		gnutella := searchtest.Gnutella{Graph: searchtest.Circle(4), Songs: songs{1: girl, 3: help}}
		gnutella.Tolerate = searchtest.AnySlip
		runGnutella(t, gnutella, func(o *searchtest.Overlay) { o.Search(0, "girl") })
		tiers := searchtest.Kazaa{
			Supernodes: searchtest.Line(2),
			Ordinary:   []searchtest.Ordinary{{Knows: nodes(0, 1), Share: help}, {Knows: nodes(1, 0), Share: girl}},
			Tolerate:   searchtest.AnySlip,
		}
		runKazaa(t, tiers, func(n *searchtest.Tiers) { n.Search(2, "girl") })
	})
}

// After a first download, random schedules follow: peers and the tracker crash at any time, and messages take any
// time up to the longest one. No peer may send or accept what the rules forbid.
func TestRandomSchedules3B(t *testing.T) {
	simtest.ExploreTolerantly(t, 1000, func(t *testing.T) {
		runSwarm(t, tolerantSwarm(swarmtest.Crowd{Peers: 3, Chunks: 6, Seeds: peers(1)}), func(s *swarmtest.Swarm) {
			s.WaitForFile(swarmtest.SwarmFinishes, time.Minute, 2, 3)
		})
	})
}

// After the first items, random schedules follow: all nodes store, find and look up keys at any time.
func TestRandomSchedules3C(t *testing.T) {
	simtest.ExploreTolerantly(t, 1000, func(t *testing.T) { runRing(t, tolerantRing(slides), putFirst) })
}

// A node crashes, and the ring must recover. Then random schedules follow: nodes join, leave and crash while others
// store and find keys.
func TestRandomSchedules3D(t *testing.T) {
	circle := chordtest.RingSetup{Machines: 4, Stabilise: 200 * ms}
	simtest.ExploreTolerantly(t, 1000, func(t *testing.T) {
		runRing(t, tolerantRing(circle), func(c *chordtest.Ring) {
			putFirst(c)
			c.Crash(3)
			c.WaitForRing(chordtest.RingHeals)
		})
	})
}

func putFirst(c *chordtest.Ring) {
	c.PutMany(4)
	c.GetAll()
}

// After one peer has found another, random schedules follow: machines announce themselves at the same time, crash and
// restart.
func TestRandomSchedules3E(t *testing.T) {
	simtest.ExploreTolerantly(t, 1000, func(t *testing.T) {
		runMeeting(t, swarmtest.Meetings{Machines: 4}, func(m *swarmtest.Meeting) {
			m.InCharge(film, 3)
			m.ExpectFound(swarmtest.PeersAreFound, film, 0)
			m.ExpectFound(swarmtest.PeersAreFound, film, 1, 0)
		})
	})
}

// After the first values, random schedules follow: machines join, crash, and store and find values at any time.
func TestRandomSchedules3K(t *testing.T) {
	simtest.ExploreTolerantly(t, 1000, func(t *testing.T) {
		runTree(t, chordtest.Tree{Machines: 4}, func(g *chordtest.Grove) { oneTable(&g.Machines, 4) })
	})
}
