package chord_test

import (
	"testing"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/chordtest"
	"distlabs/labrpc"
)

// The list of node 8 consists of its successor and the successor's list, as far as it
// fits and does not go past node 8. When the successor crashes, the next node replaces
// it, and the list of that node counts.
func TestListFollowsTheSuccessors3D(t *testing.T) {
	runRing(t, trio, func(c *chordtest.Ring) {
		c.Play(12).IsBetween(8, 2, 4)
		c.Node(8).Stabilise()
		c.ExpectSuccessors(chordtest.ListFollowsSuccessor, 8, 12, 2, 4)
		c.Play(12).IsBetween(8, 4, 8)
		c.Node(8).Stabilise()
		c.ExpectSuccessors(chordtest.ListFollowsSuccessor, 8, 12, 4)
		c.Play(12).IsBetween(8, 14, 2, 4)
		c.Node(8).Stabilise()
		c.ExpectSuccessors(chordtest.ListFollowsSuccessor, 8, 12, 14, 2)
		c.Crash(12)
		c.Play(14).IsBetween(12, 4, 5)
		c.Node(8).Stabilise()
		c.ExpectSuccessors(chordtest.ListFollowsSuccessor, 8, 14, 4, 5)
		c.Play(14).WaitFor(chordtest.RingHeals, "Notify")
	})
}

// Node 10 reports that it has joined between nodes 8 and 12, and becomes the successor.
// Node 14 reports the same, but is farther away. In the second run, the report of node 10
// arrives while node 8 waits for the neighbours of node 12, which does not know node 10 yet.
// In the third run, node 8 is alone and is notified by node 12, which sends nothing else.
// After one round, node 12 is its successor. In the fourth run, node 12 crashes first, and node 4
// notifies node 8 during the round. Node 4 must remain its predecessor. In the last run, the predecessor of node 8 has
// crashed, and node 6 notifies node 8 while it waits for the reply to its Ping. Node 6 must remain its predecessor.
func TestNewSuccessorMustBeNearer3D(t *testing.T) {
	runRing(t, trio, func(c *chordtest.Ring) {
		c.Play(14).SayNewSuccessor(8)
		c.ExpectSuccessors(chordtest.StabiliseMovesNearer, 8, 12, 4)
		c.Play(10).SayNewSuccessor(8)
		c.ExpectSuccessors(chordtest.PredecessorIsTold, 8, 10, 12, 4)
	})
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
	one := chordtest.RingSetup{Machines: 16, Members: on(8), Numbered: true, Bits: 4, Successors: 3, Played: on(12)}
	runRing(t, one, func(c *chordtest.Ring) {
		c.Play(12).IsBetween(8, 8)
		c.ExpectAccepted(chordtest.NotifyMovesForward, c.Play(12).SayNotify(8, false), true)
		c.Node(8).Stabilise()
		c.ExpectSuccessors(chordtest.StabiliseMovesNearer, 8, 12)
	})
	one.Played = on(4, 12)
	runRing(t, one, func(c *chordtest.Ring) {
		c.Net().SetLinks(labrpc.Link{Delay: labrpc.Fixed(ms)})
		c.ExpectAccepted(chordtest.NotifyMovesForward, c.Play(12).SayNotify(8, false), true)
		c.Crash(12)
		c.While(c.Node(8).Stabilise, func() {
			c.Sleep(ms)
			c.ExpectAccepted(chordtest.NotifyMovesForward, c.Play(4).SayNotify(8, false), true)
		})
		c.ExpectPredecessor(chordtest.NotifyMovesForward, 8, 4)
	})
	runRing(t, trio, func(c *chordtest.Ring) {
		c.Crash(4)
		c.While(c.Node(8).CheckPredecessor, func() {
			c.Sleep(2 * ms)
			c.ExpectAccepted(chordtest.NotifyMovesForward, c.Play(6).SayNotify(8, false), true)
		})
		c.ExpectPredecessor(chordtest.NotifyMovesForward, 8, 6)
	})
}

