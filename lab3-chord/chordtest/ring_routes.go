package chordtest

import (
	"slices"

	"distlabs/lab3-chord/chordapi"
	"distlabs/labrpc"
	"distlabs/labrpc/about"
	"distlabs/labrpc/trace"
)

// ExpectFingerRoute is like [Ring.ExpectOwner], and also checks that the lookup follows the nodes' tables
// ([ClosestPreceding]). The ring must not have changed since Form, because only then does the test know these tables.
func (c *Ring) ExpectFingerRoute(p labrpc.NodeID, id chordapi.ID) {
	before := c.Past.Requests.Latest()
	c.ExpectOwner(OwnerIsTheSuccessor, p, id)
	route := []chordapi.Contact{c.Contact(p)}
	for _, call := range c.Past.Requests.Calls(before).Of("Chord.Next") {
		var args chordapi.NextArgs
		if call.Payload.Unmarshal(&args) == nil && args.ID == id {
			route = append(route, c.Contact(labrpc.NodeID(call.To)))
		}
	}
	if b := c.truth().badRoute(route, id); b != nil {
		c.explain(b, lookup{p, id})
		c.Fail(b)
	}
}

// badRoute checks the nodes that a lookup has asked, beginning with the node that started it. Each step, including the
// last one to the owner, must lead to a finger or successor, and get at least as far as the best finger.
//
// This accepts small deviations, such as ignoring the successor list, because [Ring.ExpectStep] charges for those.
func (t truth) badRoute(asked []chordapi.Contact, id chordapi.ID) *trace.RuleError {
	start, owner := asked[0], t.owner(id)
	if start == owner {
		return nil // it may return immediately
	}
	route := slices.Compact(append(slices.Clone(asked), owner))
	for i, to := range route[1:] {
		from := route[i]
		fingers := t.fingers(from.ID)
		isCloser := func(finger chordapi.Contact) bool { return onWay(finger.ID, to.ID, id) }
		var why string
		switch {
		case !slices.Contains(fingers, to) && !slices.Contains(t.successors(from.ID), to):
			why = "which doesn't belong in that node's finger table or successor list"
		case to == owner:
			return nil
		case slices.ContainsFunc(fingers, isCloser):
			why = "although a finger leads closer to the identifier"
		default:
			continue
		}
		return Rules.Broken(ClosestPreceding, "Lookup(%v) on node %d went from node %d to node %d, %s; expected node %d",
			id, start.Machine, from.Machine, about.Value(from.Machine, "went to", to.Machine), why,
			about.Value(from.Machine, "expected", t.next(from.ID, id).Node.Machine))
	}
	return nil
}
