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
	"distlabs/labrpc"
)

// Peer 1 crashes, and the index must remove it after Expiry. Peer 2 registers again and again, and must stay.
func TestFurtherPeersExpire3A(t *testing.T) {
	shares := []chordapi.Share{searchtest.Songs("Help.mp3"), searchtest.Songs("Help.mp3"), {}}
	runNapster(t, searchtest.Napster{Peers: shares}, func(h *searchtest.Hub) {
		h.Search(3, "help")
		h.Crash(1)
		h.WaitForExpiry()
		h.Search(3, "help")
	})
}

// A hit arrives after the search has returned. It must be ignored.
func TestFurtherLateHit3A(t *testing.T) {
	network := searchtest.Gnutella{
		Graph:  searchtest.Line(2),
		Played: nodes(1),
		Songs:  songs{1: searchtest.Songs("Girl.mp3")},
	}
	runGnutella(t, network, func(o *searchtest.Overlay) {
		o.Search(0, "help")
		o.Play(1).AnswersWhatItHas(0, o.Play(1).LastQuery(), "girl")
		o.Search(0, "help")
	})
}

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

// Period is longer than usual. A Napster peer must still register only once per Period.
func TestFurtherLongPeriod3A(t *testing.T) {
	help := searchtest.Songs("Help.mp3")
	napster := searchtest.Napster{Index: 2, Period: 8 * time.Second, Peers: []chordapi.Share{help}}
	runNapster(t, napster, func(h *searchtest.Hub) {
		h.ExpectOncePerPeriod("Index.Register", h.Options.Period)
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

// The tracker knows more peers than fit in a reply, so it must pick View of them at random. Once some have gone
// silent, it must pick only from the rest.
func TestFurtherTrackerPicksPeers3B(t *testing.T) {
	crowd := swarmtest.Crowd{Peers: 8, Chunks: 1, Options: chordapi.UsualSwarm(), Played: machines(1, 8)}
	crowd.Options.View = 4
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		for _, p := range crowd.Played {
			s.Announce(p, s.Meta.InfoHash)
		}
		named := make(map[labrpc.NodeID]bool)
		for range 30 {
			for _, p := range s.ExpectFew(1) {
				named[p] = true
			}
		}
		s.ExpectAll(named, 1)

		s.Sleep(s.Options.Forget - 5*time.Second)
		for _, p := range machines(2, 5) {
			s.Announce(p, s.Meta.InfoHash)
		}
		s.Sleep(s.Options.Period + 6*time.Second)
		s.ExpectNamed(swarmtest.TrackerForgets, 1, s.Meta.InfoHash, machines(2, 5)...)
	})
}

// Peer 1's only neighbour crashes before answering a request. Peer 1 must replace it.
func TestFurtherNeighbourIsReplaced3B(t *testing.T) {
	crowd := swarmtest.Crowd{Peers: 3, Chunks: 2, Seeds: peers(2), Played: peers(2, 3), Options: chordapi.UsualSwarm()}
	crowd.Options.View = 1
	crowd.Options.Period = 6 * time.Second
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		s.Play(2).Pace(time.Hour)
		s.Play(2).ShakeHands(1)
		s.Play(2).SayUnchoke(1)
		s.Play(2).WaitUntilAsked(swarmtest.SwarmFinishes, 1, 5*time.Second)
		s.Crash(2)
		s.Announce(3, s.Meta.InfoHash)
		const what = "peer 1's Handshake with peer 3, to replace the crashed peer 2,"
		s.WaitFor(swarmtest.PeersAnnounce, what, time.Minute, func() bool { return s.Play(3).Got("Handshake") > 0 })
	})
}

