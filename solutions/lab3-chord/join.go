package chord

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"distlabs/lab3-chord/chordapi"
	"distlabs/labrpc"
)

// Join adds the node to the ring of the node known. It returns nil when the node owns
// its keys and its predecessor has been informed. (Stoica et al. 2001, section 4.4)
//
// It returns an error if this fails or if another node has the same identifier. The node
// is then in no ring, and Join may be called again.
//
// If options.Stabilise is not zero, the node then starts its rounds; see
// [Chord.Stabilise].
func (c *Chord) Join(known labrpc.NodeID) error {
	found, err := c.find(chordapi.Contact{Machine: known}, c.self.ID, c.ping, c.self)
	if err != nil {
		return fmt.Errorf("chord: join through node %d: %w", known, err)
	}
	if found.Owner.ID == c.self.ID {
		return fmt.Errorf("chord: join through node %d: node %d already has the identifier %v", known, found.Owner.Machine, c.self.ID)
	}
	c.mu.Lock()
	c.successors = []chordapi.Contact{found.Owner}
	c.mu.Unlock()
	for range attempts {
		if c.stabilise() && c.awaitTake() {
			c.settle()
			return nil
		}
		c.env.Clock().Sleep(pause)
	}
	c.mu.Lock()
	c.successors, c.predecessor = nil, nil
	c.mu.Unlock()
	return fmt.Errorf("chord: join through node %d: no successor has sent the keys", known)
}

// awaitTake waits for the first Take. It returns false after a timeout.
func (c *Chord) awaitTake() bool {
	late := make(chan struct{})
	go func() {
		c.env.Clock().Sleep(patience)
		close(late)
	}()
	select {
	case <-c.given:
		return true
	case <-late:
		return false
	}
}

// settle informs the predecessor of this node, which owns its keys now.
func (c *Chord) settle() {
	c.mu.Lock()
	p := c.predecessor
	c.mu.Unlock()
	if p != nil {
		c.call(*p, "Chord.NewSuccessor", &chordapi.NewSuccessorArgs{Node: c.self}, &chordapi.Ack{})
	}
	c.FixFingers()
	c.begin()
}

// Leave gives the node's keys to its successor and informs both neighbours
// (Chord.Leaving). From the beginning of the call, the node owns no keys and accepts
// none. After Leave has returned nil, the node is in no ring and may be switched off.
//
// It returns an error if the node is alone, or if no successor has accepted the keys. The
// node then stays in the ring and owns its keys again, and Leave may be called again.
func (c *Chord) Leave() error {
	c.mu.Lock()
	if len(c.successors) == 0 || c.successors[0] == c.self {
		c.mu.Unlock()
		return errors.New("chord: leave: there is no other node in the ring")
	}
	c.leaving = true
	c.mu.Unlock()
	for range attempts {
		c.Stabilise()
		args := c.farewell()
		var reply chordapi.LeavingReply
		if c.call(args.Successors[0], "Chord.Leaving", args, &reply) && reply.Taken {
			args.Items = nil
			if args.HasPredecessor {
				c.call(args.Predecessor, "Chord.Leaving", args, &chordapi.LeavingReply{})
			}
			c.mu.Lock()
			defer c.mu.Unlock()
			c.successors, c.predecessor = nil, nil
			clear(c.items)
			return nil
		}
		c.env.Clock().Sleep(pause)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.leaving = false
	return errors.New("chord: leave: no successor has accepted the keys")
}

// farewell returns the message that this node sends when it leaves.
func (c *Chord) farewell() *chordapi.LeavingArgs {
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

// Notify handles the message of a node that may be the predecessor. The node accepts it
// if it has no predecessor, or if args.Node is the present predecessor or closer than
// that. While the node is leaving or does not own its keys yet, it accepts no
// predecessor.
//
// The node then sends args.Node the keys that it does not own any more (Chord.Take), and
// keeps them until they have been accepted. A joining node receives a Take even if there
// are no keys.
func (c *Chord) Notify(args *chordapi.NotifyArgs, reply *chordapi.NotifyReply) {
	c.mu.Lock()
	defer c.mu.Unlock()
	p := c.predecessor
	if p != nil {
		reply.Predecessor, reply.HasPredecessor = *p, true
	}
	if c.leaving || !c.inCharge {
		return
	}
	if p != nil && *p != args.Node && !Between(args.Node.ID, p.ID, c.self.ID) {
		return
	}
	reply.Accepted = true
	c.predecessor = &args.Node
	if items := c.foreign(); args.Joining || len(items) > 0 {
		go c.handOver(args.Node, items)
	}
}

// foreign returns the stored items that this node does not own. c.mu must be held.
func (c *Chord) foreign() (items []chordapi.Item) {
	for _, key := range slices.Sorted(maps.Keys(c.items)) {
		if !c.mine(key) {
			items = append(items, chordapi.Item{Key: key, Value: c.items[key]})
		}
	}
	return items
}

// handOver sends items to the predecessor, and deletes them after it has stored them.
func (c *Chord) handOver(to chordapi.Contact, items []chordapi.Item) {
	var reply chordapi.TakeReply
	if !c.call(to, "Chord.Take", &chordapi.TakeArgs{From: c.self, Items: items}, &reply) || !reply.Taken {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, item := range items {
		if !c.mine(item.Key) {
			delete(c.items, item.Key)
		}
	}
}

// NewSuccessor makes args.Node the successor if it is closer than the present one.
func (c *Chord) NewSuccessor(args *chordapi.NewSuccessorArgs, reply *chordapi.Ack) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.successors) > 0 && Between(args.Node.ID, c.self.ID, c.successors[0].ID) {
		c.successors = c.follow(args.Node, c.successors)
	}
}

// Take stores every item that it receives, but if this node already has a value for a
// key, it keeps that value. With the first Take, a joining node becomes the owner of its
// keys. A node rejects the items if it is leaving, or if it isn't in a ring and so has no
// successor.
func (c *Chord) Take(args *chordapi.TakeArgs, reply *chordapi.TakeReply) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.leaving || len(c.successors) == 0 {
		return
	}
	for _, item := range args.Items {
		if _, newer := c.items[item.Key]; !newer {
			c.items[item.Key] = item.Value
		}
	}
	reply.Taken = true
	if !c.inCharge {
		c.inCharge = true
		close(c.given)
	}
}

// Leaving handles the message of a neighbour that leaves. The successor of args.Node
// stores its items. If args.Node was this node's predecessor, args.Predecessor becomes the
// new predecessor. Otherwise, args.Predecessor may replace the current predecessor only if it
// is closer. The predecessor of args.Node takes over its successors.
//
// The node does not accept the items if it is leaving too, is in no ring, or has a
// predecessor between args.Node and itself. While it is joining, it may accept or refuse them.
func (c *Chord) Leaving(args *chordapi.LeavingArgs, reply *chordapi.LeavingReply) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.successors) == 0 {
		return
	}
	if p := c.predecessor; !c.leaving && (p == nil || *p == args.Node || Between(args.Node.ID, p.ID, c.self.ID)) {
		c.inheritItems(args)
		reply.Taken = true
		if p != nil && *p == args.Node {
			c.predecessor = nil
			if args.HasPredecessor {
				c.predecessor = &args.Predecessor
			}
		}
	}
	if i := slices.Index(c.successors, args.Node); i == 0 {
		c.successors = c.follow(args.Successors[0], args.Successors[1:])
	} else if i > 0 {
		c.successors = slices.Concat(c.successors[:i], c.successors[i+1:])
	}
	for i, f := range c.fingers {
		if f == args.Node {
			c.fingers[i] = args.Successors[0]
		}
	}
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
