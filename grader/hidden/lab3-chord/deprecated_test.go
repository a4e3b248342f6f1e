package chord_test

import (
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/chordtest"
	"distlabs/labrpc"
)

//lint:file-ignore U1000 Instructors' own hidden tests may use these names.

// Deprecated: Use [chordtest.PlayedNode.SayTake].
func sendItems(c *chordtest.Ring, from, to labrpc.NodeID, items ...chordapi.Item) (taken bool) {
	return c.Play(from).SayTake(to, items...)
}

// Deprecated: Use [chordtest.Ring.ExpectTakes].
func expectTaken(c *chordtest.Ring, from, to labrpc.NodeID, want bool) {
	c.ExpectTakes(from, to, want)
}

// Deprecated: Use [chordtest.Ring.ExpectOutside].
func expectOutside(c *chordtest.Ring, rule string, asker, p labrpc.NodeID, why string) {
	c.ExpectOutside(rule, asker, p, why)
}

// slowRounds is a ring on which an operation can end before the next round repairs anything.
//
// Deprecated: Declare the ring in the test.
var slowRounds = chordtest.RingSetup{
	Machines: 13, Members: []labrpc.NodeID{1, 4, 8, 12}, Numbered: true, Bits: 4, Stabilise: time.Second,
}
