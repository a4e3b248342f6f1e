package solutions

import (
	"testing"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/chordtest"
	"distlabs/labrpc"

	chord "distlabs/solutions/lab3-chord"
)

// Node 2 hands a key to node 1, and leaves before the reply to its Take arrives. Its Leaving therefore still contains
// the key, although node 1 has accepted a newer value in the meantime.
func TestChordKeepsAPutWhenThePreviousOwnerLeaves3D(t *testing.T) {
	const fast, slow = 100 * time.Microsecond, 10 * time.Millisecond
	setup := chordtest.RingSetup{Machines: 3, Members: []labrpc.NodeID{2}, Numbered: true, Bits: 3}
	chordtest.RunRing(t, chord.NewChord, setup, func(c *chordtest.Ring) {
		key := c.KeysFor(1)[0]
		c.Put(2, key, "old")
		c.Net().SetLinks(labrpc.Link{Delay: labrpc.Fixed(fast)})
		c.While(func() { c.Join(1, 2) }, func() {
			for len(c.Past.Sent("Chord.Notify")) == 0 {
				c.Sleep(fast / 10)
			}
			c.Net().SetLink(1, 2, labrpc.Link{Delay: labrpc.Fixed(slow)})
			c.Sleep(3 * fast) // the Take has arrived, and its reply is in flight
			c.Net().SetLink(1, 2, labrpc.Link{Delay: labrpc.Fixed(fast)})
			c.Node(2).Stabilise()
			c.Put(1, key, "new")
			c.ExpectHeld(chordtest.EachKeyAtItsOwner, 2, key)
			c.Leave(2)
		})
		c.Get(1, key)
	})
}

// Node 4 leaves, and node 6 is its successor. The outcome must not depend on whether node 4 knows its predecessor.
func TestChordChoosesBetweenItsValueAndALeavers3D(t *testing.T) {
	cases := []struct {
		id         uint64
		ours, want string
	}{
		{id: 1, ours: "ours", want: "leaver's"}, // node 4 is handing it to node 2, which may never accept it
		{id: 3, want: "leaver's"},
		{id: 4, ours: "ours", want: "leaver's"},
		{id: 5, want: "leaver's"},
		{id: 6, ours: "ours", want: "ours"},
	}
	setup := chordtest.RingSetup{Machines: 7, Members: []labrpc.NodeID{6}, Numbered: true, Bits: 3}
	for _, hasPredecessor := range []bool{true, false} {
		chordtest.RunRing(t, chord.NewChord, setup, func(c *chordtest.Ring) {
			args := &chordapi.LeavingArgs{Node: c.Contact(4), Successors: []chordapi.Contact{c.Contact(6)}}
			if hasPredecessor {
				args.Predecessor, args.HasPredecessor = c.Contact(2), true
			}
			for _, tc := range cases {
				key := c.KeysFor(tc.id)[0]
				if tc.ours != "" {
					c.Put(6, key, tc.ours)
				}
				args.Items = []chordapi.Item{{Key: key, Value: "leaver's"}}
				c.Node(6).(*chord.Chord).Leaving(args, &chordapi.LeavingReply{})
				if got, _, err := c.Node(6).Get(key); err != nil || got != tc.want {
					t.Errorf("%+v, HasPredecessor %v: Get returned %q and the error %v", tc, hasPredecessor, got, err)
				}
			}
		})
	}
}
