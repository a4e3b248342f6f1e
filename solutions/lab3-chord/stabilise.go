package chord

import (
	"slices"
	"time"

	"distlabs/lab3-chord/chordapi"
)

// maybeStartRounds starts the rounds if the options require them.
func (c *Chord) maybeStartRounds() {
	if c.options.Stabilise > 0 {
		go c.runRounds()
	}
}

// runRounds performs rounds until the node is killed.
func (c *Chord) runRounds() {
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
func (c *Chord) Stabilise() {
	if successor, ok := c.updateSuccessors(); ok {
		c.notifySuccessor(successor)
	}
}

// updateSuccessors finds this node's current successor s, and rebuilds the successor list
// from s's list. If it has to leave the list as it was, ok is false.
func (c *Chord) updateSuccessors() (s chordapi.Contact, ok bool) {
	c.mu.Lock()
	isOutside, before := c.phase == outside, c.successors
	c.mu.Unlock()
	if isOutside {
		return s, false
	}

	// Step 1: skip crashed nodes.
	s, around, ok := c.firstLiveSuccessor()
	if !ok {
		return s, false
	}

	// Step 2: discover a node x that has joined between us and s.
	if x := around.Predecessor; around.HasPredecessor && Between(x.ID, c.self.ID, s.ID) {
		if more, ok := c.askForNeighbours(x); ok {
			s, around = x, more
		}
	}

	// Step 3: rebuild the list, unless a node joined or left while we waited for the replies.
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.phase == outside || c.successors[0] != before[0] {
		return s, false
	}
	c.successors = c.successorList(s, around.Successors)
	return s, true
}

// firstLiveSuccessor returns the first successor or finger that responds, and that node's
// neighbours. If none responds, this node is alone and is its own successor. A joining node
// fails instead, because it would otherwise start a second ring.
func (c *Chord) firstLiveSuccessor() (s chordapi.Contact, around chordapi.NeighboursReply, ok bool) {
	c.mu.Lock()
	candidates := slices.Concat(c.successors, c.fingers)
	if c.phase != joining {
		candidates = append(candidates, c.self)
	}
	c.mu.Unlock()
	gone := make(map[chordapi.Contact]bool)
	for _, s := range candidates {
		if gone[s] {
			continue
		}
		if around, ok := c.askForNeighbours(s); ok {
			return s, around, true
		}
		gone[s] = true
		c.replaceFinger(s)
	}
	return s, around, false
}

// askForNeighbours asks a node for its neighbours. If the node doesn't respond or isn't in a
// ring, ok is false.
func (c *Chord) askForNeighbours(of chordapi.Contact) (reply chordapi.NeighboursReply, ok bool) {
	if of == c.self {
		c.Neighbours(&chordapi.NeighboursArgs{}, &reply)
		return reply, true
	}
	ok = c.call(of, "Chord.Neighbours", &chordapi.NeighboursArgs{}, &reply)
	return reply, ok && len(reply.Successors) > 0
}

// successorList returns s followed by the nodes in list. The result ends when it is full, or
// before it wraps around to this node.
func (c *Chord) successorList(s chordapi.Contact, list []chordapi.Contact) []chordapi.Contact {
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

// notifySuccessor tells s that this node may be its predecessor, and reports whether s agreed.
// A node that is alone becomes its own predecessor instead.
func (c *Chord) notifySuccessor(s chordapi.Contact) (accepted bool) {
	c.mu.Lock()
	if s == c.self && c.predecessor == nil {
		c.predecessor = &s
	}
	args := &chordapi.NotifyArgs{Node: c.self, Joining: c.phase == joining}
	isStaying := c.phase == joining || c.phase == member
	c.mu.Unlock()
	if s == c.self || !isStaying {
		return false
	}
	var reply chordapi.NotifyReply
	if !c.call(s, "Chord.Notify", args, &reply) || !reply.Accepted {
		return false
	}

	// A joining node adopts s's previous predecessor. If the Take overtook this reply, another
	// node may have notified us already, and the closer of the two wins.
	c.mu.Lock()
	defer c.mu.Unlock()
	namesAnotherNode := reply.HasPredecessor && reply.Predecessor != c.self
	if args.Joining && namesAnotherNode && c.mayBePredecessor(reply.Predecessor) {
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
