package solutions

import (
	"testing"
	"time"

	"distlabs/lab3-chord/chordtest"
	"distlabs/labrpc"

	chord "distlabs/solutions/lab3-chord"
)

// Node 8 joins between nodes 4 and 12. Its keys overtake the reply that names its predecessor, so it accepts a Notify
// from node 2, which doesn't know about node 4 yet. If it kept node 2, it would answer for node 4's keys.
func TestChordJoinerKeepsTheCloserPredecessor3D(t *testing.T) {
	fast := labrpc.Link{Delay: labrpc.Fixed(100 * time.Microsecond)}
	slow := labrpc.Link{Delay: labrpc.Fixed(10 * time.Millisecond)}
	others := []labrpc.NodeID{2, 4, 12}
	setup := chordtest.RingSetup{Machines: 16, Members: others, Played: others, Numbered: true, Bits: 4}
	chordtest.RunRing(t, chord.NewChord, setup, func(c *chordtest.Ring) {
		c.Net().SetLinks(fast)
		c.Net().SetLink(12, 8, slow)
		c.While(func() { c.Join(8, 4) }, func() {
			c.Play(12).WaitFor(chordtest.JoinSucceeds, "Notify")
			c.Net().SetLink(12, 8, fast)
			c.Play(12).SayTake(8)
			c.ExpectAccepted(chordtest.NotifyMovesForward, c.Play(2).SayNotify(8, false), true)
		})
		c.ExpectPredecessor(chordtest.Neighbours, 8, 4)
	})
}
