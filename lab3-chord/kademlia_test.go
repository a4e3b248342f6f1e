package chord_test

import (
	"slices"
	"testing"
	"time"

	chord "distlabs/lab3-chord"
	"distlabs/lab3-chord/chordtest"
	"distlabs/labrpc"
)

func runTree(t *testing.T, o chordtest.Tree, body func(g *chordtest.Grove)) {
	t.Helper()
	chordtest.RunTree(t, chord.NewKademlia, o, body)
}

// machines returns the numbers from one node to another.
func machines(from, to labrpc.NodeID) (all []labrpc.NodeID) {
	for p := from; p <= to; p++ {
		all = append(all, p)
	}
	return all
}

// All 16 nodes find the values that any of them has stored, even after three of the four
// nodes that store a value have crashed.
func TestOneTable3K(t *testing.T) {
	runTree(t, chordtest.Tree{Machines: 16, RealTime: true}, func(g *chordtest.Grove) {
		oneTable(&g.Machines, 16)
		g.Crash(g.Closest(g.Keys()[0])[:3]...)
		g.ExpectAll(chordtest.StoredAtTheK)
	})
}

// oneTable checks what every distributed hash table must do.
func oneTable(m *chordtest.Machines, count int) {
	m.Grow(count)
	m.PutMany(6)
	m.ExpectAll(chordtest.FoundFromAnywhere)
	m.Put(m.AnyUp(), m.Keys()[0], "another value")
	m.Put(m.AnyUp(), "", "a value under no name")
	m.ExpectAll(chordtest.FoundFromAnywhere)
	m.ExpectNothing(chordtest.FoundFromAnywhere, m.AnyUp(), "another key")
}

// Node 0 has the identifier 0 and seven contacts. For 7 it names 6, 5 and 4, which are
// closer than 8 and 9. For 10 it names 8 and 9 from the same bucket, and the closest
// contact of another bucket.
func TestClosestAreNamed3K(t *testing.T) {
	o := chordtest.Tree{Machines: 9, Bits: 8, K: 3, IDs: []uint64{0, 2, 4, 5, 6, 8, 9, 3, 200}, Played: machines(1, 8)}
	runTree(t, o, func(g *chordtest.Grove) {
		g.Start(0)
		for _, p := range machines(1, 7) {
			g.Play(p).Hello(0)
		}
		g.ExpectNamed(chordtest.ClosestAreNamed, 8, 7, 6, 5, 4)
		g.ExpectNamed(chordtest.ClosestAreNamed, 8, 10, 8, 9, 2)
		g.ExpectNamed(chordtest.ClosestAreNamed, 8, 1, 3, 2, 5)
	})
}

// Two contacts fill a bucket, and a third node sends a message. The first contact, which
// has been silent longest, receives a Ping and answers.
func TestOldContactsStay3K(t *testing.T) {
	o := chordtest.Tree{Machines: 5, Bits: 8, K: 2, IDs: []uint64{0, 128, 129, 130, 1}, Played: machines(1, 4)}
	runTree(t, o, func(g *chordtest.Grove) {
		g.Start(0)
		g.Play(1).Hello(0)
		g.Play(2).Hello(0)
		g.ExpectNamed(chordtest.SendersAreKnown, 4, 128, 128, 129)
		g.Play(3).Hello(0)
		g.Sleep(100 * ms)
		g.ExpectGot(chordtest.OldContactsStay, 1, "Ping", 1)
		g.ExpectNamed(chordtest.OldContactsStay, 4, 130, 128, 129)
	})
}

// The only contact of node 0 is far from the key. Others lead it step by step to the
// three closest nodes, which receive the value with its time. For another key, node 0 is
// itself one of the three.
func TestValueIsStoredAtTheClosest3K(t *testing.T) {
	o := chordtest.Tree{Machines: 14, K: 3, Played: machines(1, 13)}
	runTree(t, o, func(g *chordtest.Grove) {
		g.Start(0)
		key := g.KeyFarFrom(0)
		way := g.Way(key)
		g.Play(way[12]).Hello(0)
		began := time.Now()
		g.Put(0, key, "la")
		g.ExpectStored(chordtest.StoredAtTheK, way[:3]...)
		g.ExpectWritten(way[0], began)
	})
	runTree(t, o, func(g *chordtest.Grove) {
		g.Start(0)
		key := g.KeyNear(0)
		way := g.Way(key)
		g.Play(way[12]).Hello(0)
		g.Put(0, key, "la")
		g.ExpectStored(chordtest.StoredAtTheK, way[:2]...)
		g.ExpectAnswer(chordtest.StoredAtTheK, way[5], 0, key, "la")
	})
}

