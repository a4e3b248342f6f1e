// This file has the runs in which a ring changes in the middle of an operation. Their rings have no rounds, and the
// test calls each operation only once, so any retry is up to the node.

package chord_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/chordtest"
	"distlabs/lab3-chord/peertest"
	"distlabs/labrpc"
)

// expectNewOwnerIsFound interrupts a Put or a Get on node 8. While its request is on the way to node 12, node 10 joins
// and takes over the key. Node 12 then rejects the request, or crashes before it arrives.
func expectNewOwnerIsFound(t *testing.T) {
	cases := []struct {
		crashes  bool
		handover time.Duration // how long node 10 rejects the key too
	}{
		{crashes: false, handover: 300 * ms},
		{crashes: true, handover: 300 * ms},
		{crashes: true, handover: 3 * time.Second}, // node 8 may give up, but only with an error
	}
	for _, tc := range cases {
		for _, operation := range []string{"Put", "Get"} {
			runRing(t, trio, func(c *chordtest.Ring) {
				key := c.KeysFor(9)[0]
				for _, p := range on(10, 12) {
					c.Play(p).Store(&chordapi.StoreArgs{Key: key, Value: "old"}, &chordapi.StoreReply{})
				}
				c.Play(4).OwnsNothingFor(time.Hour)
				use := interruptUse(c, operation, key, 10, func() {
					c.Play(10).IsBetween(8, 12, 4, 8)
					c.Play(10).OwnsNothingFor(tc.handover)
					c.Play(12).IsBetween(10, 4, 8, 10)
					c.Play(12).OwnsNothingFor(time.Hour)
					if tc.crashes {
						c.Crash(12)
					}
					c.Play(10).SayNewSuccessor(8)
					c.Sleep(tc.handover)
				})
				var stored chordapi.FetchReply
				c.Play(10).Fetch(&chordapi.FetchArgs{Key: key}, &stored)
				switch {
				case use.err != nil:
					use.expectErrorIsJustified()
				case operation == "Put" && stored.Value != "new":
					use.failf("returned nil, but the key's new owner, node 10, didn't store the value")
				case operation == "Get" && (!use.found || use.value != "old"):
					use.failf("returned (%q, %t, nil), but the key's new owner, node 10, has the value %q",
						use.value, use.found, "old")
				}
			})
		}
	}
}

// expectRepairIsAwaited crashes node 12 while a request from node 8's Put or Get is on the way there, and repairs the
// ring a moment later. Until then, the next node rejects the key. In the ring of two, even the lookup may fail.
func expectRepairIsAwaited(t *testing.T) {
	for _, members := range [][]labrpc.NodeID{on(4, 8, 12), on(8, 12)} {
		for _, operation := range []string{"Put", "Get"} {
			circle := chordtest.RingSetup{Machines: 13, Members: members, Numbered: true, Bits: 4}
			runRing(t, circle, func(c *chordtest.Ring) {
				key, newOwner := c.KeysFor(9)[0], members[0]
				use := interruptUse(c, operation, key, newOwner, func() {
					c.Crash(12)
					c.Sleep(200 * ms)
					for range 3 {
						c.Node(8).Stabilise()
						c.Node(newOwner).CheckPredecessor()
					}
				})
				if use.err != nil {
					use.expectErrorIsJustified()
				} else if operation == "Put" {
					c.ExpectHeld(chordtest.GetFindsWhatWasPut, newOwner, key)
				}
			})
		}
	}
}

// An interruptedUse is a finished call of Put or Get on node 8, during which the key got a new owner.
type interruptedUse struct {
	c        *chordtest.Ring
	call     string // such as `Get("x") on node 8`
	method   string // the request that the call sends to the owner
	newOwner labrpc.NodeID

	began, repaired, returned time.Duration

	value string
	found bool
	err   error
}

// interruptUse calls Put(key, "new") or Get(key) on node 8, and runs change while the first request to the owner is in
// flight. When change returns, newOwner must be ready to accept the key.
func interruptUse(c *chordtest.Ring, operation, key string, newOwner labrpc.NodeID, change func()) *interruptedUse {
	u := &interruptedUse{
		c:        c,
		call:     fmt.Sprintf("%s(%q) on node 8", operation, key),
		method:   "Chord.Fetch",
		newOwner: newOwner,
		began:    c.Now(),
	}
	if operation == "Put" {
		u.method = "Chord.Store"
	}
	interruptRequest(c, chordtest.GetFindsWhatWasPut, u.call, u.method, func() {
		if operation == "Put" {
			u.err = c.Node(8).Put(key, "new")
		} else {
			u.value, u.found, u.err = c.Node(8).Get(key)
		}
		u.returned = c.Now()
	}, func() {
		change()
		u.repaired = c.Now()
	})
	return u
}

