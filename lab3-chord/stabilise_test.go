package chord_test

import (
	"testing"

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
