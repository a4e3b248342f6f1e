// This file has the further tests: situations that the hidden tests also check. "lab test" runs
// them when the other tests have passed. They earn no points, and the grader ignores this file.
// Updates of the course replace it, so write your own tests in own_test.go. Names that begin with
// TestFurther or further are reserved for this file.

package chord_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/chordtest"
	"distlabs/lab3-chord/peertest"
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

// The options name node 3 as the index. A peer's second registration must replace its first, a query without words
// must match nothing, and Search must return false once the index is down.
func TestFurtherIndex3A(t *testing.T) {
	napster := searchtest.Napster{Index: 3, Peers: make([]chordapi.Share, 2), Played: nodes(1)}
	runNapster(t, napster, func(h *searchtest.Hub) {
		h.SayRegister(1, searchtest.Songs("Help.mp3"))
		latest := h.SayRegister(1, searchtest.Songs("Girl.mp3"))
		h.SearchFor(2, "mp3", latest...)
		h.Search(2, " ")
		h.Crash(3)
		h.SearchInVain(2, "girl")
	})
}

// Servent 1 is between two scripted servents. It must respect the TTL, pass hits to the neighbour that sent the first
// copy of the query, and ignore copies of its own query as well as unknown or late hits. It must acknowledge a query
// without waiting for a crashed neighbour.
func TestFurtherForwarding3A(t *testing.T) {
	network := searchtest.Gnutella{
		Graph:  searchtest.Line(3),
		TTL:    3,
		Played: nodes(0, 2),
		Songs:  songs{2: searchtest.Songs("Girl.mp3")},
	}
	runGnutella(t, network, func(o *searchtest.Overlay) {
		left, right := o.Play(0), o.Play(2)
		left.Asks(1, 71, 1, "girl")
		right.ExpectQueries(71)
		left.Asks(1, 72, 2, "girl")
		right.Asks(1, 72, 2, "girl")
		right.AnswersWhatItHas(1, 72, "girl")
		left.ExpectHits(72, 2)
		right.AnswersWhatItHas(1, 73, "girl") // there is no such query
		left.ExpectHits(73)

		o.While(func() { o.Search(1, "help") }, func() {
			o.WaitFor(searchtest.Horizon, "the arrival of servent 1's own query at servent 2",
				time.Second, func() bool { return right.LastQuery() != 72 })
			right.Asks(1, right.LastQuery(), 2, "help")
		})
		left.ExpectQueries(right.LastQuery(), network.TTL)
		right.AnswersWhatItHas(1, right.LastQuery(), "girl") // the search has ended

		o.Crash(2)
		query := &chordapi.QueryArgs{ID: 74, TTL: 2, From: 0, Query: "girl"}
		left.MustSend(searchtest.Horizon, 1, "Servent.Query", query, &chordapi.Ack{})
	})
}

// A supernode's reply to Publish must list its neighbours. Node 2 restarts while the first supernode in its list is
// down, so it must publish to the second. Its files must stay listed while it is up, and expire after it crashes.
func TestFurtherPublishing3A(t *testing.T) {
	kazaa := searchtest.Kazaa{Supernodes: searchtest.Line(2), Ordinary: []searchtest.Ordinary{
		{Knows: nodes(0, 1), Share: searchtest.Songs("Help.mp3")},
		{Knows: nodes(1)},
	}}
	runKazaa(t, kazaa, func(n *searchtest.Tiers) {
		var reply chordapi.PublishReply
		n.Script(3).MustSend(searchtest.BelongsToOne, 1, "Supernode.Publish", &chordapi.RegisterArgs{From: 3}, &reply)
		if !slices.Contains(reply.Supernodes, 0) {
			n.Failf(searchtest.BelongsToOne,
				"supernode 1's reply to Publish lists the supernodes %v, but not its neighbour, supernode 0", reply.Supernodes)
		}
		n.Crash(0, 2)
		n.Restart(2)
		n.WaitForExpiry()
		n.ExpectSupernode(2, 1)
		n.Search(3, "help")
		n.Crash(2)
		n.WaitForExpiry()
		n.Search(3, "help")
	})
}

// The only supernode is down for ten periods. Once it restarts, its node must publish there again, even without a search.
func TestFurtherSupernodeRestarts3A(t *testing.T) {
	kazaa := searchtest.Kazaa{Supernodes: make(searchtest.Graph, 1), Ordinary: []searchtest.Ordinary{{Knows: nodes(0)}}}
	runKazaa(t, kazaa, func(n *searchtest.Tiers) {
		n.Crash(0)
		n.Sleep(10 * n.Options.Period)
		n.Restart(0)
		n.ExpectOneSupernode()
	})
}