// Node 4 leaves and gives its items to node 8. Then node 12 leaves, which was the
// successor of node 8.
//
// In the second run, node 8 leaves during a round. Node 12 receives its items, and node 4 receives none. In the third
// run, node 12 has crashed, so node 4 receives them. In the fourth run, node 12 is leaving too. Meanwhile, node 8
// accepts no predecessor and no keys, not even those of its neighbours, and passes on none. In the fifth run, its
// predecessor has crashed, and all others refuse its items for a minute. If Leave returns an error before, node 8 must
// own its keys again, and continue its rounds.
//
// In the last two runs, there are no rounds. Node 8 leaves with hundreds of keys, and both its neighbours learn of each
// other. When node 4 crashes, the list of node 0 still contains node 8, which is up but owns nothing.
func TestNodeIsLeft3D(t *testing.T) {
	runRing(t, trio, func(c *chordtest.Ring) {
		key := c.KeysFor(3)[0]
		c.ExpectTakesOver(c.Play(4).SayLeaving(8, 2, 8, chordapi.Item{Key: key, Value: "kept"}), 8, true)
		c.ExpectPredecessor(chordtest.LeaverHandsOver, 8, 2)
		c.ExpectMine(c.Play(2), 8, c.KeysFor(4)[0], true)
		c.ExpectHeld(chordtest.LeaverHandsOver, 8, key)
		c.Play(12).IsBetween(8, 14)
		c.Node(8).Stabilise()
		c.Play(12).SayLeaving(8, 8, 14)
		c.ExpectSuccessors(chordtest.LeaverHandsOver, 8, 14)
	})
	runRing(t, trio, func(c *chordtest.Ring) {
		c.Put(8, c.KeysFor(7)[0], "kept")
		c.Net().SetLinks(labrpc.Link{Delay: labrpc.Fixed(10 * ms)})
		c.While(func() { c.Leave(8) }, func() {
			c.Play(4).WaitFor(chordtest.LeaverHandsOver, "Leaving")
			c.Node(8).Stabilise()
		})
		c.ExpectTaken(12, 7)
		c.ExpectTaken(4)
		expectOutside(c, chordtest.LeaverHandsOver, 4, 8, "Leave returned nil")
	})
	runRing(t, trio, func(c *chordtest.Ring) {
		c.Put(8, c.KeysFor(7)[0], "kept")
		c.Crash(12)
		c.Leave(8)
		c.ExpectTaken(4, 7)
	})
	runRing(t, trio, func(c *chordtest.Ring) {
		c.Play(12).OwnsNothingFor(200 * ms)
		c.While(func() {
			for c.Node(8).Leave() != nil {
				c.Sleep(100 * ms)
			}
		}, func() {
			c.Play(12).WaitFor(chordtest.LeaverHandsOver, "Leaving")
			c.ExpectAccepted(chordtest.LeaverHandsOver, c.Play(6).SayNotify(8, false), false)
			c.ExpectMine(c.Play(6), 8, c.KeysFor(7)[0], false)
			expectTaken(c, 12, 8, false)
			item := chordapi.Item{Key: c.KeysFor(3)[0], Value: "lost"}
			c.ExpectTakesOver(c.Play(4).SayLeaving(8, 2, 8, item), 8, false)
		})
		c.ExpectTaken(12)
	})
	withRounds := trio
	withRounds.Stabilise = time.Second
	runRing(t, withRounds, func(c *chordtest.Ring) {
		c.Crash(4)
		c.Node(8).CheckPredecessor()
		for _, p := range trio.Played {
			c.Play(p).OwnsNothingFor(time.Minute)
		}
		if c.Node(8).Leave() != nil {
			c.ExpectMine(c.Play(2), 8, c.KeysFor(7)[0], true)
			c.ExpectTraffic(chordtest.RingHeals, 8)
		}
	})
	circle := chordtest.RingSetup{Machines: 16, Members: on(8, 12, 14), Numbered: true, Bits: 4}
	runRing(t, circle, func(c *chordtest.Ring) {
		c.PutMany(500)
		c.Leave(8)
		c.Sleep(100 * ms)
		c.ExpectPredecessor(chordtest.LeaverHandsOver, 12, 14)
		c.ExpectSuccessors(chordtest.LeaverHandsOver, 14, 12)
		c.GetAll()
	})
	circle.Members = on(0, 4, 8, 12)
	runRing(t, circle, func(c *chordtest.Ring) {
		c.Leave(8)
		c.Sleep(100 * ms)
		c.ExpectSuccessors(chordtest.LeaverHandsOver, 4, 12, 0)
		c.Crash(4)
		c.ExpectOwner(chordtest.DeadAreSkipped, 0, number(7))
	})
}

// sendItems sends a Take from a scripted node, and returns whether the receiver has taken the
// items.
func sendItems(c *chordtest.Ring, from, to labrpc.NodeID, items ...chordapi.Item) (taken bool) {
	var reply chordapi.TakeReply
	c.Play(from).Send(to, "Chord.Take", &chordapi.TakeArgs{From: c.Contact(from), Items: items}, &reply)
	return reply.Taken
}

// expectTaken sends an item from a scripted node to another node, and fails the test unless the
// reply has this result.
func expectTaken(c *chordtest.Ring, from, to labrpc.NodeID, want bool) {
	item := chordapi.Item{Key: c.KeysFor(uint64(to))[0], Value: "a value"}
	if taken := sendItems(c, from, to, item); taken != want {
		c.Failf(chordtest.EachKeyAtItsOwner,
			"node %d sent an item to node %d in a Take, and the reply has Taken = %t, not %t",
			from, to, taken, want)
	}
}

