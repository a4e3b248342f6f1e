package chord_test

import (
	"math"
	"testing"
	"time"

	chord "distlabs/lab3-chord"
	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/chordtest"
	"distlabs/labrpc/simtest"
)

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

// Forty nodes have the identifiers that SHA-1 gives them. Their tables must be correct, also after a caller has
// changed the lists that State returned. Each lookup must find the owner.
func TestTablesOfFortyNodes3C(t *testing.T) {
	runRing(t, chordtest.RingSetup{Machines: 40}, func(c *chordtest.Ring) {
		state := c.Node(0).State()
		clear(state.Successors)
		clear(state.Fingers)
		c.ExpectRing()
		for range 100 {
			c.ExpectOwner(chordtest.OwnerIsTheSuccessor, c.AnyNode(), c.RandomID())
		}
		for _, p := range c.Members() { // a node owns its own identifier, but not the next one
			c.ExpectOwner(chordtest.OwnerIsTheSuccessor, c.AnyNode(), c.Contact(p).ID)
			c.ExpectOwner(chordtest.OwnerIsTheSuccessor, c.AnyNode(), c.Contact(p).ID.Plus(number(1)))
		}
	})
}

// Every node of a small ring looks up every identifier. Each must find the owner, which is the first node from this
// identifier on.
func TestEveryIdentifierFromEveryNode3C(t *testing.T) {
	circle := chordtest.RingSetup{
		Machines: 32, Members: on(0, 1, 2, 9, 15, 16, 30), Numbered: true, Bits: 5, Successors: 1,
	}
	runRing(t, circle, func(c *chordtest.Ring) {
		for _, p := range c.Members() {
			for id := range uint64(32) {
				c.ExpectOwner(chordtest.OwnerIsTheSuccessor, p, number(id))
			}
		}
	})
}

// A hundred keys share eight identifiers, and further ones are unusual. Each key must keep its own value.
func TestKeysShareAnIdentifier3C(t *testing.T) {
	runRing(t, slides, func(c *chordtest.Ring) {
		c.PutMany(100)
		for _, text := range simtest.Texts() {
			c.Put(c.AnyNode(), text, text)
		}
		c.Sleep(3 * time.Minute)
		c.GetAll()
		c.ExpectRing()
	})
}

// Among 512 nodes, a lookup must take about 4.4 hops on average, half of log₂ of their number. One of the nodes fills
// its finger table by lookups.
func TestPathsOfManyNodes3C(t *testing.T) {
	runRing(t, chordtest.RingSetup{Machines: 512}, func(c *chordtest.Ring) {
		c.ExpectShortPaths(200, 5.2)
		p := c.AnyNode()
		c.Node(p).FixFingers()
		c.ExpectTable(p)
	})
}

// A node that is alone must be its own successor and own all keys. Then a second one joins, and must receive more
// than a thousand keys.
func TestNodeAlone3C(t *testing.T) {
	circle := chordtest.RingSetup{Machines: 8, Members: on(3), Numbered: true, Bits: 3}
	runRing(t, circle, func(c *chordtest.Ring) {
		c.ExpectRing()
		c.PutMany(1200)
		c.ExpectRing()
		c.Join(2, 3)
		c.ExpectNeighbours(chordtest.PredecessorIsTold, 3)
		c.FixFingers()
		c.ExpectRing()
		c.GetAll()
	})
}

// A ring grows from one node to twelve. Each node joins through a random one. After each join, every key must be at its
// new owner, and the new node must have its fingers.
func TestRingGrows3C(t *testing.T) {
	circle := chordtest.RingSetup{Machines: 12, Members: on(0), Successors: 1}
	runRing(t, circle, func(c *chordtest.Ring) {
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

// Nodes join between nodes 0 and 8. Each must receive only the keys that it owns.
func TestOnlyWhatIsHandedOverMoves3C(t *testing.T) {
	circle := chordtest.RingSetup{Machines: 16, Members: on(0, 8), Numbered: true, Bits: 4}
	runRing(t, circle, func(c *chordtest.Ring) {
		c.PutMany(64)
		for _, p := range on(3, 5, 7, 6, 1, 12) {
			c.Join(p, 0)
			c.ExpectKeys()
		}
		c.GetAll()
	})
}

// A node with the identifier of another one tries to join. Join must return an error, and the ring must not change.
func TestIdentifierIsTaken3C(t *testing.T) {
	circle := chordtest.RingSetup{Machines: 21, Members: on(0, 4, 9), Numbered: true, Bits: 4}
	runRing(t, circle, func(c *chordtest.Ring) {
		c.PutMany(10)
		c.ExpectRing()
		c.ExpectJoinRefused(chordtest.OneNodeAnIdentifier, 20, 9) // with identifier 4
		c.ExpectRing()
		c.GetAll()
	})
}
