package chordtest

import (
	"fmt"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/peertest"
	"distlabs/labrpc"
	"distlabs/labrpc/about"
)

// ExpectOwner looks up an identifier from a node, and fails the test with rule unless it
// finds the owner. It returns the number of hops, provided that no other messages are
// sent at the same time.
func (c *Ring) ExpectOwner(rule string, p labrpc.NodeID, id chordapi.ID) (hops int) {
	c.Acted(lookupAction, p, allOf(id))
	before := c.Past.Requests.Latest()
	found, err := c.Node(p).Lookup(id)
	want := c.truth().owner(id)
	if err != nil || found.Owner != want {
		c.Fail(c.ownerNotFound(rule, lookup{p, id}, found.Owner, want, err))
	}
	return len(c.Past.Requests.Calls(before).Of("Chord.Next"))
}

// RandomID returns a random identifier.
func (c *Ring) RandomID() chordapi.ID {
	r := c.Rand()
	return chordapi.ID{Hi: r.Uint32(), Mid: r.Uint64(), Lo: r.Uint64()}.Low(c.options.Bits)
}

// ExpectShortPaths looks up random identifiers from random nodes, and fails the test if
// the average number of hops is greater than most.
func (c *Ring) ExpectShortPaths(lookups int, most float64) {
	total, longest := 0, 0
	var of lookup // the longest
	for done := range lookups {
		p, id := c.AnyNode(), c.RandomID()
		hops := c.ExpectOwner(OwnerIsTheSuccessor, p, id)
		total += hops
		if hops > longest {
			longest = hops
			of = lookup{p, id}
		}
		if float64(total) > most*float64(lookups) {
			b := Rules.Broken(LogarithmicPath, "%d lookups among %d nodes took %d hops, an average of %.1f; the "+
				"limit is %.1f; Lookup(%v) on node %d took %d",
				done+1, len(c.Members()), total, float64(total)/float64(done+1), most, of.id, of.from,
				about.Value(of.from, "hops", longest))
			c.explain(b, of)
			c.Fail(b)
		}
	}
}

// ExpectRoute looks up an identifier from a node, and fails the test unless it finds the
// owner by calling exactly these nodes, one after another.
func (c *Ring) ExpectRoute(from labrpc.NodeID, id chordapi.ID, owner labrpc.NodeID, via ...labrpc.NodeID) {
	var want []string
	for _, p := range via {
		want = append(want, fmt.Sprintf("Chord.Next to node %d", p))
	}
	want = append(want, fmt.Sprintf("Chord.Ping to node %d", owner))
	before := c.Past.Requests.Latest()
	found, err := c.Node(from).Lookup(id)
	sent := c.Past.Requests.Calls(before)
	for i, r := range sent {
		switch {
		case i >= len(want):
			c.Fail(Rules.Broken(Iterative, "Lookup(%v) on node %d sent %v after the path had ended with %s",
				id, from, peertest.Sent(r), want[i-1]).HappenedAt(r.Event))
		case r.From != int(from) || fmt.Sprintf("%s to node %d", r.Method, r.To) != want[i]:
			c.Fail(Rules.Broken(Iterative,
				"during Lookup(%v) on node %d, node %d sent %v, but the next message on the path is %s from node %d",
				id, from, r.From, peertest.Sent(r), want[i], from).HappenedAt(r.Event))
		}
	}
	switch {
	case err != nil:
		c.Failf(Iterative, "Lookup(%v) on node %d returned an error: %v", id, from, err)
	case len(sent) < len(want):
		c.Failf(Iterative, "Lookup(%v) on node %d returned without sending %v", id, from, want[len(sent)])
	case found.Owner != c.Contact(owner):
		c.Failf(Iterative, "Lookup(%v) on node %d found node %d, but nodes %v lead to node %d",
			id, from, about.Value(from, "Lookup found", found.Owner.Machine), about.Nodes(via, via...),
			about.Value(from, "owner", owner))
	case found.Hops != len(via) || found.Timeouts != 0:
		c.Failf(Iterative, "Lookup(%v) on node %d returned Hops = %d and Timeouts = %d, but it called %d nodes up to "+
			"the owner's predecessor, and all of them replied",
			id, from, about.Value(from, "Hops", found.Hops), about.Value(from, "Timeouts", found.Timeouts),
			about.Value(from, "nodes called", len(via)))
	}
}

// ExpectStep sends a Next from a scripted node, and fails the test unless the reply is
// correct.
func (c *Ring) ExpectStep(asker, p labrpc.NodeID, id chordapi.ID) {
	got := c.Play(asker).Ask(p, id)
	want := c.truth().next(c.ids[p], id)
	if got != want {
		c.Fail(c.wrongStep(p, id, got, want))
	}
}

// ExpectAnswer fails the test with rule unless the reply to a Next is the expected one.
func (c *Ring) ExpectAnswer(rule string, got, want chordapi.NextReply) {
	if got != want {
		c.Fail(c.wrongAnswer(rule, got, want))
	}
}