// Peer 1 must tell its neighbours about each new chunk in time. That includes peer 4, even though the chunks arrive
// while the Handshake to peer 4 is still in flight.
func TestFurtherNeighboursLearnOfChunks3B(t *testing.T) {
	crowd := swarmtest.Crowd{
		Peers: 4, Chunks: 4, Late: peers(1), Played: peers(2, 3, 4),
		Held: map[labrpc.NodeID][]int{2: {0, 1, 2}},
	}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		s.Announce(4, s.Meta.InfoHash)
		s.Net().SetLink(1, 4, labrpc.Link{Delay: labrpc.Fixed(8 * time.Second)})
		s.Join(1)
		s.Sleep(time.Second)
		s.Net().SetLink(1, 4, labrpc.Link{Delay: labrpc.Fixed(10 * ms)}) // only the Handshake is slow

		s.Play(2).Pace(time.Second)
		s.Play(2).ShakeHands(1)
		s.Play(3).ShakeHands(1)
		s.Play(2).SayUnchoke(1)
		s.ExpectToldInTime(1, 3, 2, 3)
		s.Sleep(s.Options.Tell + 10*time.Second)
		s.ExpectKnows(4, 1, 0, 2)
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

// Options.Slots is 1, so a seed has two slots. A Have from a neighbour must not change whose turn it is.
func TestFurtherSeedWithTwoSlots3B(t *testing.T) {
	crowd := swarmtest.Crowd{Peers: 6, Chunks: 20, Seeds: peers(1), Played: machines(2, 6), Options: chordapi.UsualSwarm()}
	crowd.Options.Slots = 1
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		for _, p := range crowd.Played {
			s.Play(p).ShakeHands(1)
		}
		go func() {
			for chunk := range 16 {
				s.Sleep(3 * time.Second)
				s.Play(6).SayHave(1, chunk)
			}
		}()
		s.ExpectTurns(1, 6, crowd.Played...)
		s.ExpectSent(swarmtest.SeedsTakeTurns, "Torrent.Unchoke", 2, 28) // twice what 7 decisions about 2 slots need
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
		const what = "another Unchoke after peer 2's second Handshake"
		s.WaitFor(swarmtest.OptimisticUnchoke, what, s.Options.Choke/2, repeated)
	})
}

// Peer 4 announces chunks 2 and 3 three times, but they remain rarer than chunks 0 and 1. In the second run,
// chunks 4 and 5 become the rarest when two of their owners crash.
func TestFurtherRarityChanges3B(t *testing.T) {
	crowd := swarmtest.Crowd{
		Peers: 5, Chunks: 4, Seeds: peers(2), Played: peers(2, 3, 4, 5),
		Held: map[labrpc.NodeID][]int{3: {0, 1}, 5: {0, 1}},
	}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		for _, p := range crowd.Played {
			s.Play(p).ShakeHands(1)
		}
		for range 3 {
			s.Play(4).SayHave(1, 2, 3)
		}
		s.Play(2).SayUnchoke(1)
		s.WaitForFile(swarmtest.SwarmFinishes, time.Minute, 1)
		s.ExpectOrder(swarmtest.RarestFirst, 2, []int{2, 3}, []int{0, 1})
	})
	common := []int{0, 1, 2, 3}
	crowd = swarmtest.Crowd{
		Peers: 6, Chunks: 7, Seeds: peers(2), Played: peers(2, 3, 4, 5, 6),
		Held: map[labrpc.NodeID][]int{3: {4, 5}, 4: {4, 5}, 5: common, 6: {6}},
	}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		for _, p := range crowd.Played {
			s.Play(p).ShakeHands(1)
		}
		for _, p := range peers(3, 4) {
			s.Play(p).Pace(time.Hour)
			s.Play(p).SayUnchoke(1)
			s.Play(p).WaitUntilAsked(swarmtest.SwarmFinishes, 1, 5*time.Second)
		}
		s.Crash(3, 4)
		s.Play(6).SayUnchoke(1) // its chunk causes a Have, which peers 3 and 4 do not acknowledge
		s.Sleep(4 * s.Net().CallTimeout())
		s.Play(2).SayUnchoke(1)
		s.WaitForFile(swarmtest.GoneIsGone, time.Minute, 1)
		s.ExpectOrder(swarmtest.RarestFirst, 2, []int{4, 5}, common)
	})
}

