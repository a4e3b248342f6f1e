package chordapi

import "time"

// RingOptions are the options of a Chord node. Only ID can differ between the nodes
// of a ring.
type RingOptions struct {
	Bits       int // m: length of an identifier, 1 to MaxBits
	Successors int // r: length of a successor list, at least 1

	// ID is the node's identifier. If it is nil, the identifier is the hash of the
	// node's [Address].
	ID *ID

	// Stabilise is the average interval between the rounds in which a node repairs
	// its tables. Zero means that there are no rounds.
	Stabilise time.Duration
}

// A RingState is a copy of the tables of a node.
//
// A node that is alone in its ring is its own successor and predecessor. A node that
// is in no ring has no successors.
type RingState struct {
	Self           Contact
	Predecessor    Contact
	HasPredecessor bool      // if false, no predecessor is known
	Successors     []Contact // the nearest first, each once, without the node itself unless it is alone
	Fingers        []Contact // row i of the finger table is Fingers[i-1]
	Keys           []string  // the keys whose values the node stores, in ascending order
}

// A Lookup is the result of a lookup.
type Lookup struct {
	Owner    Contact // the key's owner, which was up during the lookup
	Hops     int     // the number of steps from this node to the owner's predecessor; 0 if this node is that predecessor
	Timeouts int     // calls without a reply; you may leave this at 0
}

// The messages of Chord are Chord.Next, Chord.Neighbours, Chord.Notify,
// Chord.NewSuccessor, Chord.Take, Chord.Leaving, Chord.Ping, Chord.Store and
// Chord.Fetch.

// NextArgs requests one step of the lookup of ID.
type NextArgs struct {
	ID    ID
	Avoid []Contact // nodes that did not respond; the reply must not name them
}

// NextReply is the answer of a node n to NextArgs. Let s be the first successor of n
// that is not in Avoid. If the ID is in (n, s], Done is true and Node is s, the owner.
// Otherwise Node is the node closest before the ID, in (n, ID), among the fingers and
// successors of n that are not in Avoid.
//
// If all successors of n are in Avoid, or n is in no ring, Lost is true.
type NextReply struct {
	Done, Lost bool
	Node       Contact
}

// NeighboursArgs requests the neighbours of a node on the ring.
type NeighboursArgs struct{}

// NeighboursReply contains the neighbours of a node.
type NeighboursReply struct {
	Predecessor    Contact
	HasPredecessor bool      // if false, no predecessor is known
	Successors     []Contact // the nearest first; empty if the node is in no ring
}

// NotifyArgs informs the receiver that Node may be its predecessor.
type NotifyArgs struct {
	Node    Contact
	Joining bool // Node owns no keys yet, and waits for a Take
}

// NotifyReply reports whether Node is the predecessor now.
type NotifyReply struct {
	Accepted       bool
	Predecessor    Contact // the predecessor before this message
	HasPredecessor bool    // if false, there was none
}

// NewSuccessorArgs informs the receiver that Node has joined and may be its successor.
type NewSuccessorArgs struct {
	Node Contact
}

// Ack is an empty reply.
type Ack struct{}

// An Item is a key and its value.
type Item struct {
	Key, Value string
}

// TakeArgs carries the keys that now belong to the sender's predecessor. It is sent to a
// joining node even if there are none, because the node owns its keys only from then on.
type TakeArgs struct {
	From  Contact
	Items []Item // in ascending order of their keys
}

// TakeReply reports whether the receiver has stored the items. If not, From keeps them.
type TakeReply struct {
	Taken bool
}

// LeavingArgs informs the neighbours of Node that it leaves. Only the message to its
// successor contains the items that Node stores.
type LeavingArgs struct {
	Node           Contact
	Predecessor    Contact // of Node
	HasPredecessor bool    // if false, no predecessor is known
	Successors     []Contact
	Items          []Item // in ascending order of their keys
}

// LeavingReply reports whether the successor of Node has stored the items. If not, Node
// must update its successor list and try again. Node ignores the reply of its
// predecessor, which receives no items.
type LeavingReply struct {
	Taken bool
}

// PingArgs checks whether a node is up.
type PingArgs struct{}

// PingReply reports whether the node is in a ring, which means that it has a successor.
// After a crash and a restart it is in none.
type PingReply struct {
	InRing bool
}

// StoreArgs stores a value at the owner of its key.
type StoreArgs struct {
	Key, Value string
}

// StoreReply reports whether the value has been stored. If Mine is false, the
// receiver does not own the key at present.
type StoreReply struct {
	Mine bool
}

// FetchArgs requests a value from the owner of its key.
type FetchArgs struct {
	Key string
}

// FetchReply contains the value if Found is true. If Mine is false, the receiver does
// not own the key at present.
type FetchReply struct {
	Mine, Found bool
	Value       string
}
