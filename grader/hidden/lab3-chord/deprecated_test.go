package chord_test

import (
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
