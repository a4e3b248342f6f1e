package chord_test

import (
	"testing"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/chordtest"
	"distlabs/labrpc"
)

// In a lookup, node 0 must call the nodes on the path itself, including nodes that it has not known before. The others
// must not pass the request on. The last path is long, because two hundred nodes have joined one behind the other.
func TestTheAskerGoesFromNodeToNode3C(t *testing.T) {
	circle := chordtest.RingSetup{
		Machines: 256, Numbered: true, Bits: 8, Successors: 1,
		Members: on(0, 10, 20, 30, 40, 50, 249),
		Played:  append(machines(50, 249), 10, 20, 30, 40, 44, 47),
	}
	runRing(t, circle, func(c *chordtest.Ring) {
		c.ExpectRoute(0, number(38), 40, 20, 30)
		c.Play(40).Names(number(48), 44, false)
		c.Play(44).Names(number(48), 47, false)
		c.Play(47).Names(number(48), 50, true)
		c.ExpectRoute(0, number(48), 50, 40, 44, 47)
		c.Play(40).Names(number(249), 50, false)
		for p := labrpc.NodeID(50); p < 249; p++ {
			c.Play(p).Names(number(249), p+1, p == 248)
		}
		c.ExpectRoute(0, number(249), 249, append(on(40), machines(50, 248)...)...)
	})
}

// A node accepts keys in (predecessor, self] and refuses all others. In the second run,
// node 8 joins. It must refuse its keys until it has received the first Take, and Join must
// wait for it.
func TestNodeRefusesWhatIsNotItsOwn3C(t *testing.T) {
	circle := chordtest.RingSetup{Machines: 16, Members: on(2, 6, 13), Numbered: true, Bits: 4, Played: on(6)}
	runRing(t, circle, func(c *chordtest.Ring) {
		c.ExpectRing()
		for id := range uint64(16) {
			key := c.KeysFor(id)[0]
			c.ExpectMine(c.Play(6), 2, key, id <= 2 || id > 13)
			c.ExpectMine(c.Play(6), 13, key, 6 < id && id <= 13)
		}
	})
	circle = chordtest.RingSetup{Machines: 16, Members: on(4, 12), Numbered: true, Bits: 4, Played: on(4, 12)}
	runRing(t, circle, func(c *chordtest.Ring) {
		c.Net().SetLinks(labrpc.Link{Delay: labrpc.Fixed(ms)})
		joined := make(chan struct{})
		go func() {
			defer close(joined)
			c.Join(8, 4)
		}()
		c.Play(12).WaitFor(chordtest.JoinSucceeds, "Notify")
		key := c.KeysFor(7)[0]
		c.ExpectMine(c.Play(4), 8, key, false)
		c.Sleep(10 * ms)
		select {
		case <-joined:
			c.Failf(chordtest.JoinSucceeds, "Join on node 8 returned nil, but the node had not received the first Take")
		default:
		}
		sendItems(c, 12, 8)
		<-joined
		c.ExpectMine(c.Play(4), 8, key, true)
	})
}

// A joining node receives exactly the keys in (predecessor, self]. The scripted node 9
// joins between nodes 4 and 12. In the second run it refuses the keys, so node 12 must keep
// them, and send them again when node 9 notifies it again.
func TestHandsOverWhatThePredecessorOwns3C(t *testing.T) {
	circle := chordtest.RingSetup{Machines: 16, Members: on(4, 12), Numbered: true, Bits: 4, Played: on(9)}
	runRing(t, circle, func(c *chordtest.Ring) {
		for id := range uint64(16) {
			c.Put(4, c.KeysFor(id)[0], "something")
		}
		c.ExpectAccepted(chordtest.JoinSucceeds, c.Play(9).SayNotify(12, true), true)
		c.Play(9).WaitFor(chordtest.EachKeyAtItsOwner, "Take")
		c.ExpectTaken(9, 5, 6, 7, 8, 9)
		c.ExpectMine(c.Play(9), 12, c.KeysFor(9)[0], false)
		c.ExpectMine(c.Play(9), 12, c.KeysFor(10)[0], true)
	})
	runRing(t, circle, func(c *chordtest.Ring) {
		key := c.KeysFor(7)[0]
		c.Put(4, key, "something")
		c.Play(9).OwnsNothingFor(time.Hour)
		c.Play(9).SayNotify(12, true)
		c.Play(9).WaitFor(chordtest.EachKeyAtItsOwner, "Take")
		c.Sleep(time.Second)
		c.ExpectHeld(chordtest.EachKeyAtItsOwner, 12, key)
		c.Play(9).SayNotify(12, false)
		c.WaitFor(chordtest.EachKeyAtItsOwner, "another Take from node 12 to node 9, which refused the first one,",
			time.Minute, func() bool { return c.Play(9).Got("Take") > 1 })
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
