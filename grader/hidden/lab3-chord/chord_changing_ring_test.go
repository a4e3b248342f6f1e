package chord_test

import (
	"testing"
	"time"

	"distlabs/lab3-chord/chordtest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// Seven nodes join through the only node at the same time. After some rounds, the ring must have all of them in order.
func TestManyJoinAtOnce3D(t *testing.T) {
	runRing(t, tolerantRing(moving(8, 0)), func(c *chordtest.Ring) {
		c.PutMany(30)
		c.JoinAtOnce(0, c.Others()...)
		c.WaitForRing(chordtest.RingHeals)
		c.GetAll()
	})
}

// Three consecutive nodes leave at the same time. Their keys must reach a node that stays.
func TestNeighboursLeaveAtOnce3D(t *testing.T) {
	circle := chordtest.RingSetup{
		Machines: 16, Numbered: true, Bits: 4, Members: on(0, 3, 4, 5, 9), Stabilise: 200 * ms,
	}
	runRing(t, tolerantRing(circle), func(c *chordtest.Ring) {
		c.PutMany(40)
		c.LeaveAtOnce(3, 4, 5)
		c.ExpectKept(chordtest.LeaverHandsOver)
		c.Crash(3, 4, 5)
		c.WaitForRing(chordtest.RingHeals)
		c.GetAll()
	})
}

// The nodes leave one after another, and each must give its keys to its successor. Some keys are unusual. The last
// node must have all keys.
func TestRingShrinks3D(t *testing.T) {
	runRing(t, tolerantRing(moving(5)), func(c *chordtest.Ring) {
		c.PutMany(20)
		for _, text := range simtest.Texts() {
			c.Put(c.AnyNode(), text, text)
		}
		for p := range labrpc.NodeID(4) {
			c.Leave(p)
			c.ExpectKept(chordtest.LeaverHandsOver)
			c.Crash(p)
		}
		c.WaitForRing(chordtest.RingHeals)
		c.GetAll()
	})
}

// All nodes except one crash. It must then be a ring of its own, and own all keys, for minutes.
func TestOneIsLeft3D(t *testing.T) {
	runRing(t, tolerantRing(moving(3)), func(c *chordtest.Ring) {
		c.Crash(0, 1)
		c.WaitForRing(chordtest.RingHeals)
		c.PutMany(20)
		c.Sleep(3 * time.Minute)
		c.GetAll()
	})
}

// Three consecutive nodes crash at once, as many as a list of four survives. The ring must close again, and store new
// values.
func TestThreeNeighboursDie3D(t *testing.T) {
	circle := chordtest.RingSetup{Machines: 16, Numbered: true, Bits: 4, Stabilise: 200 * ms}
	runRing(t, tolerantRing(circle), func(c *chordtest.Ring) {
		c.PutMany(20)
		c.Crash(5, 6, 7)
		c.WaitForRing(chordtest.RingHeals)
		c.PutMany(20)
		c.GetAll()
	})
}

// Consecutive nodes crash one after another, each when the tables are correct again. Successor lists of two must be
// enough, because the rounds must renew them.
func TestNeighboursDieInTurn3D(t *testing.T) {
	circle := chordtest.RingSetup{Machines: 10, Numbered: true, Bits: 4, Successors: 2, Stabilise: 200 * ms}
	runRing(t, tolerantRing(circle), func(c *chordtest.Ring) {
		for p := labrpc.NodeID(3); p < 8; p++ {
			c.PutMany(1)
			c.Crash(p)
			c.WaitForRing(chordtest.RingHeals)
		}
		c.PutMany(20)
		c.GetAll()
	})
}

// A third of the nodes crash, and there are no rounds. Each lookup must still find the first node that is up. The
// lists are so long that one entry is always up, and a round must not shorten them.
func TestLookupsGoAroundTheDead3D(t *testing.T) {
	runRing(t, tolerantRing(chordtest.RingSetup{Machines: 36, Successors: 13}), func(c *chordtest.Ring) {
		c.Node(0).Stabilise()
		c.ExpectRing()
		for _, p := range c.Some(12) {
			c.Crash(p)
		}
		for range 60 {
			c.ExpectOwner(chordtest.DeadAreSkipped, c.AnyNode(), c.RandomID())
		}
	})
}

// Two of twelve nodes crash. The nodes that follow them must accept new keys, even before the ring has recovered.
func TestNextNodeIsInCharge3D(t *testing.T) {
	runRing(t, tolerantRing(moving(12)), func(c *chordtest.Ring) {
		c.PutMany(40)
		c.Crash(7)
		c.Crash(2)
		c.PutMany(40)
		c.GetAll()
		c.WaitForRing(chordtest.RingHeals)
		c.GetAll()
	})
}

// A node crashes, restarts before any other node has noticed it, and joins again. The ring must recover, with the node
// in its place.
func TestNodeComesBackAtOnce3D(t *testing.T) {
	runRing(t, tolerantRing(moving(6)), func(c *chordtest.Ring) {
		for range 3 {
			c.PutMany(20)
			c.Crash(3)
			c.Restart(3)
			c.Join(3, 0)
			c.WaitForRing(chordtest.RingHeals)
			c.GetAll()
		}
	})
}

// A node crashes and restarts, but does not join again. It is in no ring, and must not become a neighbour of others.
func TestNodeComesBackAndStaysAway3D(t *testing.T) {
	runRing(t, tolerantRing(moving(6)), func(c *chordtest.Ring) {
		c.PutMany(20)
		c.Crash(3)
		c.Restart(3)
		c.WaitForRing(chordtest.RingHeals)
		c.PutMany(20)
		c.GetAll()
	})
}

// Four nodes crash one after another, and a new node joins right after each crash. The ring must recover and store
// new values.
func TestJoinsAndCrashes3D(t *testing.T) {
	runRing(t, tolerantRing(moving(12, 0, 1, 2, 3, 4, 5, 6, 7)), func(c *chordtest.Ring) {
		c.PutMany(20)
		for i, p := range on(8, 9, 10, 11) {
			c.Crash(labrpc.NodeID(4 + i))
			c.Join(p, labrpc.NodeID(i))
		}
		c.WaitForRing(chordtest.RingHeals)
		c.PutMany(20)
		c.GetAll()
	})
}
