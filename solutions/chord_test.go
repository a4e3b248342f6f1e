package solutions

import (
	"testing"
	"time"

	"distlabs/lab3-chord/chordtest"
	"distlabs/labrpc"

	chord "distlabs/solutions/lab3-chord"
)

// This is the story in "What Chord can't promise" (handouts/lab3-ring.md). Lost messages are outside lab 3's model, so
// the test calls the nodes directly: the ring's own Put and Get would report the result as a violation.
func TestChordUndoesAPutAfterLostMessages(t *testing.T) {
	const owner, successor = 1, 2
	setup := chordtest.RingSetup{Machines: 4, Numbered: true, Bits: 3}
	chordtest.RunRing(t, chord.NewChord, setup, func(c *chordtest.Ring) {
		x := c.KeysFor(owner)[0]
		expectValue := func(node labrpc.NodeID, want string) {
			t.Helper()
			if got, _, err := c.Node(node).Get(x); err != nil || got != want {
				t.Errorf("Get on node %d returned %q and the error %v, want %q", node, got, err, want)
			}
		}
		c.Put(owner, x, "old")

		// The successor can't reach the owner, so both believe that they own x.
		c.Net().SetLink(successor, owner, labrpc.Link{Loss: 1})
		c.Node(successor).CheckPredecessor()
		if err := c.Node(successor).Put(x, "new"); err != nil {
			t.Errorf("the successor didn't accept the Put: %v", err)
		}
		expectValue(successor, "new")

		// The owner notifies its successor, which hands x back.
		c.Net().SetLink(successor, owner, labrpc.Link{Delay: labrpc.Fixed(time.Millisecond)})
		c.Node(owner).Stabilise()
		c.Sleep(time.Second)
		for node := range labrpc.NodeID(setup.Machines) {
			expectValue(node, "old")
		}
	})
}
