package chord

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"distlabs/lab3-chord/chordapi"
	"distlabs/labrpc"
)

// A phase is a node's place in its life cycle:
//
//	from     to       when
//	outside  member   Form is called
//	outside  joining  Join finds the successor
//	joining  member   the successor's Take brings the keys
//	joining  outside  Join gives up
//	member   outside  Join gives up after the Take, because no Notify was confirmed
//	member   leaving  Leave is called
//	leaving  outside  the successor has accepted the keys
//	leaving  member   Leave gives up
//
// Only a member owns keys, so nobody can change a value while it moves between two nodes.
type phase int

const (
	outside phase = iota // isn't in a ring, and has no successors
	joining              // routes lookups, and is waiting for its keys
	member               // routes lookups, and owns the keys in (predecessor, self]
	leaving              // routes lookups, and is handing its keys to its successor
)

// Join adds the node to the ring of the node known. It returns nil when the node owns
// its keys and has tried to inform its predecessor. (Stoica et al. 2001, section 4.4)
//
// It returns an error if this fails or if another node has the same identifier. The node
// is then in no ring, and Join may be called again.
//
// If options.Stabilise is not zero, the node then starts its rounds; see
// [Chord.Stabilise].
func (c *Chord) Join(known labrpc.NodeID) error {
	// Our successor is the current owner of our identifier. The lookup avoids this node,
	// because others may still point to it from before a restart.
	found, err := c.findOwner(chordapi.Contact{Machine: known}, c.self.ID, c.ping, c.self)
	if err != nil {
		return fmt.Errorf("chord: join through node %d: %w", known, err)
	}
	if found.Owner.ID == c.self.ID {
		return fmt.Errorf("chord: join through node %d: node %d already has the identifier %v", known, found.Owner.Machine, c.self.ID)
	}
	c.beginJoining(found.Owner)

	// Introduce ourselves as in Stabilise. If the successor accepts us as its predecessor,
	// it sends a Take, which makes us a member.
	for range attempts {
		successor, ok := c.updateSuccessors()
		if ok && c.notifySuccessor(successor) && c.awaitKeys() {
			c.finishJoining()
			return nil
		}
		c.env.Clock().Sleep(pause)
	}
	c.abortJoining()
	return fmt.Errorf("chord: join through node %d: no successor has sent the keys", known)
}

// beginJoining puts this node into the ring, just before successor.
func (c *Chord) beginJoining(successor chordapi.Contact) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.phase = joining
	c.successors = []chordapi.Contact{successor}
	c.keysArrived = make(chan struct{})
}

// awaitKeys waits until a Take has made this node a member. It returns false after a timeout.
func (c *Chord) awaitKeys() bool {
	c.mu.Lock()
	keysArrived := c.keysArrived
	c.mu.Unlock()
	late := make(chan struct{})
	go func() {
		c.env.Clock().Sleep(patience)
		close(late)
	}()
	select {
	case <-keysArrived:
		return true
	case <-late:
		return false
	}
}

// finishJoining tells the predecessor about this new member, looks up the fingers and starts
// the rounds.
func (c *Chord) finishJoining() {
	c.mu.Lock()
	p := c.predecessor
	c.mu.Unlock()
	if p != nil {
		c.call(*p, "Chord.NewSuccessor", &chordapi.NewSuccessorArgs{Node: c.self}, &chordapi.Ack{})
	}
	c.FixFingers()
	c.maybeStartRounds()
}

// abortJoining takes this node out of the ring again.
func (c *Chord) abortJoining() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.phase = outside
	c.successors, c.predecessor = nil, nil
}

// Notify handles the message of a node that may be the predecessor. The node accepts it
// if it has no predecessor, or if args.Node is the present predecessor or closer than
// that. While the node is leaving or does not own its keys yet, it doesn't accept a new
// predecessor. The reply contains the predecessor that the node had before this message.
//
// The node then sends args.Node the keys that it does not own any more (Chord.Take), and
// keeps them until they have been accepted. A joining node receives a Take even if there
// are no keys.
func (c *Chord) Notify(args *chordapi.NotifyArgs, reply *chordapi.NotifyReply) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if p := c.predecessor; p != nil {
		reply.Predecessor, reply.HasPredecessor = *p, true
	}
	if c.phase != member {
		return
	}
	if !c.mayBePredecessor(args.Node) {
		return
	}
	reply.Accepted = true
	c.predecessor = &args.Node
	if items := c.foreignItems(); args.Joining || len(items) > 0 {
		go c.handOver(args.Node, items)
	}
}

// mayBePredecessor reports whether node comes directly before this node, as far as this node
// knows. c.mu must be held.
func (c *Chord) mayBePredecessor(node chordapi.Contact) bool {
	p := c.predecessor
	return p == nil || *p == node || Between(node.ID, p.ID, c.self.ID)
}

// foreignItems returns the stored items that this node does not own. c.mu must be held.
func (c *Chord) foreignItems() (items []chordapi.Item) {
	for _, key := range slices.Sorted(maps.Keys(c.items)) {
		if !c.owns(key) {
			items = append(items, chordapi.Item{Key: key, Value: c.items[key]})
		}
	}
	return items
}