// An ordinary node must send its supernode only one message per search. If that supernode has crashed, the node must
// repeat the search at another supernode with a new ID.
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

		n.Crash(0)
		n.Search(2, "help")
		sentTo := make(map[chordapi.MessageID]int)
		for _, call := range n.Past.Sent("Supernode.Search") {
			var args chordapi.SearchArgs
			if call.Payload.Unmarshal(&args) != nil {
				continue
			}
			if first, used := sentTo[args.ID]; used && first != call.To {
				n.Failf(searchtest.AnswerIsComplete, "node 2 sent a Search with the ID %v to supernode %d and then to "+
					"supernode %d; the second Search needs a new ID, or supernodes that have seen the first will ignore it",
					args.ID, first, call.To)
			}
			sentTo[args.ID] = call.To
		}
	})
}

// A peer must announce itself when it starts and then every Period, even if it is a seed and the tracker is down. In
// the second run, it must use its Finder instead.
func TestFurtherAnnouncements3B(t *testing.T) {
	crowd := swarmtest.Crowd{Peers: 1, Chunks: 1, Seeds: peers(1)}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		sent := func() int { return len(s.Past.Sent("Tracker.Announce")) }
		s.WaitFor(swarmtest.PeersAnnounce, "peer 1's first announcement",
			s.Options.Period/2, func() bool { return sent() >= 1 })
		s.WaitFor(swarmtest.PeersAnnounce, "peer 1's second announcement",
			2*s.Options.Period, func() bool { return sent() >= 2 })
		s.CrashTracker()
		s.WaitFor(swarmtest.PeersAnnounce, "peer 1's second announcement after the tracker's crash",
			4*s.Options.Period, func() bool { return sent() >= 4 })
	})
	wall := swarmtest.NewWall()
	crowd.Finder = wall.At
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		s.WaitFor(swarmtest.PeersAnnounce, "peer 1's call to its Finder's Announce method",
			s.Options.Period/2, func() bool { return len(wall.Names()) > 0 })
		s.ExpectSent(swarmtest.PeersAnnounce, "Tracker.Announce", 0, 0)
	})
}

// The tracker knows four other peers, but View is 2. Peer 1 must send only two Handshakes, and still accept Handshakes
// from all four. Its requests and replies must list its chunks.
func TestFurtherHandshakes3B(t *testing.T) {
	crowd := swarmtest.Crowd{
		Peers: 5, Chunks: 1, Seeds: peers(1), Late: peers(1), Played: peers(2, 3, 4, 5), Options: chordapi.UsualSwarm(),
	}
	crowd.Options.View = 2
	crowd.Options.Forget = time.Hour
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		for _, p := range crowd.Played {
			s.Announce(p, s.Meta.InfoHash)
		}
		s.Join(1)
		s.Sleep(5 * s.Options.Period)
		s.ExpectSent(swarmtest.PeersAnnounce, "Torrent.Handshake", 2, 2)

		expectChunk := func(message string, to labrpc.NodeID, have []bool) {
			if !slices.Contains(have, true) {
				s.Failf(swarmtest.PeersAnnounce,
					"peer 1 has the file's only chunk, but the Have field of its %s to peer %d is %v", message, to, have)
			}
		}
		for _, p := range crowd.Played {
			for _, args := range peertest.Received[chordapi.HandshakeArgs](s.Play(p).Script, "Handshake") {
				expectChunk("Handshake", p, args.Have)
			}
			args := &chordapi.HandshakeArgs{From: p, Have: []bool{false}}
			var reply chordapi.HandshakeReply
			s.Play(p).MustSend(swarmtest.PeersAnnounce, 1, "Torrent.Handshake", args, &reply)
			expectChunk("Handshake reply", p, reply.Have)
		}
	})
}

// Peer 1 must request each chunk as soon as peer 2 offers it, but not while it is choked.
//
// In the second run, two neighbours offer the rarest chunk, and peer 1 must request it from only one of them. The other
// chunks are equally rare, so it must request them in random order.
func TestFurtherRequests3B(t *testing.T) {
	crowd := swarmtest.Crowd{Peers: 3, Chunks: 4, Held: map[labrpc.NodeID][]int{2: {0}}, Played: peers(2, 3)}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		expectDownload := func(chunk int, after string) {
			what := fmt.Sprintf("peer 1's download of chunk %d, after %s,", chunk, after)
			s.WaitFor(swarmtest.SwarmFinishes, what, 5*time.Second, func() bool { return s.Got(1) > chunk })
		}
		neighbour := s.Play(2)
		neighbour.ShakeHands(1)
		neighbour.SayUnchokeTwice(1)
		expectDownload(0, "peer 2's Unchoke overtook an empty reply")
		neighbour.SayHave(1, 1)
		expectDownload(1, "peer 2 listed it in a Have")
		neighbour.SayHave(3, 2) // peer 2 gets chunk 2 without telling peer 1
		neighbour.ShakeHands(1)
		neighbour.SayUnchoke(1)
		expectDownload(2, "peer 2 listed it in a second Handshake")
		neighbour.SayChoke(1)
		s.Sleep(time.Second)
		neighbour.SayHave(1, 3)
		s.Sleep(time.Second)
		neighbour.SayUnchoke(1)
		expectDownload(3, "peer 2 unchoked it again")
	})
	crowd = lacking(3, 40)
	crowd.Held[4] = crowd.Held[4][1:]
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		for _, p := range crowd.Played {
			s.Play(p).Pace(time.Second)
			s.Play(p).ShakeHands(1)
		}
		s.Play(2).SayUnchoke(1)
		s.Play(3).SayUnchoke(1)
		s.Play(2).WaitUntilAsked(swarmtest.SwarmFinishes, 13, time.Minute)
		var order []int // without the first request, which may be for the rarest chunk
		for _, args := range peertest.Received[chordapi.RequestArgs](s.Play(2).Script, "Request")[1:] {
			order = append(order, args.Chunk)
		}
		descending := func(a, b int) int { return b - a }
		if slices.IsSorted(order) || slices.IsSortedFunc(order, descending) {
			s.Failf(swarmtest.RarestFirst,
				"peer 1 requested equally rare chunks from peer 2 in the order %v; it must break ties at random", order)
		}
	})
}

