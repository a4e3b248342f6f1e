package chord_test

import (
	"testing"
	"time"

	"distlabs/lab3-chord/chordtest"
	"distlabs/labrpc/simtest"
)

// Forty nodes have the identifiers that SHA-1 gives them. Their tables must be correct, and each lookup must follow
// them to the owner.
func TestTablesOfFortyNodes3C(t *testing.T) {
	runRing(t, chordtest.RingSetup{Machines: 40}, func(c *chordtest.Ring) {
		c.ExpectRing()
		for range 100 {
			c.ExpectFingerRoute(c.AnyNode(), c.RandomID())
		}
		for _, p := range c.Members() { // a node owns its own identifier, but not the next one
			c.ExpectOwner(chordtest.OwnerIsTheSuccessor, c.AnyNode(), c.Contact(p).ID)
			c.ExpectOwner(chordtest.OwnerIsTheSuccessor, c.AnyNode(), c.Contact(p).ID.Plus(number(1)))
		}
	})
}

// Every node of a small ring looks up every identifier. Each must find the owner, which is the first node from this
// identifier on, by following the nodes' tables.
func TestEveryIdentifierFromEveryNode3C(t *testing.T) {
	circle := chordtest.RingSetup{
		Machines: 32, Members: on(0, 1, 2, 9, 15, 16, 30), Numbered: true, Bits: 5, Successors: 1,
	}
	runRing(t, circle, func(c *chordtest.Ring) {
		for _, p := range c.Members() {
			for id := range uint64(32) {
				c.ExpectFingerRoute(p, number(id))
			}
		}
	})
}

// A hundred keys share eight identifiers, and further ones are unusual. Each key must keep its own value.
func TestKeysShareAnIdentifier3C(t *testing.T) {
	runRing(t, tolerantRing(slides), func(c *chordtest.Ring) {
		c.PutMany(100)
		for _, text := range simtest.Texts() {
			c.Put(c.AnyNode(), text, text)
		}
		c.Sleep(3 * time.Minute)
		c.GetAll()
		c.ExpectRing()
	})
}

// Among 512 nodes, a lookup must take about 4.4 hops on average, half of log₂ of their number. Each hop must follow a
// node's tables. One of the nodes fills its finger table by lookups.
func TestPathsOfManyNodes3C(t *testing.T) {
	runRing(t, chordtest.RingSetup{Machines: 512}, func(c *chordtest.Ring) {
		c.ExpectShortPaths(200, 5.2)
		for range 20 {
			c.ExpectFingerRoute(c.AnyNode(), c.RandomID())
		}
		p := c.AnyNode()
		c.Node(p).FixFingers()
		c.ExpectTable(p)
	})
}

// A ring grows from one node to twelve. Each node joins through a random one. After each join, every key must be at its
// new owner, and the new node must have its fingers.
func TestRingGrows3C(t *testing.T) {
	circle := chordtest.RingSetup{Machines: 12, Members: on(0), Successors: 1}
	runRing(t, tolerantRing(circle), func(c *chordtest.Ring) {
		c.PutMany(40)
		for _, p := range c.Others() {
			c.Join(p, c.AnyNode())
			c.ExpectTable(p)
			c.ExpectKeys()
			c.Get(c.AnyNode(), c.Keys()[0])
		}
		c.FixFingers()
		c.ExpectRing()
		c.GetAll()
	})
}