// handOver sends items to the predecessor, and deletes them once it has stored them. If the
// predecessor has left in the meantime, the items are ours again and must stay.
func (c *Chord) handOver(to chordapi.Contact, items []chordapi.Item) {
	var reply chordapi.TakeReply
	if !c.call(to, "Chord.Take", &chordapi.TakeArgs{From: c.self, Items: items}, &reply) || !reply.Taken {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, item := range items {
		if !c.owns(item.Key) {
			delete(c.items, item.Key)
		}
	}
}

// Take stores every item that it receives, but if this node already has a value for a
// key, it keeps that value. With the first Take, a joining node becomes the owner of its
// keys. A node rejects the items if it is leaving, or if it isn't in a ring and so has no
// successor.
func (c *Chord) Take(args *chordapi.TakeArgs, reply *chordapi.TakeReply) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.phase == outside || c.phase == leaving {
		return
	}
	for _, item := range args.Items {
		if _, newer := c.items[item.Key]; !newer {
			c.items[item.Key] = item.Value
		}
	}
	reply.Taken = true
	if c.phase == joining {
		c.phase = member
		close(c.keysArrived)
	}
}

// NewSuccessor makes args.Node the successor if it is closer than the present one.
func (c *Chord) NewSuccessor(args *chordapi.NewSuccessorArgs, reply *chordapi.Ack) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.phase != outside && Between(args.Node.ID, c.self.ID, c.successors[0].ID) {
		c.successors = c.successorList(args.Node, c.successors)
	}
}

// Leave gives the node's keys to its successor and informs both neighbours
// (Chord.Leaving). From the beginning of the call, the node owns no keys and accepts
// none. After Leave has returned nil, the node is in no ring and may be switched off.
//
// It returns an error if the node is alone, or if no successor has accepted the keys. The
// node then stays in the ring and owns its keys again, and Leave may be called again.
func (c *Chord) Leave() error {
	if err := c.beginLeaving(); err != nil {
		return err
	}
	for range attempts {
		c.Stabilise()
		args := c.leavingArgs()
		var reply chordapi.LeavingReply
		if c.call(args.Successors[0], "Chord.Leaving", args, &reply) && reply.Taken {
			// The keys are safe. The predecessor only needs to learn its new successors.
			args.Items = nil
			if args.HasPredecessor {
				c.call(args.Predecessor, "Chord.Leaving", args, &chordapi.LeavingReply{})
			}
			c.finishLeaving()
			return nil
		}
		c.env.Clock().Sleep(pause)
	}
	c.abortLeaving()
	return errors.New("chord: leave: no successor has accepted the keys")
}

// beginLeaving makes this node stop serving its keys, unless nobody could take them over.
func (c *Chord) beginLeaving() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.phase != member {
		return errors.New("chord: leave: the node isn't a member of a ring")
	}
	if c.successors[0] == c.self {
		return errors.New("chord: leave: there is no other node in the ring")
	}
	c.phase = leaving
	return nil
}

// leavingArgs returns the message that this node sends when it leaves.
func (c *Chord) leavingArgs() *chordapi.LeavingArgs {
	c.mu.Lock()
	defer c.mu.Unlock()
	args := &chordapi.LeavingArgs{Node: c.self, Successors: c.successors}
	if c.predecessor != nil {
		args.Predecessor, args.HasPredecessor = *c.predecessor, true
	}
	for _, key := range slices.Sorted(maps.Keys(c.items)) {
		args.Items = append(args.Items, chordapi.Item{Key: key, Value: c.items[key]})
	}
	return args
}

// finishLeaving takes this node out of the ring once its successor has the keys.
func (c *Chord) finishLeaving() {
	c.mu.Lock()
	defer c.mu.Unlock()
	clear(c.items)
	c.phase = outside
	c.successors, c.predecessor = nil, nil
}

// abortLeaving makes this node serve its keys again.
func (c *Chord) abortLeaving() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.phase = member
}

// Leaving handles the message of a neighbour that leaves. The successor of args.Node
// stores its items, replacing any old copies. If args.Node was this node's predecessor,
// args.Predecessor becomes the new predecessor. Otherwise, args.Predecessor may replace the
// current predecessor only if it is closer. The predecessor of args.Node takes over its
// successors. In a ring of two nodes, this node is both neighbours.
//
// The node does not accept the items if it is leaving too, is in no ring, or has a
// predecessor between args.Node and itself. While it is joining, it may accept or refuse them.
func (c *Chord) Leaving(args *chordapi.LeavingArgs, reply *chordapi.LeavingReply) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.phase == outside {
		return
	}

	// As the leaver's successor, take over its keys and its predecessor.
	if c.phase != leaving && c.mayBePredecessor(args.Node) {
		c.inheritItems(args)
		reply.Taken = true
		if c.predecessor != nil && *c.predecessor == args.Node {
			c.predecessor = nil
			if args.HasPredecessor {
				c.predecessor = &args.Predecessor
			}
		}
	}

	// As either neighbour, stop routing lookups through the leaver.
	c.bypassLeaver(args)
}

// inheritItems stores a leaving node's items. They may include stale copies, because a node
// keeps the keys that it hands over until the reply to its Take arrives. If both nodes have
// a key, the one that comes first after the key owned it more recently, so its value wins.
// This works even if the leaver doesn't know its predecessor. c.mu must be held.
func (c *Chord) inheritItems(args *chordapi.LeavingArgs) {
	for _, item := range args.Items {
		_, haveValue := c.items[item.Key]
		weComeFirst := UpTo(Hash(item.Key, c.options.Bits), args.Node.ID, c.self.ID)
		if !haveValue || !weComeFirst {
			c.items[item.Key] = item.Value
		}
	}
}

// bypassLeaver removes a leaving node from the successor list and the finger table. c.mu must
// be held.
func (c *Chord) bypassLeaver(args *chordapi.LeavingArgs) {
	if i := slices.Index(c.successors, args.Node); i == 0 {
		c.successors = c.successorList(args.Successors[0], args.Successors[1:])
	} else if i > 0 {
		c.successors = slices.Concat(c.successors[:i], c.successors[i+1:])
	}
	for i, f := range c.fingers {
		if f == args.Node {
			c.fingers[i] = args.Successors[0]
		}
	}
}