// Peer 2 sends a corrupted chunk 1 and then offers it again. Peer 1 must discard it and get it from peer 3 instead. The
// last chunk is shorter than the others, but correct.
func TestFurtherCorruptedChunk3B(t *testing.T) {
	crowd := swarmtest.Crowd{Peers: 3, Chunks: 3, Rest: true, Seeds: peers(2, 3), Played: peers(2, 3)}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		s.Play(2).Corrupt(1)
		s.Play(2).ShakeHands(1)
		s.Play(2).SayUnchoke(1)
		s.Sleep(5 * time.Second)
		s.ExpectChunk(swarmtest.ChunksAreChecked, 1, 1, false)
		s.Play(2).SayHave(1, 1)
		s.Play(2).ShakeHands(1)
		s.Sleep(5 * time.Second)
		s.ExpectAsked(swarmtest.ChunksAreChecked, 2, 1, 1)
		s.Play(3).ShakeHands(1)
		s.Play(3).SayUnchoke(1)
		s.WaitForFile(swarmtest.SwarmFinishes, time.Minute, 1)
	})
}

// Peer 1 must tell its neighbours about each chunk, including those that arrive while it waits for peer 3's reply to
// its Handshake. Peer 4 crashes and doesn't acknowledge its Haves, so peer 1 must replace it with peer 5.
func TestFurtherHaves3B(t *testing.T) {
	crowd := swarmtest.Crowd{
		Peers: 5, Chunks: 6, Seeds: peers(2), Late: peers(1), Played: peers(2, 3, 4, 5), Options: chordapi.UsualSwarm(),
	}
	crowd.Options.View = 3
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		s.Play(3).DelayHandshakeReply(1)
		s.Play(4).ShakeHands(1)
		s.Crash(4)
		s.Play(2).Pace(time.Second)
		s.Play(2).ShakeHands(1)
		s.Play(2).SayUnchoke(1)
		s.ExpectToldInTime(1, crowd.Chunks, 2)
		s.ExpectKnows(3, 1, 0, crowd.Chunks-1)
		s.Announce(5, s.Meta.InfoHash)
		s.WaitFor(swarmtest.PeersAnnounce, "a Handshake from peer 1 to peer 5, to replace the crashed peer 4,",
			time.Minute, func() bool { return s.Play(5).Got("Handshake") > 0 })
	})
}

// A seed must unchoke its first neighbours, no matter who sent the Handshake, and resend the Unchoke after a second
// Handshake. Then five neighbours request a chunk, and the one without a slot must not get it.
func TestFurtherFirstSlots3B(t *testing.T) {
	crowd := swarmtest.Crowd{Peers: 6, Chunks: 2, Seeds: peers(1), Late: peers(1), Played: peers(2, 3, 4, 5, 6)}
	runSwarm(t, crowd, func(s *swarmtest.Swarm) {
		s.Announce(2, s.Meta.InfoHash)
		s.Join(1)
		s.Play(2).WaitUntilUnchoked(swarmtest.SeedsTakeTurns, 1, s.Options.Choke/2)
		s.Sleep(time.Second) // the Unchoke has been acknowledged
		before := s.Play(2).Got("Unchoke")
		s.Play(2).ShakeHands(1)
		s.WaitFor(swarmtest.SeedsTakeTurns, "another Unchoke after a second Handshake between peers 1 and 2",
			s.Options.Choke/2, func() bool { return s.Play(2).Got("Unchoke") > before })
		s.Play(3).ShakeHands(1)
		s.Play(3).WaitUntilUnchoked(swarmtest.SeedsTakeTurns, 1, s.Options.Choke/2)
		for _, p := range peers(4, 5, 6) {
			s.Play(p).ShakeHands(1)
		}
		for _, p := range crowd.Played {
			s.Play(p).AskAgain(1, 0, s.Options.Choke)
		}
		s.Sleep(s.Options.Choke / 2) // the swarm's checker watches the replies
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
