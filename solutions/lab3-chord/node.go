package chord

import (
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/labrpc"
)

// A Chord is a node of a Chord ring. It owns the keys whose identifiers are in
// (predecessor, self], and implements [chordapi.DHT]. (Stoica et al. 2001)
//
// A new node is in no ring until Form has been called or Join has found its successor.
type Chord struct {
	env     *labrpc.Env          // immutable
	options chordapi.RingOptions // immutable
	self    chordapi.Contact     // immutable
	over    chan struct{}        // closed by Kill
	end     sync.Once

	mu          sync.Mutex         // protects the fields below
	phase       phase              // see join.go
	keysArrived chan struct{}      // wakes Join when the phase changes from joining to member
	predecessor *chordapi.Contact  // nil if unknown
	successors  []chordapi.Contact // the nearest first; empty only while outside; never modified in place
	fingers     []chordapi.Contact // row i is fingers[i-1]
	items       map[string]string  // by key, because different keys may have the same identifier
}

// NewChord returns a node that is in no ring. Other nodes can reach it only after
// NewChord has returned.
func NewChord(env *labrpc.Env, options chordapi.RingOptions) *Chord {
	id := Hash(chordapi.Address(env.ID()), options.Bits)
	if options.ID != nil {
		id = *options.ID
	}
	return &Chord{env: env, options: options, self: chordapi.Contact{ID: id, Machine: env.ID()},
		over: make(chan struct{}), items: make(map[string]string)}
}

// Kill stops the node. It sends nothing after that. Kill may be called more than once.
func (c *Chord) Kill() { c.end.Do(func() { close(c.over) }) }

// State returns a copy of the node's tables. It does not wait for the network.
func (c *Chord) State() chordapi.RingState {
	c.mu.Lock()
	defer c.mu.Unlock()
	s := chordapi.RingState{Self: c.self, Successors: slices.Clone(c.successors), Fingers: slices.Clone(c.fingers),
		Keys: slices.Sorted(maps.Keys(c.items))}
	if c.predecessor != nil {
		s.Predecessor, s.HasPredecessor = *c.predecessor, true
	}
	return s
}

// Form makes the node part of a ring that consists of the given members, without sending
// any message. The members include this node and are in ascending order of their
// identifiers. Form fills the predecessor, the successor list and the finger table.
//
// If options.Stabilise is not zero, the node starts its rounds; see [Chord.Stabilise].
func (c *Chord) Form(members []chordapi.Contact) {
	count := len(members)
	// owner returns the index of the first member whose identifier is id or follows it.
	owner := func(id chordapi.ID) int {
		i, _ := slices.BinarySearchFunc(members, id, func(m chordapi.Contact, id chordapi.ID) int { return m.ID.Compare(id) })
		return i % count
	}
	me := owner(c.self.ID)
	var successors []chordapi.Contact
	for i := range min(c.options.Successors, max(count-1, 1)) {
		successors = append(successors, members[(me+1+i)%count])
	}
	predecessor := members[(me+count-1)%count]
	c.mu.Lock()
	c.phase = member
	c.predecessor = &predecessor
	c.successors = successors
	c.mu.Unlock()
	c.fillFingers(func(id chordapi.ID) (chordapi.Contact, bool) { return members[owner(id)], true })
	c.maybeStartRounds()
}

// Lookup finds the owner of an identifier: the first node that is up and whose
// identifier is id or follows it. It avoids nodes that do not respond or are in no ring.
// It returns an error if no node is left to ask.
//
// This node calls all nodes on the path itself (Chord.Next), and finally the owner
// (Chord.Ping). If it has a predecessor and owns id itself, it may return immediately.
func (c *Chord) Lookup(id chordapi.ID) (chordapi.Lookup, error) {
	return c.findOwner(c.self, id, c.ping)
}

// Owner returns the node that owns a key.
func (c *Chord) Owner(key string) (labrpc.NodeID, error) {
	found, err := c.Lookup(Hash(key, c.options.Bits))
	return found.Owner.Machine, err
}

// Put stores a value at the owner of its key (Chord.Store) and replaces an earlier one.
// While the ring changes, a key may have no owner. Put then tries again for about two
// seconds before it returns an error.
func (c *Chord) Put(key, value string) error {
	return c.atOwner(key, func(owner chordapi.Contact) (answered, mine bool) {
		var reply chordapi.StoreReply
		answered = c.call(owner, "Chord.Store", &chordapi.StoreArgs{Key: key, Value: value}, &reply)
		return answered, reply.Mine
	})
}

