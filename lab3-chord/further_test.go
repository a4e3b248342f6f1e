// This file has the further tests: situations that the hidden tests also check. "lab test" runs
// them when the other tests have passed. They earn no points, and the grader ignores this file.
// Updates of the course replace it, so write your own tests in own_test.go. Names that begin with
// TestFurther or further are reserved for this file.

package chord_test

import (
	"testing"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/chordtest"
	"distlabs/lab3-chord/searchtest"
	"distlabs/lab3-chord/swarmtest"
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

// A peer crashes. The index must remove its files after Expiry.
func TestFurtherSilentPeerExpires3A(t *testing.T) {
	shares := []chordapi.Share{searchtest.Songs("Help.mp3"), searchtest.Songs("Help.mp3")}
	runNapster(t, searchtest.Napster{Peers: shares}, func(h *searchtest.Hub) {
		h.Search(2, "help")
		h.Crash(1)
		h.WaitForExpiry()
		h.Search(2, "help")
	})
}

// In a larger swarm, several neighbours offer the same chunks. A peer must request each from only one.
func TestFurtherLargerSwarm3B(t *testing.T) {
	runSwarm(t, swarmtest.Crowd{Peers: 8, Chunks: 40, Seeds: peers(1)}, func(s *swarmtest.Swarm) {
		s.WaitForFile(swarmtest.SwarmFinishes, 4*s.Bound(), 2, 3, 4)
	})
}

// The tracker restarts without any peers. They must announce themselves again, so that peer 3 finds them.
func TestFurtherTrackerRestarts3B(t *testing.T) {
	crowd := swarmtest.Crowd{Peers: 3, Chunks: 8, Seeds: peers(1), Late: peers(3)}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		s.Sleep(time.Second)
		s.CrashTracker()
		s.RestartTracker()
		s.Join(3)
		s.WaitForFile(swarmtest.PeersAnnounce, 4*s.Options.Period, 3)
	})
}

// Two neighbours upload nothing. Neither may get a normal slot, although all are free. They must
// get the optimistic slot in turn.
func TestFurtherNeighboursUploadNothing3B(t *testing.T) {
	runSwarm(t, lacking(2, 3), func(s *swarmtest.Swarm) {
		s.Play(2).ShakeHands(1)
		s.Play(3).ShakeHands(1)
		s.ExpectLuck(1, 4, 2, 3)
	})
}

// A seed has seven interested neighbours and four slots. The neighbours must get them in turn.
func TestFurtherSlotsOfASeed3B(t *testing.T) {
	crowd := swarmtest.Crowd{Peers: 8, Chunks: 40, Seeds: peers(1), Played: peers(2, 3, 4, 5, 6, 7, 8)}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		for _, p := range crowd.Played {
			s.Play(p).ShakeHands(1)
		}
		s.ExpectTurns(1, 5, crowd.Played...)
	})
}

// A neighbour that has a slot sends another Handshake, as it does after a restart. It must get
// another Unchoke.
func TestFurtherSecondHandshake3B(t *testing.T) {
	runSwarm(t, lacking(1, 2), func(s *swarmtest.Swarm) {
		neighbour := s.Play(2)
		neighbour.ShakeHands(1)
		neighbour.WaitUntilUnchoked(swarmtest.OptimisticUnchoke, 1, s.Options.Choke/2)
		s.Sleep(time.Second) // the Unchoke has been acknowledged

		before := neighbour.Got("Unchoke")
		neighbour.ShakeHands(1)
		repeated := func() bool { return neighbour.Got("Unchoke") > before }
		const what = "another Unchoke after the second Handshake of peer 2"
		s.WaitFor(swarmtest.OptimisticUnchoke, what, s.Options.Choke/2, repeated)
	})
}

// Two nodes join next to each other. Each must receive only the keys that it owns.
func TestFurtherNeighboursJoin3C(t *testing.T) {
	ring := chordtest.RingSetup{Machines: 8, Members: on(0, 1, 4), Numbered: true, Bits: 3}
	runRing(t, ring, func(c *chordtest.Ring) {
		c.PutMany(20)
		c.Join(6, 1)
		c.Join(5, 0)
		c.ExpectRing()
		c.GetAll()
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

// Node 12 sends node 8 the same item twice. A value that has been stored between the two Takes is
// newer, and must remain.
func TestFurtherRepeatedTake3D(t *testing.T) {
	runRing(t, trio, func(c *chordtest.Ring) {
		key := c.KeysFor(7)[0]
		take := &chordapi.TakeArgs{From: c.Contact(12), Items: []chordapi.Item{{Key: key, Value: "old"}}}
		c.Play(12).Send(8, "Chord.Take", take, new(chordapi.TakeReply))
		c.Put(8, key, "new")
		c.Play(12).Send(8, "Chord.Take", take, new(chordapi.TakeReply))
		c.Get(8, key)
	})
}

// A peer is silent for longer than Forget. The node in charge of the torrent must not name it any more.
func TestFurtherSilentPeerIsForgotten3E(t *testing.T) {
	runMeeting(t, swarmtest.Meetings{Machines: 4}, func(m *swarmtest.Meeting) {
		m.InCharge(film, 3)
		m.ExpectFound(swarmtest.PeersAreFound, film, 0)
		m.Sleep(m.Options.Forget + m.Options.Period + time.Second)
		m.ExpectFound(swarmtest.SilentAreGone, film, 1)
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