// A Have and an Unchoke of peer 2 overtake its reply to the Handshake of peer 1. They must count,
// also after the reply has arrived with the older bitfield.
func TestFurtherHandshakeIsOvertaken3B(t *testing.T) {
	crowd := swarmtest.Crowd{Peers: 2, Chunks: 6, Late: peers(1), Played: peers(2)}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		neighbour := s.Play(2)
		neighbour.Pace(time.Second)
		neighbour.DelayHandshakeReply(1)
		neighbour.SayHave(1, 0, 1, 2, 3, 4, 5)
		neighbour.SayUnchoke(1)
		s.WaitForFile(swarmtest.SwarmFinishes, time.Minute, 1)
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

// Node 12 has the same identifier as node 4, so its Join must fail and leave the ring unchanged.
func TestFurtherSameIdentifier3C(t *testing.T) {
	ring := chordtest.RingSetup{Machines: 13, Members: on(0, 1, 4), Numbered: true, Bits: 3}
	runRing(t, ring, func(c *chordtest.Ring) {
		c.ExpectJoinRefused(chordtest.OneNodeAnIdentifier, 12, 0)
		c.ExpectRing()
	})
}

// A lookup starts at the closest preceding finger, and the node calls every node on the path itself.
func TestFurtherLookupPath3C(t *testing.T) {
	ring := chordtest.RingSetup{
		Machines: 13, Numbered: true, Bits: 4, Successors: 1,
		Members: on(0, 2, 4, 6, 9, 12), Played: on(2, 4, 6, 9, 12),
	}
	runRing(t, ring, func(c *chordtest.Ring) { c.ExpectRoute(0, number(7), 9, 4, 6) })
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

// Node 4 has crashed, and the ring hasn't healed yet. A lookup must find a way around it.
func TestFurtherBeforeTheRingHeals3D(t *testing.T) {
	ring := chordtest.RingSetup{Machines: 13, Members: on(0, 2, 4, 6, 9, 12), Numbered: true, Bits: 4}
	runRing(t, ring, func(c *chordtest.Ring) {
		c.Crash(4)
		c.ExpectOwner(chordtest.DeadAreSkipped, 0, number(5))
		c.ExpectOwner(chordtest.DeadAreSkipped, 0, number(3))
	})
}

// Node 6's predecessor has crashed. Node 6 must be able to leave before it has found a new one.
func TestFurtherLeaveWithoutPredecessor3D(t *testing.T) {
	ring := chordtest.RingSetup{Machines: 13, Members: on(0, 2, 4, 6, 9, 12), Numbered: true, Bits: 4, Stabilise: time.Second}
	runRing(t, ring, func(c *chordtest.Ring) {
		c.Put(6, c.KeysFor(5)[0], "kept")
		c.Crash(4)
		c.Node(6).CheckPredecessor()
		c.Leave(6)
		c.ExpectKept(chordtest.LeaverHandsOver)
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

// Node 6 leaves before node 8 has heard of it, and names node 4 as its predecessor. Node 8 must take
// its keys but keep node 5, which is closer, as its own predecessor.
func TestFurtherUnknownNodeLeaves3D(t *testing.T) {
	runRing(t, trio, func(c *chordtest.Ring) {
		c.ExpectAccepted(chordtest.NotifyMovesForward, c.Play(5).SayNotify(8, false), true)
		c.Sleep(100 * ms)
		item := chordapi.Item{Key: c.KeysFor(6)[0], Value: "kept"}
		c.ExpectTakesOver(c.Play(6).SayLeaving(8, 4, 8, item), 8, true)
		c.ExpectPredecessor(chordtest.NotifyMovesForward, 8, 5)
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

// Node 10 joins while node 8 waits for the neighbours of node 12. It must remain the successor. In the second
// run, node 8 is alone, and must find its successor through its predecessor.
func TestFurtherSuccessorChanges3D(t *testing.T) {
	runRing(t, trio, func(c *chordtest.Ring) {
		c.Net().SetLinks(labrpc.Link{Delay: labrpc.Fixed(10 * ms)})
		c.Net().SetLink(10, 8, labrpc.Link{Delay: labrpc.Fixed(ms)})
		c.Play(10).IsBetween(8, 12, 4)
		c.While(c.Node(8).Stabilise, func() {
			c.Sleep(ms)
			c.Play(10).SayNewSuccessor(8)
		})
		c.ExpectSuccessors(chordtest.StabiliseMovesNearer, 8, 10, 12, 4)
	})
	alone := chordtest.RingSetup{Machines: 16, Members: on(8), Numbered: true, Bits: 4, Successors: 3, Played: on(12)}
	runRing(t, alone, func(c *chordtest.Ring) {
		c.Play(12).IsBetween(8, 8)
		c.ExpectAccepted(chordtest.NotifyMovesForward, c.Play(12).SayNotify(8, false), true)
		c.Node(8).Stabilise()
		c.ExpectSuccessors(chordtest.StabiliseMovesNearer, 8, 12)
	})
}

// The rounds must end at Kill.
func TestFurtherKilledNode3D(t *testing.T) {
	runRing(t, moving(3), func(c *chordtest.Ring) {
		c.Kill(1)
		c.ExpectSilence(1)
	})
}

// Node 8 has forgotten its crashed predecessor when node 6 joins. Node 6 must have its keys when Join
// returns.
func TestFurtherJoinAfterACrash3D(t *testing.T) {
	ring := chordtest.RingSetup{Machines: 13, Members: on(1, 4, 8, 12), Numbered: true, Bits: 4, Stabilise: time.Second}
	runRing(t, ring, func(c *chordtest.Ring) {
		key := c.KeysFor(5)[0]
		c.Put(8, key, "moves")
		c.Crash(4)
		c.Node(8).CheckPredecessor()
		c.Join(6, 1)
		c.ExpectHeld(chordtest.EachKeyAtItsOwner, 6, key)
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

// Node 0 must store a value again with its original time.
func TestFurtherValueKeepsItsTime3K(t *testing.T) {
	tree := chordtest.Tree{Machines: 2, Bits: 32, IDs: []uint64{0, 4096}, Played: machines(1, 1), Refresh: 500 * ms}
	runTree(t, tree, func(g *chordtest.Grove) {
		g.Start(0)
		written := time.Unix(10, 0)
		g.Play(1).Keep(0, "song", "la", written)
		g.ExpectStoredAgain(1, "song", written)
	})
}

// A late reply names a node that has already failed to respond. The lookup must not count it again.
func TestFurtherCrashedNodeIsNamedAgain3K(t *testing.T) {
	runTree(t, chordtest.Tree{Machines: 6, K: 3, Played: machines(1, 5)}, func(g *chordtest.Grove) {
		g.Start(0)
		key := g.KeyFarFrom(0)
		way := g.Way(key)
		g.Play(way[4]).Names(way[3], way[1])
		g.Play(way[3]).Names(way[2])
		g.Play(way[2]).Names(way[1], way[0])
		for _, p := range way[2:4] {
			g.Play(p).Waits(30 * ms)
		}
		g.Play(way[4]).Hello(0)
		g.Net().Crash(way[1])
		g.Put(0, key, "la")
		g.ExpectStored(chordtest.DeadHoldUpNobody, way[0], way[2], way[3])
	})
}

// Nodes 1 and 2 fill a bucket, and node 1 crashes. Nodes 3 and 4 send a message at the same time, so
// both wait for its place. Only one of them gets it, and node 2 must stay.
func TestFurtherTwoWaitForOnePlace3K(t *testing.T) {
	tree := chordtest.Tree{Machines: 6, Bits: 8, K: 2, IDs: []uint64{0, 128, 129, 130, 131, 1}, Played: machines(1, 5)}
	runTree(t, tree, func(g *chordtest.Grove) {
		g.Start(0)
		g.Play(1).Hello(0)
		g.Play(2).Hello(0)
		g.Net().Crash(1)
		newcomers := on(3, 4)
		g.Together(2, func(i int) { g.Play(newcomers[i]).Hello(0) })
		g.Sleep(time.Second)
		g.ExpectOnePlace(5, 2, newcomers...)
	})
}
