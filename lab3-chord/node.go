package chord

import (
	"distlabs/lab3-chord/chordapi"
	"distlabs/labrpc"
)

// A Chord is a node of a Chord ring. It owns the keys whose identifiers are in
// (predecessor, self], and implements [chordapi.DHT]. (Stoica et al. 2001)
//
// A new node is in no ring until Form has been called or Join has found its successor.
type Chord struct {
	// Your fields here (3C, 3D).
}

// NewChord returns a node that is in no ring. Other nodes can reach it only after
// NewChord has returned.
func NewChord(env *labrpc.Env, options chordapi.RingOptions) *Chord {
	// Your code here (3C).
	return &Chord{}
}

// Kill stops the node. It sends nothing after that. Kill may be called more than once.
func (c *Chord) Kill() {
	// Your code here (3C).
}

// State returns a copy of the node's tables. It does not wait for the network.
func (c *Chord) State() chordapi.RingState {
	// Your code here (3C).
	return chordapi.RingState{}
}

// Form makes the node part of a ring that consists of the given members, without sending
// any message. The members include this node and are in ascending order of their
// identifiers. Form fills the predecessor, the successor list and the finger table.
//
// If options.Stabilise is not zero, the node starts its rounds; see [Chord.Stabilise].
func (c *Chord) Form(members []chordapi.Contact) {
	// Your code here (3C, 3D).
}

// Lookup finds the owner of an identifier: the first node that is up and whose
// identifier is id or follows it. It avoids nodes that do not respond or are in no ring.
// It returns an error if no node is left to ask.
//
// This node calls all nodes on the path itself (Chord.Next), and finally the owner
// (Chord.Ping). If it has a predecessor and owns id itself, it may return immediately.
func (c *Chord) Lookup(id chordapi.ID) (chordapi.Lookup, error) {
	// Your code here (3C, 3D).
	return chordapi.Lookup{}, nil
}

// Owner returns the node that owns a key.
func (c *Chord) Owner(key string) (labrpc.NodeID, error) {
	// Your code here (3C).
	return 0, nil
}

// Put stores a value at the owner of its key (Chord.Store) and replaces an earlier one.
// While the ring changes, a key may have no owner. Put then tries again for about two
// seconds before it returns an error.
func (c *Chord) Put(key, value string) error {
	// Your code here (3C).
	return nil
}

// Get returns the value of a key from its owner (Chord.Fetch). If there is none, found
// is false. Like Put, it tries again while the ring changes.
func (c *Chord) Get(key string) (value string, found bool, err error) {
	// Your code here (3C).
	return "", false, nil
}

// FixFingers updates all rows of the finger table. It returns when this is done.
//
// Only a few rows need messages. A row has the same node as the previous row if it
// starts before that node. If a node looked up all rows one after another, a round would
// take seconds, and the ring would recover slowly.
func (c *Chord) FixFingers() {
	// Your code here (3C).
}

// Next replies with one step of a lookup; see [chordapi.NextReply].
func (c *Chord) Next(args *chordapi.NextArgs, reply *chordapi.NextReply) {
	// Your code here (3C).
}

// Neighbours replies with the node's predecessor and successors.
func (c *Chord) Neighbours(args *chordapi.NeighboursArgs, reply *chordapi.NeighboursReply) {
	// Your code here (3C).
}

// Ping reports whether the node is in a ring. A node that is joining is in the ring as
// soon as it has a successor. Otherwise the successor could forget it before the Take.
func (c *Chord) Ping(args *chordapi.PingArgs, reply *chordapi.PingReply) {
	// Your code here (3C).
}

// Store stores a value if the node owns its key. Different keys may have the same
// identifier.
//
// A node without a predecessor accepts all keys, unless it is joining, leaving or in no ring.
func (c *Chord) Store(args *chordapi.StoreArgs, reply *chordapi.StoreReply) {
	// Your code here (3C).
}

// Fetch replies with the value of a key if the node owns the key.
//
// As in Store, a node without a predecessor replies Mine for all keys, unless it is
// joining, leaving or in no ring.
func (c *Chord) Fetch(args *chordapi.FetchArgs, reply *chordapi.FetchReply) {
	// Your code here (3C).
}
