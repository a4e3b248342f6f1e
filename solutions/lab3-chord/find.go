package chord

import (
	"fmt"

	"distlabs/lab3-chord/chordapi"
)

// find follows the path from start to the owner of id, which is the first node for which
// visit returns true. It does not call the nodes in avoid.
func (c *Chord) find(
	start chordapi.Contact, id chordapi.ID, visit func(owner chordapi.Contact) bool, avoid ...chordapi.Contact,
) (chordapi.Lookup, error) {
	timeouts := 0
	path := []chordapi.Contact{start} // each node was named by the one before it
	for len(path) > 0 {
		last := len(path) - 1
		next, answered := c.next(path[last], id, avoid)
		switch {
		case !answered || next.Lost:
			c.forget(path[last])
			avoid, path = append(avoid, path[last]), path[:last]
			timeouts++
		case !next.Done:
			path = append(path, next.Node)
		case visit(next.Node):
			return chordapi.Lookup{Owner: next.Node, Hops: last, Timeouts: timeouts}, nil
		default:
			c.forget(next.Node)
			avoid = append(avoid, next.Node)
			timeouts++
		}
	}
	return chordapi.Lookup{}, fmt.Errorf("chord: no node is left to ask for the owner of %v", id)
}

// next requests one step of a lookup from a node.
func (c *Chord) next(
	at chordapi.Contact, id chordapi.ID, avoid []chordapi.Contact,
) (reply chordapi.NextReply, answered bool) {
	args := &chordapi.NextArgs{ID: id, Avoid: avoid}
	if at == c.self {
		c.Next(args, &reply)
		return reply, true
	}
	return reply, c.call(at, "Chord.Next", args, &reply)
}

// forget replaces a node that does not respond by the successor in the finger table. The
// successor may be too close, but it never leads past the owner.
func (c *Chord) forget(gone chordapi.Contact) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for i, f := range c.fingers {
		if f == gone && len(c.successors) > 0 {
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
