// This file has some runs of TestItemsAreForTheNext3D that don't need Leave. The further tests use them too, so that a
// mistake shows up at the step where you made it.

package chord_test

import (
	"testing"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/chordtest"
)

// expectTakeKeepsValues sends node 8 the same Take three times, and stores a newer value before each repetition.
func expectTakeKeepsValues(t *testing.T) {
	runRing(t, trio, func(c *chordtest.Ring) {
		key := c.KeysFor(7)[0]
		old := chordapi.Item{Key: key, Value: "old"}
		if c.Play(12).SayTake(8, old) {
			c.ExpectHeld(chordtest.EachKeyAtItsOwner, 8, key)
		}
		for _, value := range []string{"new", ""} {
			c.Put(8, key, value)
			c.Play(12).SayTake(8, old)
			c.Get(8, key)
		}
	})
}

// expectRejoinedNodeIsFound makes one of node 1's lookups avoid node 8. Once node 8 has rejoined, later lookups must
// find it again.
func expectRejoinedNodeIsFound(t *testing.T, tolerate chordtest.Slips) {
	slow := chordtest.RingSetup{Machines: 13, Members: on(1, 4, 8, 12), Numbered: true, Bits: 4, Stabilise: time.Second}
	slow.Tolerate = tolerate
	runRing(t, slow, func(c *chordtest.Ring) {
		key := c.KeysFor(7)[0]
		c.Crash(8)
		c.ExpectOwner(chordtest.DeadAreSkipped, 1, number(7))
		c.WaitForRing(chordtest.RingHeals)
		c.Put(1, key, "moves")
		c.Restart(8)
		c.Join(8, 12)
		c.WaitForRing(chordtest.RingHeals)
		c.ExpectOwner(chordtest.OwnerIsTheSuccessor, 1, number(7))
		c.Get(1, key)
	})
}

// expectCrashedOwnersAreReplaced crashes a key's owner before a Put, and its next owner before a Get.
func expectCrashedOwnersAreReplaced(t *testing.T) {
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

// expectJoinAfterARejection lets node 8 join while its successor, node 12, rejects it. When node 12 finally accepts, it
// reports node 6 as its predecessor.
func expectJoinAfterARejection(t *testing.T) {
	circle := chordtest.RingSetup{Machines: 16, Members: on(4, 12), Numbered: true, Bits: 4, Played: on(4, 6, 12)}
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
}

// expectJoinAfterACrash lets node 6 join right after its predecessor has crashed. If forgotten is set, its successor has
// already noticed the crash. Either way, node 6 must get its key and start its rounds.
func expectJoinAfterACrash(t *testing.T, forgotten bool, tolerate chordtest.Slips) {
	slow := chordtest.RingSetup{Machines: 13, Members: on(1, 4, 8, 12), Numbered: true, Bits: 4, Stabilise: time.Second}
	slow.Tolerate = tolerate
	runRing(t, slow, func(c *chordtest.Ring) {
		key := c.KeysFor(5)[0]
		c.Put(8, key, "moves")
		c.Crash(4)
		if forgotten {
			c.Node(8).CheckPredecessor()
		}
		c.Join(6, 1)
		c.ExpectHeld(chordtest.EachKeyAtItsOwner, 6, key)
		c.ExpectTraffic(chordtest.RingHeals, 6)
		c.WaitForRing(chordtest.RingHeals)
		c.GetAll()
	})
}
