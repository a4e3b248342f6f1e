package figures_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"distlabs/lab3-chord/chordtest"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
	chord "distlabs/solutions/lab3-chord"
	"distlabs/solutions/plot"
	"distlabs/solutions/plot/plottest"
)

// TestHandoutSix draws how node 6 joins the ring of the nodes 0, 1 and 4 through node 1.
func TestHandoutSix(t *testing.T) {
	r := plottest.Record(t)
	var from time.Duration
	setup := chordtest.RingSetup{Machines: 8, Numbered: true, Bits: 3, Members: []labrpc.NodeID{0, 1, 4}}
	chordtest.RunRing(t, chord.NewChord, setup, func(c *chordtest.Ring) {
		for _, key := range c.KeysFor(5, 6, 7) {
			c.Put(0, key, "something")
		}
		c.Check(r)
		from = c.Now()
		c.Join(6, 1)
		c.ExpectKeys()
	})
	lane := make(map[int]int) // by node
	arrives := func(e trace.Event, method string) bool {
		return e.Kind == trace.Deliver && !e.Reply && e.Method == method
	}
	i := slices.IndexFunc(r.Events, func(e trace.Event) bool { return arrives(e, "Chord.NewSuccessor") })
	d := plot.Diagram{
		Title: "node 6 joins through node 1",
		From:  from - 2*time.Millisecond,
		Until: r.Events[i].At + 14*time.Millisecond, // without the finger table
		Kinds: []plot.Kind{
			{Method: "Chord.Next", Name: "Next", Replies: true},
			{Method: "Chord.Notify", Name: "Notify", Replies: true},
			{Method: "Chord.Take", Name: "Take"},
			{Method: "Chord.NewSuccessor", Name: "NewSuccessor"},
		},
		Dot: func(e trace.Event) bool { return arrives(e, "Chord.Take") },
		Label: func(e trace.Event) string {
			switch {
			case e.Kind == trace.Deliver && e.Reply && e.Method == "Chord.Next" && e.From == lane[4]:
				return "successor: 0"
			case arrives(e, "Chord.Notify"):
				return "predecessor: 6"
			case arrives(e, "Chord.Take"):
				return "keys: 5, 6"
			case arrives(e, "Chord.NewSuccessor"):
				return "successor: 6"
			}
			return ""
		}}
	for i, node := range []int{0, 1, 4, 6} {
		lane[node] = i
		d.Lanes = append(d.Lanes, fmt.Sprintf("node %d", node))
	}
	for i := range r.Events {
		e := &r.Events[i]
		e.Node, e.From, e.To = lane[e.Node], lane[e.From], lane[e.To]
	}
	plottest.Figure(t, "lab3-chord", "lab3-six", d.Draw(r.Events))
}
