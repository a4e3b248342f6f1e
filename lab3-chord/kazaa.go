package chord

import (
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/labrpc"
)

// A Supernode is an index for its ordinary nodes, and exchanges queries with other
// supernodes. Its index also contains its own files.
type Supernode struct {
	// Your fields here (3A).
}

// NewSupernode returns a supernode without ordinary nodes. Its neighbours are supernodes
// and do not change.
func NewSupernode(env *labrpc.Env, o chordapi.KazaaOptions, share chordapi.Share, neighbours []labrpc.NodeID) *Supernode {
	// Your code here (3A).
	return &Supernode{}
}

// Kill stops the supernode. It sends nothing after that.
func (s *Supernode) Kill() {
	// Your code here (3A).
}

// Publish stores the files of an ordinary node and replaces those that it published
// before. It replies with the supernode's neighbours. The files are removed after the
// node has been silent for longer than Expiry.
func (s *Supernode) Publish(args *chordapi.RegisterArgs, reply *chordapi.PublishReply) {
	// Your code here (3A).
}

// Search searches the supernode's index for an ordinary node, and floods the query among
// the supernodes with a TTL of o.TTL. All hits are sent to args.From.
func (s *Supernode) Search(args *chordapi.SearchArgs, reply *chordapi.Ack) {
	// Your code here (3A).
}

// Query handles a query from another supernode: the supernode answers it with one Hit
// that contains all matching files of its index, if there are any, and forwards it.
func (s *Supernode) Query(args *chordapi.QueryArgs, reply *chordapi.Ack) {
	// Your code here (3A).
}

// Hit forwards the answer to a query back along the path of the query, and finally to
// the ordinary node that started the search.
func (s *Supernode) Hit(args *chordapi.HitArgs, reply *chordapi.Ack) {
	// Your code here (3A).
}

// An OrdinaryNode is a peer of KaZaA that belongs to one supernode. It receives no
// queries, because its supernode answers them.
type OrdinaryNode struct {
	// Your fields here (3A).
}

// NewOrdinaryNode returns a node that shares the given files and belongs to no supernode
// yet. It can use the given supernodes, of which there is at least one.
func NewOrdinaryNode(env *labrpc.Env, o chordapi.KazaaOptions, share chordapi.Share, supernodes []labrpc.NodeID) *OrdinaryNode {
	// Your code here (3A).
	return &OrdinaryNode{}
}

// Start publishes the node's files to the first supernode that responds, and then every
// Period until the node is killed. If its supernode does not respond any more, the node
// publishes them to another one, which may be one that supernodes have named. Start
// returns immediately. It is called once, when other nodes can reach this node.
func (n *OrdinaryNode) Start() {
	// Your code here (3A).
}

// Kill stops the node. It sends nothing after that.
func (n *OrdinaryNode) Kill() {
	// Your code here (3A).
}

// Supernode returns the node's supernode, which is the last one that has responded. It
// returns false if none has responded yet, and may do so if none responds any more.
func (n *OrdinaryNode) Supernode() (labrpc.NodeID, bool) {
	// Your code here (3A).
	return 0, false
}

// Search sends the query to the node's supernode. When the supernode has acknowledged it,
// Search sleeps for the time wait, and then returns the hits that have arrived, each file
// of each owner once. They may include files of this node.
//
// If the supernode does not respond, the node first publishes its files to another one and
// sends the query there with a new ID. If none responds, Search returns no hits.
func (n *OrdinaryNode) Search(query string, wait time.Duration) []chordapi.Hit {
	// Your code here (3A).
	return nil
}

// Hit handles the answer to a search of this node. It ignores answers to searches that
// have ended.
func (n *OrdinaryNode) Hit(args *chordapi.HitArgs, reply *chordapi.Ack) {
	// Your code here (3A).
}
