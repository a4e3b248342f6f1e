package chord

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/labrpc"
)

// A Supernode is an index for its ordinary nodes, and exchanges queries with other
// supernodes. Its index also contains its own files.
type Supernode struct {
	env        *labrpc.Env           // immutable
	id         labrpc.NodeID         // immutable
	o          chordapi.KazaaOptions // immutable
	share      chordapi.Share        // immutable
	neighbours []labrpc.NodeID       // immutable

	children *catalogue // has its own lock
	ways     ways       // has its own lock
}

// NewSupernode returns a supernode without ordinary nodes. Its neighbours are supernodes
// and do not change.
func NewSupernode(env *labrpc.Env, o chordapi.KazaaOptions, share chordapi.Share, neighbours []labrpc.NodeID) *Supernode {
	return &Supernode{env: env, id: env.ID(), o: o, share: share, neighbours: neighbours, children: newCatalogue(env, o.Expiry)}
}

// Kill stops the supernode. It sends nothing after that.
func (s *Supernode) Kill() {} // it only answers

// Publish stores the files of an ordinary node and replaces those that it published
// before. It replies with the supernode's neighbours. The files are removed after the
// node has been silent for longer than Expiry.
func (s *Supernode) Publish(args *chordapi.RegisterArgs, reply *chordapi.PublishReply) {
	s.children.put(args)
	reply.Supernodes = s.neighbours
}

// Search searches the supernode's index for an ordinary node, and floods the query among
// the supernodes with a TTL of o.TTL. All hits are sent to args.From.
func (s *Supernode) Search(args *chordapi.SearchArgs, reply *chordapi.Ack) {
	s.process(&chordapi.QueryArgs{ID: args.ID, TTL: s.o.TTL, From: s.id, Query: args.Query}, hop{args.From, "OrdinaryNode.Hit"})
}

// Query handles a query from another supernode: the supernode answers it with one Hit
// that contains all matching files of its index, if there are any, and forwards it.
func (s *Supernode) Query(args *chordapi.QueryArgs, reply *chordapi.Ack) {
	s.process(&chordapi.QueryArgs{ID: args.ID, TTL: args.TTL - 1, From: s.id, Query: args.Query}, hop{args.From, "Supernode.Hit"})
}

// process handles a new question: it answers with the matching files and forwards next
// if its TTL is not used up.
func (s *Supernode) process(next *chordapi.QueryArgs, back hop) {
	if !s.ways.first(next.ID, back) {
		return
	}
	hits := append(s.children.search(next.Query), matching(next.Query, s.id, s.share.Bandwidth, s.share.Files())...)
	if hits != nil {
		s.answer(&chordapi.HitArgs{ID: next.ID, Hits: hits})
	}
	if next.TTL < 1 {
		return
	}
	for _, to := range s.neighbours {
		if to != back.to {
			go s.env.Peer(to).Call("Supernode.Query", next, &chordapi.Ack{})
		}
	}
}

// Hit forwards the answer to a query back along the path of the query, and finally to
// the ordinary node that started the search.
func (s *Supernode) Hit(args *chordapi.HitArgs, reply *chordapi.Ack) { s.answer(args) }

// answer sends an answer one step back.
func (s *Supernode) answer(args *chordapi.HitArgs) {
	if back, ok := s.ways.of(args.ID); ok {
		go s.env.Peer(back.to).Call(back.method, args, &chordapi.Ack{})
	}
}

// An OrdinaryNode is a peer of KaZaA that belongs to one supernode. It receives no
// queries, because its supernode answers them.
type OrdinaryNode struct {
	env   *labrpc.Env           // immutable
	o     chordapi.KazaaOptions // immutable
	share chordapi.Share        // immutable

	searches searches // has its own lock
	over     atomic.Bool

	mu         sync.Mutex      // protects the fields below
	belongs    bool            // whether the node belongs to supernodes[0]
	supernodes []labrpc.NodeID // the known ones, in the order in which the node tries them
}

