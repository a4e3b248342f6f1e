package chord

import (
	"slices"
	"time"

	"distlabs/lab3-chord/chordapi"
)

// begin starts the rounds if the options require them.
func (c *Chord) begin() {
	if c.options.Stabilise > 0 {
		go c.maintain()
	}
}

// maintain performs rounds until the node is killed.
func (c *Chord) maintain() {
	wait := func() time.Duration {
		return c.options.Stabilise/2 + time.Duration(c.env.Rand().Int64N(int64(c.options.Stabilise)))
	}
	for c.env.Sleep(wait()) {
		c.Stabilise()
		c.CheckPredecessor()
		c.FixFingers()
	}
}

// Stabilise updates the successor list and notifies the successor. It returns when this
// is done. (Stoica et al. 2001, Figure 7 and section 5.2)
//
// If options.Stabilise is not zero, a node in a ring calls Stabilise, CheckPredecessor
// and FixFingers at random intervals, options.Stabilise on average.
func (c *Chord) Stabilise() { c.stabilise() }

// stabilise is like Stabilise, and reports whether the successor has accepted this node
// as its predecessor.
func (c *Chord) stabilise() (accepted bool) {
	c.mu.Lock()
	before := c.successors
	c.mu.Unlock()
	if len(before) == 0 {
		return false
	}
	s, around, ok := c.nearest()
	if !ok {
		return false
	}
	if x := around.Predecessor; around.HasPredecessor && Between(x.ID, c.self.ID, s.ID) {
		if more, ok := c.neighbours(x); ok {
			s, around = x, more
		}
	}
	c.mu.Lock()
	if len(c.successors) == 0 || c.successors[0] != before[0] {
		c.mu.Unlock()
		return false // a node has joined or left in the meantime
	}
	c.successors = c.follow(s, around.Successors)
	c.mu.Unlock()
	return c.notify(s)
}

// nearest returns the first successor that responds, or else the nearest finger, and its
// neighbours.
func (c *Chord) nearest() (s chordapi.Contact, around chordapi.NeighboursReply, ok bool) {
	c.mu.Lock()
	candidates := slices.Concat(c.successors, c.fingers)
	if c.inCharge {
		candidates = append(candidates, c.self)
	}
	c.mu.Unlock()
	gone := make(map[chordapi.Contact]bool)
	for _, s := range candidates {
		if gone[s] {
			continue
		}
		if around, ok := c.neighbours(s); ok {
			return s, around, true
		}
		gone[s] = true
		c.forget(s)
	}
	return s, around, false
}

// neighbours requests the neighbours of a node. If the node does not respond or is in no
// ring, ok is false.
func (c *Chord) neighbours(of chordapi.Contact) (reply chordapi.NeighboursReply, ok bool) {
	if of == c.self {
		c.Neighbours(&chordapi.NeighboursArgs{}, &reply)
		return reply, true
	}
	ok = c.call(of, "Chord.Neighbours", &chordapi.NeighboursArgs{}, &reply)
	return reply, ok && len(reply.Successors) > 0
}

// follow returns the successor list of this node if its successor is s: s, followed by
// the nodes of list that are before this node, as many as fit.
func (c *Chord) follow(s chordapi.Contact, list []chordapi.Contact) []chordapi.Contact {
	out := []chordapi.Contact{s}
	if s == c.self {
		return out
	}
	for _, next := range list {
		if len(out) == c.options.Successors || !Between(next.ID, out[len(out)-1].ID, c.self.ID) {
			break
		}
		out = append(out, next)
	}
	return out
}

// notify notifies the successor, and reports whether the successor has accepted this
// node. From the reply a joining node learns its own predecessor. A node that is alone
// becomes its own predecessor.
func (c *Chord) notify(s chordapi.Contact) (accepted bool) {
	c.mu.Lock()
	if s == c.self && c.predecessor == nil {
		c.predecessor = &s
	}
	args := &chordapi.NotifyArgs{Node: c.self, Joining: !c.inCharge}
	leaving := c.leaving
	c.mu.Unlock()
	var reply chordapi.NotifyReply
	if s == c.self || leaving || !c.call(s, "Chord.Notify", args, &reply) || !reply.Accepted {
		return false
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	isCloser := c.predecessor == nil || Between(reply.Predecessor.ID, c.predecessor.ID, c.self.ID)
	if args.Joining && reply.HasPredecessor && reply.Predecessor != c.self && isCloser {
		c.predecessor = &reply.Predecessor
	}
	return true
}

// CheckPredecessor forgets the predecessor if it does not respond or is in no ring.
func (c *Chord) CheckPredecessor() {
	c.mu.Lock()
	p := c.predecessor
	c.mu.Unlock()
	if p == nil || c.ping(*p) {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.predecessor == p {
		c.predecessor = nil
	}
}