// The second closest node to the key is down, and so is one on the path to it, although
// other nodes still name them. In the second run, a reply names a crashed node that is far
// from the key. Node 0 has never heard from that node, so it must not become a contact.
//
// In the other runs, node 1 fails to respond to a FindNode, a Ping or a Store, and then restarts.
// Node 0 must use it again, whether it hears from node 1 itself or node 2 merely names it.
func TestDeadHoldUpNobody3K(t *testing.T) {
	runTree(t, chordtest.Tree{Machines: 14, K: 3, Played: machines(1, 13)}, func(g *chordtest.Grove) {
		g.Start(0)
		key := g.KeyFarFrom(0)
		way := g.Way(key)
		g.Play(way[12]).Hello(0)
		g.ExpectKnown(chordtest.SendersAreKnown, way[11], 0, way[12])
		g.Net().Crash(way[1])
		g.Net().Crash(way[8])
		g.Put(0, key, "la")
		g.ExpectStored(chordtest.DeadHoldUpNobody, way[0], way[2], way[3])
	})
	o := chordtest.Tree{Machines: 5, Bits: 8, K: 2, IDs: []uint64{0, 1, 2, 200, 4}, Played: machines(1, 4)}
	runTree(t, o, func(g *chordtest.Grove) {
		g.Start(0)
		g.Play(1).Hello(0)
		g.Play(1).Names(2, 3)
		g.Net().Crash(3)
		g.Put(0, g.KeyNear(0), "la")
		g.Sleep(time.Second)
		if crashed := g.Contact(3); slices.Contains(g.Play(4).Ask(0, crashed.ID), crashed) {
			g.Failf(chordtest.SendersAreKnown, "node 0's reply to FindNode included node 3, which is down and never "+
				"sent it a message; node 1 only mentioned it in a reply, so it doesn't belong in a bucket")
		}
	})

	// Nodes 1 to 3 belong in the same bucket, which has room for two.
	o.IDs = []uint64{0, 128, 129, 130, 1}
	expectUsedAgain := func(crashAndRestart func(g *chordtest.Grove, key string)) {
		runTree(t, o, func(g *chordtest.Grove) {
			g.Start(0)
			g.Play(1).Hello(0)
			g.Play(2).Hello(0)
			g.Play(2).Names(1)
			key := g.KeyNear(1)
			crashAndRestart(g, key)
			before := g.Play(1).Got("Store")
			g.Put(0, key, "after the restart")
			g.Sleep(time.Second)
			if g.Play(1).Got("Store") == before {
				g.Failf(chordtest.DeadHoldUpNobody, "node 1 restarted at %v and is closest to the key %q, but a later "+
					"Put on node 0 didn't send it a Store, although node 0's contact, node 2, knows it; a node that "+
					"doesn't respond may be ignored only for the current lookup", g.Past.Restart(1), key)
			}
		})
	}
	restart := func(g *chordtest.Grove) {
		g.Sleep(time.Second) // all calls to node 1 have timed out
		g.Restart(1)
	}
	for _, sendsPing := range []bool{true, false} {
		expectUsedAgain(func(g *chordtest.Grove, key string) {
			g.Net().Crash(1)
			for range 5 {
				g.Put(0, key, "la")
			}
			restart(g)
			if sendsPing {
				g.Play(1).Hello(0)
				g.Sleep(100 * ms)
				g.ExpectKnown(chordtest.SendersAreKnown, 4, 0, 1)
			}
		})
	}
	expectUsedAgain(func(g *chordtest.Grove, key string) {
		g.Net().Crash(1)
		g.Play(3).Hello(0) // the bucket is full, so node 0 pings node 1
		restart(g)
	})
	expectUsedAgain(func(g *chordtest.Grove, key string) {
		g.Play(1).Waits(5 * ms)
		g.While(func() { g.Node(0).Put(key, "la") }, func() {
			g.Play(1).WaitFor(chordtest.StoredAtTheK, "Store")
			g.Net().Crash(1)
		})
		restart(g)
	})
}
