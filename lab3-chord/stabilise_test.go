package chord_test

import (
	"testing"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/chordtest"
	"distlabs/labrpc"
)

// trio is a ring of 16 identifiers. The test checks node 8. Nodes 4 and 12 are scripted,
// and so are the nodes that may join.
var trio = chordtest.RingSetup{
	Machines:   16,
	Members:    on(4, 8, 12),
	Numbered:   true,
	Bits:       4,
	Successors: 3,
	Played:     on(2, 4, 5, 6, 10, 12, 14),
}

// Several nodes join at the same place and the same time. After some rounds, the ring is
// in order.
func TestTwoJoinAtOnce3D(t *testing.T) {
	circle := chordtest.RingSetup{
		Machines:  16,
		Numbered:  true,
		Bits:      4,
		Members:   on(0, 4, 9),
		Stabilise: 200 * ms,
		RealTime:  true,
	}
	runRing(t, circle, func(c *chordtest.Ring) {
		c.PutMany(20)
		c.JoinAtOnce(4, 5, 6, 7)
		c.WaitForRing(chordtest.RingHeals)
		c.GetAll()
	})
}

// A node leaves. Its successor has its keys, and lookups do not call it any more.
func TestNodeLeaves3D(t *testing.T) {
	circle := chordtest.RingSetup{Machines: 8, Numbered: true, Bits: 3, Members: on(0, 1, 4, 6), Stabilise: 200 * ms}
	runRing(t, circle, func(c *chordtest.Ring) {
		c.PutMany(20)
		c.Leave(4)
		c.ExpectKept(chordtest.LeaverHandsOver)
		c.Crash(4)
		c.WaitForRing(chordtest.RingHeals)
		c.GetAll()
	})
}

// A node crashes. Its predecessor continues with the next node in its list.
func TestSuccessorDies3D(t *testing.T) {
	runRing(t, chordtest.RingSetup{Machines: 6, Stabilise: 200 * ms}, func(c *chordtest.Ring) {
		c.PutMany(30)
		c.Crash(2)
		c.WaitForRing(chordtest.RingHeals)
		c.PutMany(30)
		c.GetAll()
	})
}

// Nodes join, leave and crash one after another, while four nodes stay. There must be
// exactly one ring at all times.
func TestOneRingAllTheWhile3D(t *testing.T) {
	circle := chordtest.RingSetup{Machines: 10, Members: on(0, 1, 2, 3, 4, 5), Successors: 3, Stabilise: 200 * ms}
	runRing(t, circle, func(c *chordtest.Ring) {
		c.PutMany(20)
		c.Watch()
		c.Churn(12, 0, 1, 2, 3)
		c.WaitForRing(chordtest.RingHeals)
		c.GetAll()
	})
}

// moving returns a ring with five rounds per second.
func moving(size int, members ...labrpc.NodeID) chordtest.RingSetup {
	return chordtest.RingSetup{Machines: size, Members: members, Stabilise: 200 * ms}
}

// Nodes join and leave while others use the table. No value is missing at any time.
func TestNothingIsMissedMeanwhile3D(t *testing.T) {
	circle := moving(10, 0, 1, 2)
	circle.RealTime = true
	runRing(t, circle, func(c *chordtest.Ring) {
		c.PutMany(30)
		users := c.UseMeanwhile(0, 1)
		for p := labrpc.NodeID(3); p < 10; p++ {
			c.Join(p, 0)
			c.Sleep(100 * ms)
		}
		for _, p := range on(4, 2, 9, 6) {
			c.Leave(p)
			c.Crash(p)
			c.Sleep(100 * ms)
		}
		users.Stop()
		c.WaitForRing(chordtest.RingHeals)
		c.GetAll()
	})
}

// The predecessor of node 8 is node 4. Node 8 accepts only nodes that are between the
// present predecessor and itself.
func TestNotifyMovesForward3D(t *testing.T) {
	runRing(t, trio, func(c *chordtest.Ring) {
		expect := func(p labrpc.NodeID, accepted bool, predecessor labrpc.NodeID) {
			reply := c.Play(p).SayNotify(8, false)
			c.ExpectAccepted(chordtest.NotifyMovesForward, reply, accepted)
			c.ExpectPredecessor(chordtest.NotifyMovesForward, 8, predecessor)
		}
		expect(4, true, 4)
		expect(2, false, 4)
		expect(14, false, 4)
		expect(12, false, 4)
		expect(5, true, 5)
		expect(4, false, 5)
		expect(6, true, 6)
		expect(5, false, 6)
	})
}