// Get returns the value of a key from its owner (Chord.Fetch). If there is none, found
// is false. Like Put, it tries again while the ring changes.
func (c *Chord) Get(key string) (value string, found bool, err error) {
	err = c.atOwner(key, func(owner chordapi.Contact) (answered, mine bool) {
		var reply chordapi.FetchReply
		answered = c.call(owner, "Chord.Fetch", &chordapi.FetchArgs{Key: key}, &reply)
		value, found = reply.Value, reply.Found
		return answered, reply.Mine
	})
	return value, found, err
}

// While the ring changes, operations are repeated.
const (
	attempts = 20
	pause    = 100 * time.Millisecond // between two attempts
	patience = time.Second            // how long a joining node waits for its keys
)

// atOwner calls visit for the owner of a key, and repeats this while the node does not
// own the key.
func (c *Chord) atOwner(key string, visit func(owner chordapi.Contact) (answered, mine bool)) error {
	for range attempts {
		mine := false
		c.findOwner(c.self, Hash(key, c.options.Bits), func(owner chordapi.Contact) (answered bool) {
			answered, mine = visit(owner)
			return answered
		})
		if mine {
			return nil
		}
		c.env.Clock().Sleep(pause)
	}
	return fmt.Errorf("chord: found no owner of %q", key)
}

// FixFingers updates all rows of the finger table. It returns when this is done.
//
// Only a few rows need messages. A row has the same node as the previous row if it
// starts before that node. If a node looked up all rows one after another, a round would
// take seconds, and the ring would recover slowly.
func (c *Chord) FixFingers() {
	c.fillFingers(func(id chordapi.ID) (chordapi.Contact, bool) {
		found, err := c.Lookup(id)
		return found.Owner, err == nil
	})
}

// fillFingers updates the finger table with the nodes that owner returns. If owner finds
// no node for a row, the row does not change.
func (c *Chord) fillFingers(owner func(chordapi.ID) (chordapi.Contact, bool)) {
	c.mu.Lock()
	if c.phase == outside {
		c.mu.Unlock()
		return
	}
	row := c.successors[0]
	for len(c.fingers) < c.options.Bits {
		c.fingers = append(c.fingers, row)
	}
	c.mu.Unlock()
	for i := 1; i <= c.options.Bits; i++ {
		if start := Start(c.self.ID, i, c.options.Bits); !UpTo(start, c.self.ID, row.ID) {
			found, ok := owner(start)
			if !ok {
				continue
			}
			row = found
		}
		c.mu.Lock()
		c.fingers[i-1] = row
		c.mu.Unlock()
	}
}

// Next replies with one step of a lookup; see [chordapi.NextReply].
func (c *Chord) Next(args *chordapi.NextArgs, reply *chordapi.NextReply) {
	*reply = c.lookupStep(args.ID, args.Avoid)
}

// Neighbours replies with the node's predecessor and successors.
func (c *Chord) Neighbours(args *chordapi.NeighboursArgs, reply *chordapi.NeighboursReply) {
	c.mu.Lock()
	defer c.mu.Unlock()
	reply.Successors = c.successors
	if c.predecessor != nil {
		reply.Predecessor, reply.HasPredecessor = *c.predecessor, true
	}
}

// Ping reports whether the node is in a ring. A node that is joining is in the ring as
// soon as it has a successor. Otherwise the successor could forget it before the Take.
func (c *Chord) Ping(args *chordapi.PingArgs, reply *chordapi.PingReply) {
	c.mu.Lock()
	defer c.mu.Unlock()
	reply.InRing = c.phase != outside
}

// Store stores a value if the node owns its key. Different keys may have the same
// identifier.
//
// A node without a predecessor accepts all keys, unless it is joining, leaving or in no ring.
func (c *Chord) Store(args *chordapi.StoreArgs, reply *chordapi.StoreReply) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if reply.Mine = c.owns(args.Key); reply.Mine {
		c.items[args.Key] = args.Value
	}
}

// Fetch replies with the value of a key if the node owns the key.
//
// As in Store, a node without a predecessor replies Mine for all keys, unless it is
// joining, leaving or in no ring.
func (c *Chord) Fetch(args *chordapi.FetchArgs, reply *chordapi.FetchReply) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if reply.Mine = c.owns(args.Key); reply.Mine {
		reply.Value, reply.Found = c.items[args.Key]
	}
}

// owns reports whether this node owns a key. c.mu must be held.
func (c *Chord) owns(key string) bool {
	return c.phase == member &&
		(c.predecessor == nil || UpTo(Hash(key, c.options.Bits), c.predecessor.ID, c.self.ID))
}
