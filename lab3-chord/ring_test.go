package chord_test

import (
	"fmt"
	"math"
	"slices"
	"testing"
	"time"

	chord "distlabs/lab3-chord"
	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/chordtest"
	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

func runRing(t *testing.T, o chordtest.RingSetup, body func(c *chordtest.Ring)) {
	t.Helper()
	chordtest.RunRing(t, chord.NewChord, o, body)
}

// on returns the nodes with these numbers.
func on(numbers ...labrpc.NodeID) []labrpc.NodeID { return numbers }

// number returns an identifier on a small ring.
func number(n uint64) chordapi.ID { return chordapi.ID{Lo: n} }

// slides is the ring of the handout: identifiers of three bits, and the nodes 0, 1 and 4.
var slides = chordtest.RingSetup{Machines: 8, Members: on(0, 1, 4), Numbered: true, Bits: 3}

// noNodes is for tests of functions that need no ring.
var noNodes = chordtest.RingSetup{}

// With three bits, the identifier of FOO is 2.
func TestFOOIsTwo3C(t *testing.T) {
	runRing(t, noNodes, func(c *chordtest.Ring) {
		c.ExpectHash(chord.Hash, "FOO", 3)
		for bits := 1; bits <= 160; bits++ {
			c.ExpectHash(chord.Hash, "FOO", bits)
			c.ExpectHash(chord.Hash, chordapi.Address(7), bits)
		}
	})
}

// The interval (5, 1] contains 6, 7, 0 and 1.
func TestIntervalsWrap3C(t *testing.T) {
	runRing(t, noNodes, func(c *chordtest.Ring) {
		c.ExpectInterval("UpTo", chord.UpTo, true)
		c.ExpectInterval("Between", chord.Between, false)
	})
}

// The finger tables are those of the handout, before node 6 joins. State must return copies of a node's tables.
func TestFingersOfTheSlides3C(t *testing.T) {
	runRing(t, slides, func(c *chordtest.Ring) {
		c.ExpectFingers(0, 1, 4, 4)
		c.ExpectFingers(1, 4, 4, 0)
		c.ExpectFingers(4, 0, 0, 0)
		c.ExpectRing()
		state := c.Node(0).State()
		clear(state.Successors)
		clear(state.Fingers)
		if got := c.Node(0).State(); !slices.Equal(got.Successors, []chordapi.Contact{c.Contact(1), c.Contact(4)}) {
			c.Failf(chordtest.Neighbours, "node 0's successors changed when the test overwrote the list that State "+
				"had returned; State must return a copy")
		}
		if got := c.Node(0).State(); len(got.Fingers) == 0 || got.Fingers[0] != c.Contact(1) {
			c.Failf(chordtest.FingerTable, "node 0's fingers changed when the test overwrote the list that State "+
				"had returned; State must return a copy")
		}
	})
}

// FOO, with the identifier 2, is stored at node 4, whichever node calls Put. Owner must return node 4 too.
func TestFOOIsAtNodeFour3C(t *testing.T) {
	runRing(t, tolerantRing(slides), func(c *chordtest.Ring) {
		for _, p := range on(0, 1, 4) {
			c.ExpectOwner(chordtest.OwnerIsTheSuccessor, p, number(2))
			c.Put(p, "FOO", "bar")
			c.ExpectRing()
			c.Get(0, "FOO")
		}
		if owner := c.Owner(0, "FOO"); owner != 4 {
			c.Failf(chordtest.OwnerIsTheSuccessor, `Owner("FOO") on node 0 returned node %d; expected node 4`, owner)
		}
	})
}

// Several nodes reply to Next for every identifier: with the successor if it is the
// owner, and otherwise with the closest node before the identifier, but never with a
// node that has the identifier itself.
func TestStepsOfALookup3C(t *testing.T) {
	circle := chordtest.RingSetup{
		Machines:   64,
		Members:    on(0, 1, 4, 9, 13, 22, 31, 32, 40, 50, 61),
		Numbered:   true,
		Bits:       6,
		Successors: 2,
		Played:     on(22),
	}
	runRing(t, circle, func(c *chordtest.Ring) {
		for _, p := range on(0, 13, 31, 50, 61) {
			for id := range uint64(64) {
				c.ExpectStep(22, p, number(id))
			}
		}
	})
}

// Node 6 joins through node 1. It receives the keys 5 and 6 from node 0, and is the new
// successor of node 4.
func TestSixJoins3C(t *testing.T) {
	runRing(t, slides, func(c *chordtest.Ring) {
		for _, key := range c.KeysFor(0, 1, 2, 3, 4, 5, 6, 7) {
			c.Put(0, key, "value of "+key)
		}
		c.Join(6, 1)
		c.ExpectSuccessors(chordtest.PredecessorIsTold, 4, 6, 0, 1)
		c.ExpectPredecessor(chordtest.Neighbours, 4, 1)
		c.ExpectTable(6)
		c.FixFingers()
		c.ExpectFingers(0, 1, 4, 4)
		c.ExpectFingers(1, 4, 4, 6)
		c.ExpectFingers(4, 6, 6, 0)
		c.ExpectFingers(6, 0, 0, 4)
		for _, p := range on(0, 1, 4, 6) {
			for _, key := range c.Keys() {
				c.Get(p, key)
			}
		}
		c.ExpectRing()
	})
}

// Every node finds the values that others have stored, even after they have been
// replaced. Looking up a key must follow the nodes' tables to its owner.
func TestPutAndGetFromAnyNode3C(t *testing.T) {
	runRing(t, tolerantRing(chordtest.RingSetup{Machines: 20, RealTime: true}), func(c *chordtest.Ring) {
		c.PutMany(60)
		c.ExpectRing()
		c.GetAll()
		for i, key := range c.Keys() {
			c.Put(c.AnyNode(), key, fmt.Sprintf("new value %d", i))
		}
		c.ExpectRing()
		c.GetAll()
		c.Get(0, "a key without a value")
		for _, key := range c.Keys() {
			c.ExpectFingerRoute(c.AnyNode(), chord.Hash(key, chordapi.MaxBits))
		}
	})
}

// Among 64 nodes with correct fingers, a lookup takes 2.94 hops on average. From
// successor to successor it would take 32. Each hop must follow a node's tables, because
// a node in a large ring can't know all the members.
func TestPathsAreShort3C(t *testing.T) {
	runRing(t, chordtest.RingSetup{Machines: 64}, func(c *chordtest.Ring) {
		c.ExpectShortPaths(150, 3.7)
		for range 20 {
			c.ExpectFingerRoute(c.AnyNode(), c.RandomID())
		}
	})
}

// Start must be correct for identifiers of different lengths up to 160 bits.
func TestStartsOfRows3C(t *testing.T) {
	runRing(t, slides, func(c *chordtest.Ring) {
		for n := range uint64(8) {
			c.ExpectStarts(chord.Start, number(n), 3)
		}
		for _, bits := range []int{1, 64, 65, 128, 129, 160} {
			c.ExpectStarts(chord.Start, c.RandomID().Low(bits), bits)
			largest := chordapi.ID{Hi: math.MaxUint32, Mid: math.MaxUint64, Lo: math.MaxUint64}
			c.ExpectStarts(chord.Start, largest.Low(bits), bits)
		}
	})
}

// A node that is alone must be its own successor and own all keys. Then a second node joins and must receive more
// than a thousand keys. Some keys are unusual: they are empty or very long, or differ only in case or spaces.
func TestNodeAlone3C(t *testing.T) {
	circle := chordtest.RingSetup{Machines: 8, Members: on(3), Numbered: true, Bits: 3}
	runRing(t, tolerantRing(circle), func(c *chordtest.Ring) {
		c.ExpectRing()
		c.PutMany(1200)
		for _, text := range simtest.Texts() {
			c.Put(3, text, text)
		}
		c.ExpectRing()
		c.Join(2, 3)
		c.ExpectNeighbours(chordtest.PredecessorIsTold, 3)
		c.FixFingers()
		c.ExpectRing()
		c.GetAll()
	})
}

// Six nodes join one after another. Each must receive only the keys that it owns, and no successor list may grow
// beyond its one entry.
//
// In the second run, node 10 joins a ring that has no node 0. Fingers that it hasn't looked up yet must not lead it
// there.
func TestOnlyWhatIsHandedOverMoves3C(t *testing.T) {
	circle := chordtest.RingSetup{Machines: 16, Members: on(0, 8), Numbered: true, Bits: 4, Successors: 1}
	runRing(t, circle, func(c *chordtest.Ring) {
		c.PutMany(64)
		for _, p := range on(3, 5, 7, 6, 1, 12) {
			c.Join(p, 0)
			c.ExpectRing()
		}
		c.GetAll()
	})
	circle = chordtest.RingSetup{Machines: 16, Members: on(4, 12, 15), Numbered: true, Bits: 4, Played: on(0)}
	runRing(t, circle, func(c *chordtest.Ring) {
		c.Join(10, 4)
		if c.Play(0).Got("Next") > 0 {
			c.Failf(chordtest.FingerTable, "while node 10 was joining, node 0 received a Chord.Next, although it "+
				"isn't in the ring; a finger that still holds the zero Contact points to node 0")
		}
		c.ExpectTable(10)
	})
}

// A node with the identifier of another one tries to join. Join must return an error, and the ring must not change.
func TestIdentifierIsTaken3C(t *testing.T) {
	circle := chordtest.RingSetup{Machines: 21, Members: on(0, 4, 9), Numbered: true, Bits: 4}
	runRing(t, tolerantRing(circle), func(c *chordtest.Ring) {
		c.PutMany(10)
		c.ExpectRing()
		c.ExpectJoinRefused(chordtest.OneNodeAnIdentifier, 20, 9) // with identifier 4
		c.ExpectRing()
		c.GetAll()
	})
}

// In a lookup, node 0 must call each node on the path itself, including nodes that it didn't know before, and then
// ping the owner. The result must contain the number of hops.
func TestTheAskerGoesFromNodeToNode3C(t *testing.T) {
	circle := chordtest.RingSetup{
		Machines: 51, Numbered: true, Bits: 8, Successors: 1,
		Members: on(0, 10, 20, 30, 40, 50),
		Played:  on(10, 20, 30, 40, 44, 47, 50),
	}
	runRing(t, circle, func(c *chordtest.Ring) {
		c.ExpectRoute(0, number(38), 40, 20, 30)
		c.Play(40).Names(number(48), 44, false)
		c.Play(44).Names(number(48), 47, false)
		c.Play(47).Names(number(48), 50, true)
		c.ExpectRoute(0, number(48), 50, 40, 44, 47)
	})
}

// A node accepts keys in (predecessor, self] and refuses all others. In the second run,
// node 8 joins. It must refuse its keys until it has received the first Take, and Join must
// wait for it.
func TestNodeRefusesWhatIsNotItsOwn3C(t *testing.T) {
	circle := chordtest.RingSetup{Machines: 16, Members: on(2, 6, 13), Numbered: true, Bits: 4, Played: on(6)}
	runRing(t, tolerantRing(circle), func(c *chordtest.Ring) {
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
		c.Play(12).SayTake(8)
		<-joined
		c.ExpectMine(c.Play(4), 8, key, true)
	})
}

// The scripted node 9 joins between nodes 4 and 12, and must receive exactly the keys in (4, 9]. In the second run it
// rejects the keys, so node 12 must keep them and resend them after node 9's next Notify.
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
