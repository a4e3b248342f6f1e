package chord

import (
	"distlabs/lab3-chord/chordapi"
	"distlabs/labrpc"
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
	// Your code here (3C, 3D).
	return nil
}

// Leave gives the node's keys to its successor and informs both neighbours
// (Chord.Leaving). From the beginning of the call, the node owns no keys and accepts
// none. After Leave has returned nil, the node is in no ring and may be switched off.
//
// It returns an error if the node is alone, or if no successor has accepted the keys. The
// node then stays in the ring and owns its keys again, and Leave may be called again.
func (c *Chord) Leave() error {
	// Your code here (3D).
	return nil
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
	// Your code here (3C).
}

// NewSuccessor makes args.Node the successor if it is closer than the present one.
func (c *Chord) NewSuccessor(args *chordapi.NewSuccessorArgs, reply *chordapi.Ack) {
	// Your code here (3C).
}

// Take stores every item that it receives, but if this node already has a value for a
// key, it keeps that value. With the first Take, a joining node becomes the owner of its
// keys. A node rejects the items if it is leaving, or if it isn't in a ring and so has no
// successor.
func (c *Chord) Take(args *chordapi.TakeArgs, reply *chordapi.TakeReply) {
	// Your code here (3C).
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
	// Your code here (3D).
}