// expectErrorIsJustified fails the test if the call gave up early, or had plenty of time to find the new owner.
func (u *interruptedUse) expectErrorIsJustified() {
	const limit = time.Second // well within the handout's "about two seconds"
	took := u.returned - u.began
	if took < limit {
		u.failf("returned an error after only %s: %v", peertest.Seconds(took), u.err)
	}
	if repair := u.repaired - u.began; repair < limit {
		u.failf("returned an error after %s, although node %d had become the key's owner within the first %s: %v",
			peertest.Seconds(took), u.newOwner, peertest.Seconds(repair), u.err)
	}
}

// failf fails the test, and shows where the call sent its last request.
func (u *interruptedUse) failf(format string, args ...any) {
	b := chordtest.Rules.Broken(chordtest.GetFindsWhatWasPut, "%s %s", u.call, fmt.Sprintf(format, args...))
	last := u.c.Past.Sent(u.method).Last()
	b.Show(last.Event, "Node %d sent its last %v%s.", last.From, peertest.Sent(last), u.c.Past.Unanswered(last))
	u.c.Fail(b.Because("If the lookup fails, or the owner rejects the key or doesn't respond, look up the owner " +
		"again and retry. Return an error if that hasn't worked after about two seconds."))
}

// expectUnansweredTakeKeepsKeys lets node 6 notify node 8 and crash before its key arrives. Node 8 has the only copy,
// and must serve it again once it has noticed the crash. When node 5 notifies it, the key must move there.
func expectUnansweredTakeKeepsKeys(t *testing.T) {
	runRing(t, trio, func(c *chordtest.Ring) {
		key := c.KeysFor(5)[0]
		c.Put(8, key, "kept")
		c.Net().SetLinks(labrpc.Link{Delay: labrpc.Fixed(10 * ms)})
		notify := &chordapi.NotifyArgs{Node: c.Contact(6), Joining: true}
		go c.Play(6).Send(8, "Chord.Notify", notify, &chordapi.NotifyReply{})
		c.Sleep(15 * ms)
		c.Crash(6)
		c.Sleep(3 * time.Second) // node 8 may resend the Take for a while
		c.Node(8).CheckPredecessor()
		c.Play(4).SayNotify(8, false)
		c.Get(8, key)

		// Node 8 may still be busy with the old Take, so node 5 keeps notifying it, as its rounds would.
		for range 20 {
			c.Play(5).SayNotify(8, false)
			c.Sleep(time.Second)
			if c.Play(5).Got("Take") > 0 {
				return
			}
		}
		c.Failf(chordtest.EachKeyAtItsOwner, "node 8 got no reply to its Take for node 6, and didn't send the key %q "+
			"to its next predecessor, node 5, although that node notified it 20 times", key)
	})
}

// expectOnlyTakenKeysAreDeleted lets node 6 notify node 8 while a Take to node 5 is under way. Node 5 accepts its Take,
// but node 6 rejects its key, so node 8 still has the only copy.
func expectOnlyTakenKeysAreDeleted(t *testing.T) {
	runRing(t, trio, func(c *chordtest.Ring) {
		keys := c.KeysFor(5, 6)
		c.Put(8, keys[0], "moves")
		c.Put(8, keys[1], "kept")
		c.Play(6).OwnsNothingFor(time.Hour)
		c.Net().SetLinks(labrpc.Link{Delay: labrpc.Fixed(10 * ms)})
		c.While(func() { c.Play(5).SayNotify(8, true) }, func() {
			c.Sleep(5 * ms)
			c.Play(6).SayNotify(8, true)
		})
		c.Sleep(time.Second)
		if !slices.Contains(c.Node(8).State().Keys, keys[1]) {
			c.Fail(chordtest.Rules.Broken(chordtest.EachKeyAtItsOwner,
				"node 8 deleted the key %q, although its new owner, node 6, hadn't accepted it", keys[1]).
				Because("Your predecessor can change while you wait for the reply to a Take. Delete a key only if it " +
					"was in a Take that has been accepted."))
		}
	})
}

// expectJoinWithSilentPredecessor crashes node 4 after node 6 has found its place between nodes 4 and 8. The successor
// accepts node 6 and sends its key, so the first call of Join must succeed.
func expectJoinWithSilentPredecessor(t *testing.T) {
	circle := chordtest.RingSetup{Machines: 13, Members: on(1, 4, 8, 12), Numbered: true, Bits: 4}
	runRing(t, circle, func(c *chordtest.Ring) {
		key := c.KeysFor(5)[0]
		c.Put(8, key, "moves")
		var err error
		interruptRequest(c, chordtest.JoinSucceeds, "Join on node 6", "Chord.Notify",
			func() { err = c.Node(6).Join(1) },
			func() { c.Crash(4) })
		if err != nil {
			c.Fail(chordtest.Rules.Broken(chordtest.JoinSucceeds,
				"Join on node 6 returned an error after its predecessor, node 4, crashed at %v: %v", c.Past.Crash(4), err).
				Because("Join must succeed even if the predecessor doesn't respond, because the successor has " +
					"already handed over the keys."))
		}
		c.ExpectHeld(chordtest.EachKeyAtItsOwner, 6, key)
	})
}

