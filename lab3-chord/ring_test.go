package chord_test

import (
	"fmt"
	"testing"

	chord "distlabs/lab3-chord"
	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/chordtest"
	"distlabs/labrpc"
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

// The finger tables are those of the handout, before node 6 joins.
func TestFingersOfTheSlides3C(t *testing.T) {
	runRing(t, slides, func(c *chordtest.Ring) {
		c.ExpectFingers(0, 1, 4, 4)
		c.ExpectFingers(1, 4, 4, 0)
		c.ExpectFingers(4, 0, 0, 0)
		c.ExpectRing()
	})
}

// FOO, with the identifier 2, is stored at node 4, whichever node calls Put.
func TestFOOIsAtNodeFour3C(t *testing.T) {
	runRing(t, slides, func(c *chordtest.Ring) {
		for _, p := range on(0, 1, 4) {
			c.ExpectOwner(chordtest.OwnerIsTheSuccessor, p, number(2))
			c.Put(p, "FOO", "bar")
			c.ExpectRing()
			c.Get(0, "FOO")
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
// replaced.
func TestPutAndGetFromAnyNode3C(t *testing.T) {
	runRing(t, chordtest.RingSetup{Machines: 20, RealTime: true}, func(c *chordtest.Ring) {
		c.PutMany(60)
		c.ExpectRing()
		c.GetAll()
		for i, key := range c.Keys() {
			c.Put(c.AnyNode(), key, fmt.Sprintf("new value %d", i))
		}
		c.ExpectRing()
		c.GetAll()
		c.Get(0, "a key without a value")
	})
}

// Among 64 nodes with correct fingers, a lookup takes 2.94 hops on average. From
// successor to successor it would take 32.
func TestPathsAreShort3C(t *testing.T) {
	runRing(t, chordtest.RingSetup{Machines: 64}, func(c *chordtest.Ring) {
		c.ExpectShortPaths(150, 3.7)
	})
}