// Node 5 notifies node 8, which must no longer reply to requests for its keys, although node 5 does not take them
// yet. Then node 4 leaves, but does not know node 5, which is between 4 and 8. Node 8 must not accept the items,
// because they belong to node 5. Then node 6 leaves, which node 8 does not know yet. Node 8 must accept its items,
// also if it has no predecessor. It then owns all keys. In the second run, node 12 sends node 8 the same item
// twice, because node 8 has notified it twice. A new value that has been stored between these two messages must
// remain. In the third run, node 8 joins. Before it has received its keys, it cannot give node 6 those that node 6
// should own, so it must not accept it.
//
// In the fourth run, node 12 refuses node 8 at first, which joins. Meanwhile node 6 joins. When node
// 12 accepts node 8, it names node 6, which is then the predecessor of node 8. In the last run, the
// Take overtakes the reply to the Notify, which names node 4. Node 6 has notified node 8 in between.
func TestItemsAreForTheNext3D(t *testing.T) {
	runRing(t, trio, func(c *chordtest.Ring) {
		c.Put(8, c.KeysFor(5)[0], "moves")
		c.Play(5).OwnsNothingFor(100 * ms)
		c.ExpectAccepted(chordtest.NotifyMovesForward, c.Play(5).SayNotify(8, false), true)
		c.ExpectMine(c.Play(12), 8, c.KeysFor(5)[0], false)
		c.Sleep(100 * ms)
		key := c.KeysFor(3)[0]
		c.ExpectTakesOver(c.Play(4).SayLeaving(8, 2, 8, chordapi.Item{Key: key, Value: "kept"}), 8, false)
		c.ExpectPredecessor(chordtest.NotifyMovesForward, 8, 5)
		leaves := func() {
			item := chordapi.Item{Key: c.KeysFor(6)[0], Value: "kept"}
			c.ExpectTakesOver(c.Play(6).SayLeaving(8, 4, 8, item), 8, true)
		}
		leaves()
		c.ExpectPredecessor(chordtest.NotifyMovesForward, 8, 5)
		c.Crash(5)
		c.Node(8).CheckPredecessor()
		c.ExpectMine(c.Play(12), 8, key, true)
		leaves()
	})
	runRing(t, trio, func(c *chordtest.Ring) {
		key := c.KeysFor(7)[0]
		old := chordapi.Item{Key: key, Value: "old"}
		sendItems(c, 12, 8, old)
		c.Put(8, key, "new")
		sendItems(c, 12, 8, old)
		c.Get(8, key)
	})
	circle := chordtest.RingSetup{Machines: 16, Members: on(4, 12), Numbered: true, Bits: 4, Played: on(4, 6, 12)}
	runRing(t, circle, func(c *chordtest.Ring) {
		c.While(func() { c.Join(8, 4) }, func() {
			c.Play(12).WaitFor(chordtest.JoinSucceeds, "Notify")
			c.ExpectAccepted(chordtest.NotifyMovesForward, c.Play(6).SayNotify(8, true), false)
			sendItems(c, 12, 8)
		})
		c.ExpectAccepted(chordtest.NotifyMovesForward, c.Play(6).SayNotify(8, true), true)
	})
	runRing(t, circle, func(c *chordtest.Ring) {
		c.Play(12).OwnsNothingFor(300 * ms)
		c.While(func() {
			for c.Node(8).Join(4) != nil {
				c.Sleep(100 * ms)
			}
		}, func() {
			c.Play(12).WaitFor(chordtest.JoinSucceeds, "Notify")
			c.Play(12).IsBetween(6, 4)
			c.Sleep(300 * ms)
			refused := c.Play(12).Got("Notify")
			c.WaitFor(chordtest.JoinSucceeds, "another Notify from node 8 to node 12, which refused it for 0.3s,",
				time.Minute, func() bool { return c.Play(12).Got("Notify") > refused })
			sendItems(c, 12, 8)
		})
		c.ExpectPredecessor(chordtest.Neighbours, 8, 6)
	})
	runRing(t, circle, func(c *chordtest.Ring) {
		c.Net().SetLinks(labrpc.Link{Delay: labrpc.Fixed(ms)})
		c.Net().SetLink(12, 8, labrpc.Link{Delay: labrpc.Fixed(20 * ms)})
		accepted := false
		c.While(func() { c.Join(8, 4) }, func() {
			c.Play(12).WaitFor(chordtest.JoinSucceeds, "Notify")
			c.Net().SetLink(12, 8, labrpc.Link{Delay: labrpc.Fixed(ms)})
			sendItems(c, 12, 8)
			accepted = c.Play(6).SayNotify(8, false).Accepted
		})
		if accepted {
			c.ExpectPredecessor(chordtest.NotifyMovesForward, 8, 6)
		}
	})
}
