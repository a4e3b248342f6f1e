package chord_test

import (
	"fmt"
	"math"
	"testing"
	"time"

	"distlabs/lab3-chord/chordtest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// Two contacts fill a bucket. The one that has been silent longest receives a Ping when a new node sends a message.
// When it does not answer, the new node replaces it at the end of the bucket. In the second run, the two contacts
// closest to an identifier crash. Node 0 calls them in vain, and must then name others.
//
// In the third run, two new nodes wait for the place of the same crashed contact, or one new node with two messages.
// The place is taken once, and the contact that is up stays.
func TestDeadGiveWay3K(t *testing.T) {
	o := chordtest.Tree{
		Machines: 7, Bits: 8, K: 2, IDs: []uint64{0, 128, 129, 130, 131, 132, 1}, Played: machines(1, 6),
	}
	runTree(t, o, func(g *chordtest.Grove) {
		g.Start(0)
		for _, p := range []labrpc.NodeID{1, 2, 1} {
			g.Play(p).Hello(0)
		}
		g.ExpectNamed(chordtest.SendersAreKnown, 6, 128, 128, 129)
		g.Play(3).Hello(0)
		g.Sleep(100 * ms)
		g.ExpectGot(chordtest.OldContactsStay, 2, "Ping", 1)

		g.Net().Crash(1)
		g.Play(4).Hello(0)
		g.Sleep(200 * ms)
		g.ExpectNamed(chordtest.DeadGiveWay, 6, 131, 131, 129)
		g.Play(5).Hello(0)
		g.Sleep(200 * ms)
		g.ExpectGot(chordtest.OldContactsStay, 2, "Ping", 2)
		g.ExpectNamed(chordtest.OldContactsStay, 6, 132, 129, 131)
	})
	o = chordtest.Tree{Machines: 6, Bits: 8, K: 2, IDs: []uint64{0, 4, 5, 16, 32, 200}, Played: machines(1, 5)}
	runTree(t, o, func(g *chordtest.Grove) {
		g.Start(0)
		for _, p := range machines(1, 4) {
			g.Play(p).Hello(0)
		}
		g.ExpectNamed(chordtest.ClosestAreNamed, 5, 4, 4, 5)
		g.Crash(1, 2)
		g.Get(0, g.KeyNear(1))
		g.Get(0, g.KeyNear(2))
		g.ExpectNamed(chordtest.DeadGiveWay, 5, 4, 16, 32)
	})
	o.IDs = []uint64{0, 128, 129, 130, 131, 1}
	runTree(t, o, func(g *chordtest.Grove) {
		g.Start(0)
		g.Play(1).Hello(0)
		g.Play(2).Hello(0)
		g.Net().Crash(1)
		newcomers := simtest.Vary(t, on(3, 4), on(3, 3))
		g.Together(2, func(i int) { g.Play(newcomers[i]).Hello(0) })
		g.Sleep(time.Second)
		g.ExpectOnePlace(5, 2, newcomers...)
	})
}

// Four nodes send node 0 one message each, of the four kinds, and a fifth one answers
// it. Node 0 must know all of them. In the other runs, nodes 4 and 10 belong to the last two buckets, each of which has
// room for one contact.
func TestEveryMessageTellsWhoIsUp3K(t *testing.T) {
	runTree(t, chordtest.Tree{Machines: 8, K: 8, Played: machines(1, 7)}, func(g *chordtest.Grove) {
		g.Start(0)
		g.Play(1).Hello(0)
		g.Play(2).Ask(0, g.Contact(7).ID)
		g.Play(3).AskValue(0, "song")
		g.Play(4).Keep(0, "song", "la", time.Unix(1, 0))
		g.Play(1).Names(5)
		g.Put(0, "another song", "lala")
		for _, p := range machines(1, 5) {
			g.ExpectKnown(chordtest.SendersAreKnown, 6, 0, p)
		}
	})
	for _, bits := range []int{65, 129} {
		runTree(t, chordtest.Tree{Machines: 11, Bits: bits, K: 1, Played: machines(1, 10)}, func(g *chordtest.Grove) {
			g.Start(0)
			g.Play(4).Hello(0)
			g.Play(10).Hello(0)
			g.ExpectKnown(chordtest.SendersAreKnown, 1, 0, 4)
			g.ExpectKnown(chordtest.SendersAreKnown, 1, 0, 10)
		})
	}
}

// Node 0 has twelve contacts, which answer slowly. It must call the two closest to the
// key, and no others until one has answered. It must store the value on all of them. When one
// has crashed, it must store the next value itself. It may also call eleven at a time.
//
// In the second run, the second closest node to the key has crashed. The answer that names it last
// arrives after it has not responded. Node 0 must not count it again.
func TestAlphaAtATime3K(t *testing.T) {
	alpha := simtest.Vary(t, 2, 11)
	runTree(t, chordtest.Tree{Machines: 13, K: 12, Alpha: alpha, Played: machines(1, 12)}, func(g *chordtest.Grove) {
		g.Start(0)
		key := g.KeyFarFrom(0)
		way := g.Way(key)
		for _, p := range way {
			g.Play(p).Hello(0)
			g.Play(p).Waits(30 * ms)
		}
		g.While(func() { g.Put(0, key, "la") }, func() {
			g.Sleep(20 * ms)
			for i, p := range way {
				g.ExpectGot(chordtest.AlphaAtATime, p, "FindNode", min(1, max(0, alpha-i)))
			}
		})
		g.ExpectStored(chordtest.StoredAtTheK, way...)
		g.ExpectValue(chordtest.HolderAnswers, 0, key, "la")
		g.Crash(way[10])
		g.Put(0, key, "lala")
		g.ExpectAnswer(chordtest.StoredAtTheK, way[0], 0, key, "lala")
	})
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

// A node that stores a value replies with the latest one, and a node without it replies with contacts. If a value is
// stored twice, its later time counts. A Get ends when a node on the path has the value, or the node itself. While a
// Put of node 0 looks for the closest nodes, another node stores a newer value there, which must remain. In the
// second run, the three closest nodes have crashed, and the farthest one has the value. Get must call it, too.
func TestHolderAnswers3K(t *testing.T) {
	runTree(t, chordtest.Tree{Machines: 14, K: 3, Alpha: 1, Played: machines(1, 13)}, func(g *chordtest.Grove) {
		g.Start(0)
		key := g.KeyFarFrom(0)
		way := g.Way(key)
		g.Play(way[12]).Keep(0, "song", "second", time.Unix(20, 5))
		g.ExpectAnswer(chordtest.HolderAnswers, way[12], 0, "song", "second")
		g.Play(way[12]).Keep(0, "song", "first", time.Unix(20, 4))
		g.ExpectAnswer(chordtest.LatestCounts, way[12], 0, "song", "second")
		g.Play(way[12]).Keep(0, "song", "third", time.Unix(20, 6))
		g.ExpectAnswer(chordtest.LatestCounts, way[12], 0, "song", "third")
		g.ExpectValue(chordtest.HolderAnswers, 0, "song", "third")
		g.ExpectGot(chordtest.HolderAnswers, way[12], "FindValue", 0)

		// The node must remember the latest time, both when it replaces a value and when it rejects one.
		var latest int64
		for _, written := range []int64{21, 25, 23, 22, 24, 28, 26, 27, 29} {
			latest = max(latest, written)
			g.Play(way[12]).Keep(0, "song", fmt.Sprintf("written at %ds", written), time.Unix(written, 0))
			g.ExpectAnswer(chordtest.LatestCounts, way[12], 0, "song", fmt.Sprintf("written at %ds", latest))
		}
		// It must also remember the time of a value that it already has.
		g.Play(way[12]).Keep(0, "song", "written twice", time.Unix(31, 0))
		g.Play(way[12]).Keep(0, "song", "written twice", time.Unix(33, 0))
		g.Play(way[12]).Keep(0, "song", "written in between", time.Unix(32, 0))
		g.ExpectAnswer(chordtest.LatestCounts, way[12], 0, "song", "written twice")

		g.Play(way[6]).Has(key, "la")
		g.ExpectValue(chordtest.HolderAnswers, 0, key, "la")
		g.ExpectGot(chordtest.HolderAnswers, way[0], "FindValue", 0)
		g.ExpectNoAnswer(way[12], 0, "a key without a value") // node 0 now has contacts besides the asker

		for _, p := range way {
			g.Play(p).Waits(30 * ms)
		}
		near := g.KeyNear(0)
		g.While(func() { g.Put(0, near, "first") }, func() {
			g.Sleep(ms)
			g.Play(way[12]).Keep(0, near, "second", time.Now())
		})
		g.ExpectAnswer(chordtest.LatestCounts, way[12], 0, near, "second")
	})
	runTree(t, chordtest.Tree{Machines: 6, K: 3, Alpha: 1, Played: machines(1, 5)}, func(g *chordtest.Grove) {
		g.Start(0)
		key := g.KeyFarFrom(0)
		way := g.Way(key)
		g.Play(way[3]).Names(way[:3]...)
		g.Play(way[4]).Has(key, "la")
		g.Play(way[3]).Hello(0)
		g.Play(way[4]).Hello(0)
		g.Crash(way[:3]...)
		g.ExpectValue(chordtest.DeadHoldUpNobody, 0, key, "la")
	})
}

// expectJoinAndOwner has two runs. In the first, node 0 joins through node 2, which names its closest neighbour. Node 0
// must then look for all nodes that are farther away. In the second, it crashes while it looks for an owner.
func expectJoinAndOwner(t *testing.T) {
	three := chordtest.Tree{Machines: 3, Bits: 16, IDs: []uint64{0, 1, 40_000}, Played: machines(1, 2)}
	runTree(t, three, func(g *chordtest.Grove) {
		g.Play(2).Names(1)
		g.Join(0, 2)
		g.ExpectSpread(1)
	})
	runTree(t, three, func(g *chordtest.Grove) {
		g.Start(0)
		g.Play(1).Hello(0)
		g.Play(1).Waits(30 * ms)
		go g.Node(0).Owner("song")
		g.Sleep(10 * ms)
		g.Crash(0)
		g.Sleep(200 * ms)
	})
}

// expectValuesAreStoredAgain has several runs. In the first, there are two nodes: node 0 must refresh its buckets often
// enough, and store an old value with its original time.
//
// In the second run, node 0 stores a value again on the two closest nodes, but one of them crashes before it
// replies. So node 0 must keep the value. Later the other one crashes in the same way, but Put succeeds, because
// node 0 stores the value itself. In the third run both reply, but node 0 has received a newer value in the
// meantime, and must keep that. In the fourth run, the only node that should store a value crashes, so Put must
// return an error or store it elsewhere. The last run has one node.
func expectValuesAreStoredAgain(t *testing.T) {
	two := chordtest.Tree{Machines: 2, Bits: 32, IDs: []uint64{0, 4096}, Played: machines(1, 1), Refresh: 500 * ms}
	runTree(t, two, func(g *chordtest.Grove) {
		g.Start(0)
		written := time.Unix(10, 0)
		g.Play(1).Keep(0, "song", "la", written)
		g.ExpectRefreshed(1)
		g.ExpectStoredAgain(1, "song", written)
		before := g.Past.Requests.Latest()
		g.Sleep(20 * two.Refresh)
		// Buckets 12 to 31, at least four times
		lookups := g.Past.Requests.Calls(before).Of("Kademlia.FindNode")
		g.ExpectCount(chordtest.BucketsAreRefreshed, lookups, "Kademlia.FindNode", 80, math.MaxInt)
	})
	written := time.Unix(10, 0)
	three := chordtest.Tree{Machines: 3, K: 2, Played: machines(1, 2), Refresh: time.Second}
	runTree(t, three, func(g *chordtest.Grove) {
		g.Start(0)
		key := g.KeyFarFrom(0)
		g.Play(1).Keep(0, key, "la", written)
		g.Play(2).Hello(0)
		g.Net().CrashAt(2, labrpc.BeforeReply("Kademlia.Store", 1))
		g.ExpectStoredAgain(2, key, written)
		g.Sleep(200 * ms)
		g.ExpectAnswer(chordtest.StoredAgain, 1, 0, key, "la")
		g.Net().CrashAt(1, labrpc.BeforeReply("Kademlia.Store", 1))
		g.Put(0, key, "new")
	})
	runTree(t, three, func(g *chordtest.Grove) {
		g.Start(0)
		key := g.KeyFarFrom(0)
		g.Play(1).Keep(0, key, "old", written)
		g.Play(2).Hello(0)
		g.Play(1).Waits(30 * ms)
		g.Play(2).Waits(30 * ms)
		g.Play(2).WaitFor(chordtest.StoredAgain, "Store")
		g.Play(1).Keep(0, key, "new", written.Add(time.Second))
		g.Sleep(100 * ms)
		if g.Play(2).Got("Store") == 1 { // otherwise node 0 has stored the new value there, and may delete it
			g.ExpectAnswer(chordtest.LatestCounts, 1, 0, key, "new")
		}
	})
	runTree(t, chordtest.Tree{Machines: 2, K: 1, Played: machines(1, 1)}, func(g *chordtest.Grove) {
		g.Start(0)
		key := g.KeyFarFrom(0)
		g.Play(1).Hello(0)
		g.Net().CrashAt(1, labrpc.BeforeReply("Kademlia.Store", 1))
		if g.Node(0).Put(key, "la") == nil {
			if _, found := g.Get(0, key); !found {
				g.Failf(chordtest.StoredAtTheK, "Put(%q) on node 0 returned nil, but no node stores the value: node "+
					"1 crashed before it replied to the Store",
					key)
			}
		}
	})
	runTree(t, chordtest.Tree{Machines: 1}, func(g *chordtest.Grove) {
		g.Start(0)
		for _, text := range simtest.Texts() {
			g.Put(0, text, text)
		}
		g.Sleep(3 * time.Minute)
		g.ExpectAll(chordtest.FoundFromAnywhere)
	})
}