// NewOrdinaryNode returns a node that shares the given files and belongs to no supernode
// yet. It can use the given supernodes, of which there is at least one.
func NewOrdinaryNode(env *labrpc.Env, o chordapi.KazaaOptions, share chordapi.Share, supernodes []labrpc.NodeID) *OrdinaryNode {
	return &OrdinaryNode{env: env, o: o, share: share, supernodes: slices.Clone(supernodes)}
}

// Start publishes the node's files to the first supernode that responds, and then every
// Period until the node is killed. If its supernode does not respond any more, the node
// publishes them to another one, which may be one that supernodes have named. Start
// returns immediately. It is called once, when other nodes can reach this node.
func (n *OrdinaryNode) Start() { go n.run() }

func (n *OrdinaryNode) run() {
	for !n.over.Load() {
		n.publish()
		n.env.Clock().Sleep(n.o.Period)
	}
}

// publish sends the node's files to its supernode, or to the next one that responds. It
// returns false if none responds.
func (n *OrdinaryNode) publish() bool {
	args := &chordapi.RegisterArgs{From: n.env.ID(), Bandwidth: n.share.Bandwidth, Files: n.share.Files()}
	for _, s := range n.known() {
		var reply chordapi.PublishReply
		if n.env.Peer(s).Call("Supernode.Publish", args, &reply) {
			n.join(s, reply.Supernodes)
			return true
		}
		n.quit(s)
	}
	return false
}

// known returns the known supernodes, the node's own first.
func (n *OrdinaryNode) known() []labrpc.NodeID {
	n.mu.Lock()
	defer n.mu.Unlock()
	return slices.Clone(n.supernodes)
}

// join makes s the node's supernode, and adds the others that s has named.
func (n *OrdinaryNode) join(s labrpc.NodeID, others []labrpc.NodeID) {
	n.mu.Lock()
	defer n.mu.Unlock()
	i := slices.Index(n.supernodes, s)
	n.supernodes = slices.Insert(slices.Delete(n.supernodes, i, i+1), 0, s)
	n.belongs = true
	for _, other := range others {
		if !slices.Contains(n.supernodes, other) {
			n.supernodes = append(n.supernodes, other)
		}
	}
}

// quit moves s, which does not respond, to the end of the list.
func (n *OrdinaryNode) quit(s labrpc.NodeID) {
	n.mu.Lock()
	defer n.mu.Unlock()
	i := slices.Index(n.supernodes, s)
	n.belongs = n.belongs && i > 0
	n.supernodes = append(slices.Delete(n.supernodes, i, i+1), s)
}

// Kill stops the node. It sends nothing after that.
func (n *OrdinaryNode) Kill() { n.over.Store(true) }

// Supernode returns the node's supernode, which is the last one that has responded. It
// returns false if none has responded yet, and may do so if none responds any more.
func (n *OrdinaryNode) Supernode() (labrpc.NodeID, bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if !n.belongs {
		return 0, false
	}
	return n.supernodes[0], true
}

// Search sends the query to the node's supernode. When the supernode has acknowledged it,
// Search sleeps for the time wait, and then returns the hits that have arrived, each file
// of each owner once. They may include files of this node.
//
// If the supernode does not respond, the node first publishes its files to another one and
// sends the query there with a new ID. If none responds, Search returns no hits.
func (n *OrdinaryNode) Search(query string, wait time.Duration) []chordapi.Hit {
	for {
		// The supernode may have forwarded the query before it crashed. So each attempt is a new one.
		id := chordapi.MessageID(n.env.Rand().Uint64())
		n.searches.begin(id)
		args := &chordapi.SearchArgs{ID: id, From: n.env.ID(), Query: query}
		s, ok := n.Supernode()
		if ok && n.env.Peer(s).Call("Supernode.Search", args, &chordapi.Ack{}) {
			n.env.Clock().Sleep(wait)
			return n.searches.end(id)
		}
		n.searches.end(id)
		if !n.publish() {
			return nil
		}
	}
}

// Hit handles the answer to a search of this node. It ignores answers to searches that
// have ended.
func (n *OrdinaryNode) Hit(args *chordapi.HitArgs, reply *chordapi.Ack) {
	n.searches.add(args.ID, args.Hits)
}
