package chord

import (
	"fmt"
	"slices"

	"distlabs/lab3-chord/chordapi"
)

// This file is the lookup in Figure 4 of Stoica et al. 2001. The node that starts a lookup
// runs findOwner, and each node on the path answers with one lookupStep.

// findOwner asks one node after another for the owner of id, beginning with start and skipping
// the nodes in avoid. It then calls visit, which contacts the owner and reports whether it
// responded. This is the paper's find_successor.
func (c *Chord) findOwner(
	start chordapi.Contact, id chordapi.ID, visit func(owner chordapi.Contact) bool, avoid ...chordapi.Contact,
) (chordapi.Lookup, error) {
	timeouts := 0
	path := []chordapi.Contact{start} // each node was named by the one before it
	for len(path) > 0 {
		last := len(path) - 1
		next, answered := c.askForStep(path[last], id, avoid)
		switch {
		case !answered || next.Lost:
			// 3D: this is a dead end, so ask the previous node for another route.
			c.replaceFinger(path[last])
			avoid, path = append(avoid, path[last]), path[:last]
			timeouts++
		case !next.Done:
			path = append(path, next.Node)
		case visit(next.Node):
			return chordapi.Lookup{Owner: next.Node, Hops: last, Timeouts: timeouts}, nil
		default:
			// 3D: the owner is down, so ask the same node for its next successor.
			c.replaceFinger(next.Node)
			avoid = append(avoid, next.Node)
			timeouts++
		}
	}
	return chordapi.Lookup{}, fmt.Errorf("chord: no node is left to ask for the owner of %v", id)
}

// askForStep asks a node, which may be this one, for its lookupStep.
func (c *Chord) askForStep(
	at chordapi.Contact, id chordapi.ID, avoid []chordapi.Contact,
) (reply chordapi.NextReply, answered bool) {
	if at == c.self {
		return c.lookupStep(id, avoid), true
	}
	answered = c.call(at, "Chord.Next", &chordapi.NextArgs{ID: id, Avoid: avoid}, &reply)
	return reply, answered
}

// lookupStep returns this node's successor if the successor owns id, and otherwise the node
// to ask next. It ignores the nodes in avoid.
func (c *Chord) lookupStep(id chordapi.ID, avoid []chordapi.Contact) chordapi.NextReply {
	c.mu.Lock()
	defer c.mu.Unlock()
	avoided := func(node chordapi.Contact) bool { return slices.Contains(avoid, node) }
	i := slices.IndexFunc(c.successors, func(s chordapi.Contact) bool { return !avoided(s) })
	if i < 0 {
		return chordapi.NextReply{Lost: true}
	}
	successor := c.successors[i]
	if UpTo(id, c.self.ID, successor.ID) {
		return chordapi.NextReply{Done: true, Node: successor}
	}

	// Jump as far as possible without reaching id. This is the paper's
	// closest_preceding_finger, except that we also search the successor list.
	closest := successor
	for _, known := range [][]chordapi.Contact{c.fingers, c.successors} {
		for _, node := range known {
			if Between(node.ID, closest.ID, id) && !avoided(node) {
				closest = node
			}
		}
	}
	return chordapi.NextReply{Node: closest}
}

// replaceFinger points the fingers that name an unresponsive node at the successor instead.
// The successor may be too close, but it never leads past the owner.
func (c *Chord) replaceFinger(gone chordapi.Contact) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for i, f := range c.fingers {
		if f == gone && c.phase != outside {
			c.fingers[i] = c.successors[0]
		}
	}
}

// call sends a message to a node, unless this node has been killed.
func (c *Chord) call(to chordapi.Contact, method string, args, reply any) bool {
	select {
	case <-c.over:
		return false
	default:
		return c.env.Peer(to.Machine).Call(method, args, reply)
	}
}

// ping reports whether a node is up and in a ring.
func (c *Chord) ping(node chordapi.Contact) bool {
	var reply chordapi.PingReply
	return node == c.self || c.call(node, "Chord.Ping", &chordapi.PingArgs{}, &reply) && reply.InRing
}