// expectJoinWithSilentSuccessor crashes node 8 while node 6's first request with this method is on the way there, and
// repairs the ring. Join may return nil only if a node has sent node 6 its keys. If it returns an error, node 6 must not
// be in the ring.
func expectJoinWithSilentSuccessor(t *testing.T, method string) {
	circle := chordtest.RingSetup{Machines: 13, Members: on(1, 4, 8, 12), Numbered: true, Bits: 4, Played: on(10)}
	runRing(t, circle, func(c *chordtest.Ring) {
		var err error
		interruptRequest(c, chordtest.JoinSucceeds, "Join on node 6", method, func() {
			err = c.Node(6).Join(1)
		}, func() {
			c.Crash(8)
			c.Node(12).CheckPredecessor()
			c.Node(4).Stabilise()
		})
		if err != nil {
			why := fmt.Sprintf("Join returned an error after node 8 crashed during %s: %v", method, err)
			c.ExpectOutside(chordtest.JoinSucceeds, 10, 6, why)
		} else if len(c.Past.Sent("Chord.Take").To(6)) == 0 {
			c.Fail(chordtest.Rules.Broken(chordtest.JoinSucceeds, "Join on node 6 returned nil, but its successor, "+
				"node 8, crashed at %v without receiving its Notify, and no other node sent it a Take", c.Past.Crash(8)).
				Because("If the successor crashes before its Take, start over or return an error."))
		}
	})
}

// expectUnansweredLeavingKeepsKeys crashes node 12 while node 8's Leaving is on the way there. Node 8 must either give
// its key to node 4, or keep it and return an error.
func expectUnansweredLeavingKeepsKeys(t *testing.T) {
	circle := chordtest.RingSetup{Machines: 13, Members: on(4, 8, 12), Numbered: true, Bits: 4}
	runRing(t, circle, func(c *chordtest.Ring) {
		key := c.KeysFor(7)[0]
		c.Put(8, key, "kept")
		var err error
		interruptRequest(c, chordtest.LeaverHandsOver, "Leave on node 8", "Chord.Leaving", func() {
			err = c.Node(8).Leave()
		}, func() {
			c.Crash(12)
			c.Node(4).CheckPredecessor()
		})
		if err != nil {
			c.ExpectHeld(chordtest.LeaverHandsOver, 8, key)
		} else if !slices.Contains(c.Node(4).State().Keys, key) {
			c.Fail(chordtest.Rules.Broken(chordtest.LeaverHandsOver, "Leave on node 8 returned nil, but its successor, "+
				"node 12, crashed at %v without receiving the key %q, and node 4 doesn't have it either",
				c.Past.Crash(12), key).
				Because("If the successor doesn't respond to Chord.Leaving, update your successor list and retry."))
		}
	})
}

// expectLastNodeKeepsKeys crashes the only other node while node 8's Leaving is on the way there.
func expectLastNodeKeepsKeys(t *testing.T) {
	circle := chordtest.RingSetup{Machines: 13, Members: on(8, 12), Numbered: true, Bits: 4}
	runRing(t, circle, func(c *chordtest.Ring) {
		key := c.KeysFor(7)[0]
		c.Put(8, key, "kept")
		var err error
		const name = "Leave on node 8, which was alone after node 12 crashed,"
		interruptRequest(c, chordtest.LeaverHandsOver, name, "Chord.Leaving",
			func() { err = c.Node(8).Leave() },
			func() { c.Crash(12) })
		if err == nil {
			c.Fail(chordtest.Rules.Broken(chordtest.LeaverHandsOver, "%s returned nil, so the key %q is lost", name, key).
				Because("Leave must return an error if you are alone, even if you find that out during a retry."))
		}
		c.ExpectHeld(chordtest.LeaverHandsOver, 8, key)
	})
}

// interruptRequest runs operation, and runs change between the sending and the arrival of the run's first request with
// this method. It returns when both have finished. Failures refer to the operation by name.
func interruptRequest(c *chordtest.Ring, rule, name, method string, operation, change func()) {
	c.Net().SetLinks(labrpc.Link{Delay: labrpc.Fixed(10 * ms)})
	c.While(func() { c.Within(rule, name, time.Minute, operation) }, func() {
		c.WaitFor(rule, fmt.Sprintf("a %s for %s", method, name), 20*time.Second, func() bool {
			return len(c.Past.Sent(method)) > 0
		})
		change()
	})
}