// The successor of node 8 names node 10 as its predecessor. So node 10 is the new
// successor, and is notified. If the successor names 4, 2, 14 or 8, or a node that is
// down, nothing changes.
func TestStabiliseMovesNearer3D(t *testing.T) {
	runRing(t, trio, func(c *chordtest.Ring) {
		for _, p := range on(4, 2, 14, 12, 8) {
			c.Play(12).IsBetween(p, 14, 2, 4)
			c.Node(8).Stabilise()
			c.ExpectSuccessors(chordtest.StabiliseMovesNearer, 8, 12, 14, 2)
		}
		c.Play(12).IsBetween(10, 14, 2, 4)
		c.Play(10).IsBetween(4, 12, 14, 2)
		c.Node(8).Stabilise()
		c.ExpectSuccessors(chordtest.StabiliseMovesNearer, 8, 10, 12, 14)
		c.Play(10).WaitFor(chordtest.RingHeals, "Notify")
		c.Crash(9)
		c.Play(10).IsBetween(9, 12, 14, 2)
		c.Node(8).Stabilise()
		c.ExpectSuccessors(chordtest.StabiliseMovesNearer, 8, 10, 12, 14)
	})
}

// The predecessor of node 8 crashes. After that, node 8 accepts one that is farther
// away, but not before.
func TestDeadPredecessorIsForgotten3D(t *testing.T) {
	runRing(t, trio, func(c *chordtest.Ring) {
		c.Node(8).CheckPredecessor()
		c.ExpectAccepted(chordtest.NotifyMovesForward, c.Play(2).SayNotify(8, false), false)
		c.ExpectPredecessor(chordtest.NotifyMovesForward, 8, 4)
		c.Crash(4)
		c.Node(8).CheckPredecessor()
		c.ExpectAccepted(chordtest.DeadPredecessorIsForgotten, c.Play(2).SayNotify(8, false), true)
		c.ExpectPredecessor(chordtest.DeadPredecessorIsForgotten, 8, 2)
	})
}

// Node 0 must avoid certain nodes in its replies. It names the next best one. The owner
// is the first of its successors that is not to be avoided.
func TestStepsAvoidTheDead3D(t *testing.T) {
	circle := chordtest.RingSetup{
		Machines: 64, Members: on(0, 4, 9, 22, 31, 32, 40), Numbered: true, Bits: 6, Successors: 3, Played: on(22),
	}
	runRing(t, circle, func(c *chordtest.Ring) {
		asker := c.Play(22)
		expect := func(id uint64, node labrpc.NodeID, done bool, avoid ...labrpc.NodeID) {
			want := chordapi.NextReply{Done: done, Node: c.Contact(node)}
			c.ExpectAnswer(chordtest.DeadAreSkipped, asker.Ask(0, number(id), avoid...), want)
		}
		expect(39, 32, false)
		expect(39, 22, false, 32)
		expect(39, 9, false, 32, 22)
		expect(39, 4, false, 32, 22, 9)
		expect(3, 4, true)
		expect(3, 9, true, 4)
		expect(3, 22, true, 4, 9)
		expect(9, 9, true, 4)
		expect(10, 22, true, 4, 9)
		c.ExpectAnswer(chordtest.DeadAreSkipped, asker.Ask(0, number(3), 4, 9, 22), chordapi.NextReply{Lost: true})
	})
}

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
		c.ExpectOutside(chordtest.LeaverHandsOver, 4, 8, "Leave returned nil")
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
			c.ExpectTakes(12, 8, false)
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
		c.Play(12).SayTake(8, old)
		c.Put(8, key, "new")
		c.Play(12).SayTake(8, old)
		c.Get(8, key)
	})
	circle := chordtest.RingSetup{Machines: 16, Members: on(4, 12), Numbered: true, Bits: 4, Played: on(4, 6, 12)}
	runRing(t, circle, func(c *chordtest.Ring) {
		c.While(func() { c.Join(8, 4) }, func() {
			c.Play(12).WaitFor(chordtest.JoinSucceeds, "Notify")
			c.ExpectAccepted(chordtest.NotifyMovesForward, c.Play(6).SayNotify(8, true), false)
			c.Play(12).SayTake(8)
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
			c.Play(12).SayTake(8)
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
			c.Play(12).SayTake(8)
			accepted = c.Play(6).SayNotify(8, false).Accepted
		})
		if accepted {
			c.ExpectPredecessor(chordtest.NotifyMovesForward, 8, 6)
		}
	})
}

// A node that performs rounds is killed. It must not send any more messages.
func TestKilledNodesAreSilent3D(t *testing.T) {
	runRing(t, moving(4), func(c *chordtest.Ring) {
		c.ExpectTraffic(chordtest.RingHeals, 2)
		c.Kill(2)
		c.ExpectSilence(2)
	})
}
