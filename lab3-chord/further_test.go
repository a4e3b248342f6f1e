// This file has the further tests: situations that the hidden tests also check. "lab test" runs
// them when the other tests have passed. They earn no points, and the grader ignores this file.
// Updates of the course replace it, so write your own tests in own_test.go. Names that begin with
// TestFurther or further are reserved for this file.

package chord_test

import (
	"fmt"
	"testing"
	"time"

	"distlabs/lab3-chord/chordtest"
	"distlabs/lab3-chord/searchtest"
	"distlabs/lab3-chord/swarmtest"
	"distlabs/labrpc"
)

// Two servents of a larger network search at the same time. Their queries must have different ids.
func TestFurtherTwoSearches3A(t *testing.T) {
	network := searchtest.Gnutella{
		Graph: searchtest.RegularTree(4, 3),
		Songs: songs{2: searchtest.Songs("Help.mp3"), 3: searchtest.Songs("Help.mp3", "Girl.mp3")},
		TTL:   7,
		Wire:  searchtest.Wire{Random: true, Duplicate: 0.3},
	}
	runGnutella(t, network, func(o *searchtest.Overlay) {
		o.ExpectFloodCost(o.Search(0, "help"))
		o.Search(4, "girl")
		o.SearchTogether("help", 0, 1)
	})
}

// Two servents crash. The others must replace them, so that a search still reaches all of them.
func TestFurtherServentsCrash3A(t *testing.T) {
	network := searchtest.Gnutella{
		Graph:      make(searchtest.Graph, 8),
		Neighbours: 3,
		Period:     400 * ms,
		Songs:      songs{5: searchtest.Songs("Help.mp3")},
	}
	runGnutella(t, network, func(o *searchtest.Overlay) {
		for _, servent := range nodes(1, 2, 3, 4, 5, 6, 7) {
			o.Join(servent, servent/2)
		}
		o.WaitForNeighbours(4)
		o.Crash(0, 4)
		o.WaitForNeighbours(5)
		o.ExpectEverybody(o.Search(1, "help"))
	})
}

// A servent's own query comes back to it over a cycle. It must not send any more messages for that query.
func TestFurtherOwnQueryComesBack3A(t *testing.T) {
	help := searchtest.Songs("Help.mp3")
	runGnutella(t, searchtest.Gnutella{Graph: searchtest.Circle(3), Songs: songs{1: help}}, func(o *searchtest.Overlay) {
		quick := labrpc.Link{Delay: labrpc.Fixed(ms)}
		o.Net().SetLink(0, 1, quick)
		o.Net().SetLink(1, 2, quick) // servent 2 hears from servent 1 first, and forwards the query to servent 0
		o.ExpectFloodCost(o.Search(0, "help"))
	})
}

// An ordinary node must send its supernode only one message per search.
func TestFurtherSearchIsSentOnce3A(t *testing.T) {
	kazaa := searchtest.Kazaa{
		Supernodes: searchtest.Line(2),
		Songs:      songs{1: searchtest.Songs("Help.mp3")},
		Ordinary:   []searchtest.Ordinary{{Knows: nodes(0)}},
	}
	runKazaa(t, kazaa, func(n *searchtest.Tiers) {
		n.Count()
		n.Search(2, "help")
		n.ExpectSent(searchtest.FloodCost, 1, "Supernode.Search")
	})
}

// In a larger swarm, several neighbours offer the same chunks. A peer must request each from only one.
func TestFurtherLargerSwarm3B(t *testing.T) {
	runSwarm(t, swarmtest.Crowd{Peers: 8, Chunks: 40, Seeds: peers(1)}, func(s *swarmtest.Swarm) {
		s.WaitForFile(swarmtest.SwarmFinishes, 4*s.Bound(), 2, 3, 4)
	})
}

// The tracker is down for ten periods and restarts without any peers. They must announce themselves again, so that
// peer 3 finds them.
func TestFurtherTrackerRestarts3B(t *testing.T) {
	crowd := swarmtest.Crowd{Peers: 3, Chunks: 8, Seeds: peers(1), Late: peers(3)}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		s.Sleep(time.Second)
		s.CrashTracker()
		s.Sleep(10 * s.Options.Period)
		s.RestartTracker()
		s.Join(3)
		s.WaitForFile(swarmtest.PeersAnnounce, 4*s.Options.Period, 3)
	})
}

// Three of six nodes crash at the same time. The successor lists must close the ring.
func TestFurtherNodesCrash3D(t *testing.T) {
	runRing(t, chordtest.RingSetup{Machines: 6, Stabilise: 200 * ms}, func(c *chordtest.Ring) {
		c.Crash(2, 3, 4)
		c.WaitForRing(chordtest.RingHeals)
		c.PutMany(30)
		c.GetAll()
	})
}

// Two neighbours leave at the same time. No key may be lost.
func TestFurtherNeighboursLeave3D(t *testing.T) {
	ring := chordtest.RingSetup{Machines: 8, Members: on(0, 1, 4, 6), Numbered: true, Bits: 3, Stabilise: 200 * ms}
	runRing(t, ring, func(c *chordtest.Ring) {
		c.PutMany(20)
		c.LeaveAtOnce(4, 6)
		c.ExpectKept(chordtest.LeaverHandsOver)
		c.WaitForRing(chordtest.RingHeals)
		c.GetAll()
	})
}

// A node restarts before the others have noticed its crash. It is in no ring until it joins again,
// so the others must close the ring without it.
func TestFurtherNodeRestarts3D(t *testing.T) {
	runRing(t, chordtest.RingSetup{Machines: 6, Stabilise: 200 * ms}, func(c *chordtest.Ring) {
		c.Crash(2)
		c.Restart(2)
		c.WaitForRing(chordtest.RingHeals)
		c.PutMany(30)
		c.GetAll()
	})
}

// The three nodes that are closest to a key crash, and then the next three. The others must store
// the value again.
func TestFurtherClosestNodesCrash3K(t *testing.T) {
	runTree(t, chordtest.Tree{Machines: 12, Refresh: time.Second}, func(g *chordtest.Grove) {
		g.Grow(12)
		g.PutMany(2)
		for range 2 {
			g.Crash(g.Closest(g.Keys()[0])[:3]...)
			g.Sleep(9 * time.Second) // several refreshes of each node
			g.ExpectAll(chordtest.StoredAtTheK)
		}
	})
}

// A joining node must look up an identifier in each bucket beyond its closest neighbour's. A node that crashes during a
// lookup must not panic.
func TestFurtherJoinAndOwner3K(t *testing.T) { expectJoinAndOwner(t) }

// A node must refresh its buckets and republish its values with their original times. It must keep a value if a node
// that should store it crashes, or if a newer value arrives in the meantime.
func TestFurtherValuesAreStoredAgain3K(t *testing.T) { expectValuesAreStoredAgain(t) }

// In a network of forty nodes, no node knows all the others. Owner must still find the closest node with few requests.
func TestFurtherLargeNetwork3K(t *testing.T) {
	runTree(t, chordtest.Tree{Machines: 40, Bits: 100}, func(g *chordtest.Grove) {
		g.Grow(40)
		for i := range 20 {
			p := g.AnyUp()
			before := g.Asked(p)
			g.ExpectOwner(p, fmt.Sprintf("key %d", i))
			g.ExpectFew(p, g.Asked(p)-before)
		}
	})
}
