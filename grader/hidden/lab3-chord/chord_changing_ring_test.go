package chord_test

import (
	"slices"
	"testing"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/chordtest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

// Seven nodes join through the only node at the same time. After some rounds, the ring must have all of them in order.
func TestManyJoinAtOnce3D(t *testing.T) {
	runRing(t, moving(8, 0), func(c *chordtest.Ring) {
		c.PutMany(30)
		c.JoinAtOnce(0, c.Others()...)
		c.WaitForRing(chordtest.RingHeals)
		c.GetAll()
	})
}

// Three consecutive nodes leave at the same time. Their keys must reach a node that
// stays.
// In the second run, node 6 joins and leaves. It returns a key to node 8 before its reply to the Take arrives there.
func TestNeighboursLeaveAtOnce3D(t *testing.T) {
	circle := chordtest.RingSetup{
		Machines: 16, Numbered: true, Bits: 4, Members: on(0, 3, 4, 5, 9), Stabilise: 200 * ms,
	}
	runRing(t, circle, func(c *chordtest.Ring) {
		c.PutMany(40)
		c.LeaveAtOnce(3, 4, 5)
		c.ExpectKept(chordtest.LeaverHandsOver)
		c.Crash(3, 4, 5)
		c.WaitForRing(chordtest.RingHeals)
		c.GetAll()
	})
	runRing(t, trio, func(c *chordtest.Ring) {
		key := c.KeysFor(5)[0]
		c.Put(8, key, "returns")
		c.Net().SetLinks(labrpc.Link{Delay: labrpc.Fixed(ms)})
		c.Net().SetLink(6, 8, labrpc.Link{Delay: labrpc.Fixed(20 * ms)})
		taken := false
		c.While(func() { c.Play(6).SayNotify(8, true) }, func() {
			c.Play(6).WaitFor(chordtest.EachKeyAtItsOwner, "Take")
			c.Net().SetLink(6, 8, labrpc.Link{Delay: labrpc.Fixed(ms)})
			taken = c.Play(6).SayLeaving(8, 4, 8, chordapi.Item{Key: key, Value: "returns"})
		})
		c.Sleep(100 * ms)
		if taken {
			c.ExpectHeld(chordtest.LeaverHandsOver, 8, key)
		}
	})
}

// The nodes leave one after another, and each must give its keys to its successor. Some keys are unusual. The last one
// has all keys, and cannot leave: Leave must return an error. In the second run, node 8 leaves right after the crash of
// its predecessor, which it may have noticed, or of its successor.
func TestRingShrinks3D(t *testing.T) {
	runRing(t, moving(5), func(c *chordtest.Ring) {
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
		if c.Node(4).Leave() == nil {
			c.Failf(chordtest.LeaverHandsOver, "Leave on node 4 returned nil, although no other node is in the ring")
		}
		c.GetAll()
	})
	runRing(t, slowRounds, func(c *chordtest.Ring) {
		c.Put(8, c.KeysFor(7)[0], "kept")
		c.Crash(simtest.Vary[labrpc.NodeID](t, 4, 4, 12))
		if simtest.Vary(t, true, false, false) {
			c.Node(8).CheckPredecessor()
		}
		c.Leave(8)
		c.ExpectKept(chordtest.LeaverHandsOver)
		c.WaitForRing(chordtest.RingHeals)
		c.GetAll()
	})
}

// All nodes except one crash. It must then be a ring of its own, and own all keys, for minutes. In the second run,
// it looks up its fingers first, and finds no node. In the third run, all successors of a node crash, but not its
// fingers. In the last run, no node is left to reply to a lookup. Put must return an error, or store the value on
// the node itself.
func TestOneIsLeft3D(t *testing.T) {
	runRing(t, moving(3), func(c *chordtest.Ring) {
		c.Crash(0, 1)
		c.WaitForRing(chordtest.RingHeals)
		c.PutMany(20)
		c.Sleep(3 * time.Minute)
		c.GetAll()
	})
	runRing(t, chordtest.RingSetup{Machines: 3}, func(c *chordtest.Ring) {
		c.Crash(1, 2)
		for range 3 {
			c.FixFingers()
			c.Node(0).Stabilise()
			c.Node(0).CheckPredecessor()
		}
		c.FixFingers()
		c.ExpectRing()
	})
	runRing(t, chordtest.RingSetup{Machines: 8, Numbered: true, Bits: 3, Successors: 2}, func(c *chordtest.Ring) {
		c.Crash(2, 3)
		c.Node(1).Stabilise()
		c.ExpectSuccessors(chordtest.RingHeals, 1, 4, 5)
	})
	runRing(t, chordtest.RingSetup{Machines: 8, Numbered: true, Bits: 3, Successors: 2}, func(c *chordtest.Ring) {
		c.Crash(0, 2, 3, 4, 5, 6, 7)
		key := c.KeysFor(7)[0]
		if c.Node(1).Put(key, "kept") == nil && !slices.Contains(c.Node(1).State().Keys, key) {
			c.Failf(chordtest.EachKeyAtItsOwner,
				"Put on node 1 returned nil, although all other nodes had crashed and node 1 does not store the key %q",
				key)
		}
	})
}

// Three consecutive nodes crash at once, as many as a list of four survives. The ring must close again, and store new
// values.
func TestThreeNeighboursDie3D(t *testing.T) {
	circle := chordtest.RingSetup{Machines: 16, Numbered: true, Bits: 4, Stabilise: 200 * ms}
	runRing(t, circle, func(c *chordtest.Ring) {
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
	runRing(t, circle, func(c *chordtest.Ring) {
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
// lists are so long that one entry is always up, and remain so after a round. In the second run, node 30 has
// crashed, which is on the path to identifier 38 and was the owner of 25. The result must contain the calls
// without a reply. Node 40 has no predecessor then, but owns only some keys.
func TestLookupsGoAroundTheDead3D(t *testing.T) {
	runRing(t, chordtest.RingSetup{Machines: 36, Successors: 13}, func(c *chordtest.Ring) {
		c.Node(0).Stabilise()
		c.ExpectRing()
		for _, p := range c.Some(12) {
			c.Crash(p)
		}
		for range 60 {
			c.ExpectOwner(chordtest.DeadAreSkipped, c.AnyNode(), c.RandomID())
		}
	})
	circle := chordtest.RingSetup{Machines: 64, Members: on(0, 10, 20, 30, 40, 50), Numbered: true, Bits: 6}
	runRing(t, circle, func(c *chordtest.Ring) {
		c.Crash(30)
		expect := func(p labrpc.NodeID, id uint64) {
			if found, err := c.Node(p).Lookup(number(id)); err == nil && found.Timeouts == 0 {
				c.Failf(chordtest.DeadAreSkipped,
					"the lookup of identifier %d by node %d has Timeouts = 0, but node 30 did not respond",
					id, p)
			}
		}
		expect(0, 38)
		expect(10, 25)
		c.Node(40).CheckPredecessor()
		c.ExpectOwner(chordtest.DeadAreSkipped, 40, number(15))
	})
}

// Two nodes crash. The nodes that follow them own new keys, even before the ring has recovered. In the second run, node
// 12 refuses its keys for a second, like a node that waits for them. Node 8 must try again. In the third run, two
// owners of a key crash. Node 2 may have stored their numbers, and must look up the new owner.
func TestNextNodeIsInCharge3D(t *testing.T) {
	runRing(t, moving(12), func(c *chordtest.Ring) {
		c.PutMany(40)
		c.Crash(7)
		c.Crash(2)
		c.PutMany(40)
		c.GetAll()
		c.WaitForRing(chordtest.RingHeals)
		c.GetAll()
	})
	runRing(t, trio, func(c *chordtest.Ring) {
		c.Play(12).OwnsNothingFor(time.Second)
		c.Put(8, c.KeysFor(11)[0], "a value")
		c.Play(12).OwnsNothingFor(time.Second)
		c.Get(8, c.Keys()[0])
	})
	circle := chordtest.RingSetup{Machines: 8, Members: on(0, 2, 4, 6), Numbered: true, Bits: 3}
	runRing(t, circle, func(c *chordtest.Ring) {
		key := c.KeysFor(3)[0]
		c.Put(2, key, "a value")
		c.Crash(4)
		c.Node(6).CheckPredecessor()
		c.Put(2, key, "another value")
		c.Crash(6)
		c.Node(0).CheckPredecessor()
		c.Get(2, key)
	})
}

// A node crashes, restarts before any other node has noticed it, and joins again. The ring must recover, with the node
// in its place.
func TestNodeComesBackAtOnce3D(t *testing.T) {
	runRing(t, moving(6), func(c *chordtest.Ring) {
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

// A node crashes and restarts, but does not join again. It is in no ring, and must not
// become a neighbour of others. In the second run, node 9 cannot join through node 3, which is
// in no ring, but then it joins through another node. Node 3 cannot leave. In the third run, node 9 receives messages
// for its earlier incarnation. It accepts no items, because the sender would then delete them,
// and no successor.
func TestNodeComesBackAndStaysAway3D(t *testing.T) {
	runRing(t, moving(6), func(c *chordtest.Ring) {
		c.PutMany(20)
		c.Crash(3)
		c.Restart(3)
		c.WaitForRing(chordtest.RingHeals)
		c.PutMany(20)
		c.GetAll()
	})
	circle := chordtest.RingSetup{Machines: 16, Members: on(0, 4, 7), Numbered: true, Bits: 4, Stabilise: 200 * ms}
	runRing(t, circle, func(c *chordtest.Ring) {
		if c.Node(9).Join(3) == nil {
			c.Failf(chordtest.JoinSucceeds,
				"Join on node 9 returned nil, although node 3, through which it joined, isn't in a ring")
		}
		if c.Node(3).Leave() == nil {
			c.Failf(chordtest.LeaverHandsOver, "Leave on node 3 returned nil, although the node isn't in a ring")
		}
		c.Join(9, 7)
		c.WaitForRing(chordtest.RingHeals)
	})
	runRing(t, trio, func(c *chordtest.Ring) {
		c.Crash(9)
		c.Restart(9)
		c.ExpectTakes(12, 9, false)
		c.ExpectTakesOver(c.Play(4).SayLeaving(9, 2, 9, chordapi.Item{Key: c.KeysFor(3)[0], Value: "lost"}), 9, false)
		c.Play(10).SayNewSuccessor(9)
		c.ExpectSuccessors(chordtest.Neighbours, 9)
	})
}

// Nodes join while others crash. In the second run, node 12 crashes when node 8 waits for the keys. Join must not
// wait for ever. In the third run, node 4 crashes too, through which node 8 joins. Join returns an error, and node
// 8 is in no ring. In the fourth run, node 4 has lost its predecessor, and must still not accept node 20, which
// has the same identifier. Node 9 must not accept node 36 in place of node 4, either.
//
// In the last run, node 6 joins right after the crash of node 4, which node 8 may have noticed. Node 6 must have its
// keys when Join returns.
func TestJoinsAndCrashes3D(t *testing.T) {
	runRing(t, moving(12, 0, 1, 2, 3, 4, 5, 6, 7), func(c *chordtest.Ring) {
		c.PutMany(20)
		for i, p := range on(8, 9, 10, 11) {
			c.Crash(labrpc.NodeID(4 + i))
			c.Join(p, labrpc.NodeID(i))
		}
		c.WaitForRing(chordtest.RingHeals)
		c.PutMany(20)
		c.GetAll()
	})
	circle := chordtest.RingSetup{Machines: 16, Members: on(4, 12), Numbered: true, Bits: 4, Played: on(12)}
	runRing(t, circle, func(c *chordtest.Ring) {
		joined := make(chan struct{})
		go func() {
			defer close(joined)
			for c.Node(8).Join(4) != nil {
				c.Sleep(100 * ms)
			}
		}()
		c.Play(12).WaitFor(chordtest.JoinSucceeds, "Notify")
		c.Crash(12)
		c.Node(4).Stabilise()
		c.Node(4).CheckPredecessor()
		select {
		case <-joined:
		case <-time.After(time.Minute):
			c.Failf(chordtest.JoinSucceeds,
				"a minute after its successor, node 12, crashed, node 8 has not joined through node 4")
		}
	})
	circle.Played = on(0, 4, 10, 12)
	runRing(t, circle, func(c *chordtest.Ring) {
		c.Play(0).IsBetween(0, 0)
		joined := make(chan error)
		go func() { joined <- c.Node(8).Join(4) }()
		c.Play(12).WaitFor(chordtest.JoinSucceeds, "Notify")
		c.Crash(4, 12)
		if <-joined == nil {
			c.Failf(chordtest.JoinSucceeds, "Join on node 8 returned nil, although every node in the ring had crashed")
		}
		c.ExpectOutside(chordtest.JoinSucceeds, 10, 8, "Join returned an error")
		if c.Play(0).Got("Notify") > 0 {
			c.Failf(chordtest.JoinSucceeds, "after its successor had crashed, node 8 notified node 0, which isn't in "+
				"a ring and wasn't mentioned in any reply")
		}
	})
	circle = chordtest.RingSetup{Machines: 37, Members: on(0, 4, 9), Numbered: true, Bits: 4, Played: on(10, 36)}
	runRing(t, circle, func(c *chordtest.Ring) {
		c.Crash(0)
		c.Node(4).CheckPredecessor()
		c.ExpectJoinRefused(chordtest.OneNodeAnIdentifier, 20, 9)
		c.ExpectOutside(chordtest.OneNodeAnIdentifier, 10, 20, "Join returned an error")
		c.ExpectAccepted(chordtest.OneNodeAnIdentifier, c.Play(36).SayNotify(9, true), false)
	})
	runRing(t, slowRounds, func(c *chordtest.Ring) {
		key := c.KeysFor(5)[0]
		c.Put(8, key, "moves")
		c.Crash(4)
		if simtest.Vary(t, true, false) {
			c.Node(8).CheckPredecessor()
		}
		c.Join(6, 1)
		c.ExpectHeld(chordtest.EachKeyAtItsOwner, 6, key)
		c.WaitForRing(chordtest.RingHeals)
		c.GetAll()
	})
}

// slowRounds is a ring on which an operation can end before the next round repairs anything.
var slowRounds = chordtest.RingSetup{
	Machines: 13, Members: []labrpc.NodeID{1, 4, 8, 12}, Numbered: true, Bits: 4, Stabilise: time.Second,
}
