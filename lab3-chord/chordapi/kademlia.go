package chordapi

import "time"

// TreeOptions are the options of a Kademlia node. Only ID can differ between the
// nodes of a tree.
type TreeOptions struct {
	Bits  int // m: length of an identifier, 1 to MaxBits
	K     int // size of a bucket, and number of nodes that store a value; 20 in the paper
	Alpha int // number of concurrent requests of a lookup; 3 in the paper

	// ID is the node's identifier. If it is nil, the identifier is the hash of the
	// node's [Address].
	ID *ID

	// Refresh is the average interval at which a node refreshes its buckets and its
	// values. Zero means never. It is an hour in the paper.
	Refresh time.Duration
}

// The messages of Kademlia are Kademlia.Ping, Kademlia.FindNode, Kademlia.FindValue
// and Kademlia.Store. Each contains its sender, so that the receiver learns of it.

// HelloArgs requests the receiver's contact (Kademlia.Ping).
type HelloArgs struct {
	From Contact
}

// HelloReply names the node that answers.
type HelloReply struct {
	Node Contact
}

// FindNodeArgs requests the contacts that are closest to Target.
type FindNodeArgs struct {
	From   Contact
	Target ID
}

// FindNodeReply contains the K contacts of the receiver that are closest to the
// target, or all if there are fewer. The closest is the first.
type FindNodeReply struct {
	Contacts []Contact
}

// FindValueArgs requests the value of Key.
type FindValueArgs struct {
	From Contact
	Key  string
}

// FindValueReply contains the value if the receiver stores it. Otherwise it contains
// the contacts closest to the hash of the key, like a FindNodeReply.
type FindValueReply struct {
	Found    bool
	Value    string
	Contacts []Contact
}

// KeepArgs stores a value (Kademlia.Store).
type KeepArgs struct {
	From       Contact
	Key, Value string

	// Written is the time at which the Put of this value began, in nanoseconds since
	// 1970, by the clock of the node that called Put. Of two values of a key, the one
	// with the later time is kept.
	Written int64
}
