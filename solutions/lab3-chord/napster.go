package chord

import (
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/labrpc"
)

// An Index is Napster's central server. It stores which peers are up and which files
// they share, but not the files themselves.
//
// It removes a peer that leaves, and a peer that has been silent for longer than Expiry.
// After a restart it is empty until the peers register again.
type Index struct{ catalogue *catalogue }

// NewIndex returns an empty index.
func NewIndex(env *labrpc.Env, o chordapi.NapsterOptions) *Index {
	return &Index{newCatalogue(env, o.Expiry)}
}

// Register stores the files of args.From and replaces those that it registered before.
func (x *Index) Register(args *chordapi.RegisterArgs, reply *chordapi.Ack) { x.catalogue.put(args) }

// Leave removes args.From.
func (x *Index) Leave(args *chordapi.LeaveArgs, reply *chordapi.Ack) { x.catalogue.remove(args.From) }

// Query replies with all matching files. A file that several peers share occurs once for
// each of them. The order is not specified.
func (x *Index) Query(args *chordapi.IndexQueryArgs, reply *chordapi.IndexQueryReply) {
	reply.Hits = x.catalogue.search(args.Query)
}

// A catalogue stores the files of many peers. It removes a peer that has been silent for
// longer than expiry.
type catalogue struct {
	env    *labrpc.Env   // immutable
	expiry time.Duration // immutable

	mu      sync.Mutex
	entries map[labrpc.NodeID]entry // protected by mu
}

// An entry contains the files of one peer and the time of its last registration.
type entry struct {
	bandwidth int
	files     []chordapi.File
	at        time.Time
}

func newCatalogue(env *labrpc.Env, expiry time.Duration) *catalogue {
	return &catalogue{env: env, expiry: expiry, entries: make(map[labrpc.NodeID]entry)}
}

func (c *catalogue) put(args *chordapi.RegisterArgs) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.entries[args.From] = entry{args.Bandwidth, args.Files, c.env.Clock().Now()}
}

func (c *catalogue) remove(peer labrpc.NodeID) {
	c.mu.Lock()
	defer c.mu.Unlock()
	delete(c.entries, peer)
}

func (c *catalogue) search(query string) (hits []chordapi.Hit) {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := c.env.Clock().Now()
	maps.DeleteFunc(c.entries, func(_ labrpc.NodeID, e entry) bool { return now.Sub(e.at) > c.expiry })
	for _, peer := range slices.Sorted(maps.Keys(c.entries)) {
		e := c.entries[peer]
		hits = append(hits, matching(query, peer, e.bandwidth, e.files)...)
	}
	return hits
}

// A Sharer is a peer of Napster. It shares files, and uses the index to find those of
// others.
type Sharer struct {
	env   *labrpc.Env             // immutable
	o     chordapi.NapsterOptions // immutable
	index *labrpc.ClientEnd       // immutable
	share chordapi.Share          // immutable
	over  atomic.Bool             // has left or was killed
}

// NewSharer returns a peer that shares the given files and has not registered yet.
func NewSharer(env *labrpc.Env, o chordapi.NapsterOptions, share chordapi.Share) *Sharer {
	return &Sharer{env: env, o: o, index: env.Peer(o.Index), share: share}
}

// Start registers the peer, and then again every Period until it leaves or is killed. It
// returns immediately. It is called once, when other nodes can reach the peer.
func (s *Sharer) Start() { go s.run() }

func (s *Sharer) run() {
	args := &chordapi.RegisterArgs{From: s.env.ID(), Bandwidth: s.share.Bandwidth, Files: s.share.Files()}
	for !s.over.Load() {
		go s.index.Call("Index.Register", args, &chordapi.Ack{})
		if !s.env.Sleep(s.o.Period) {
			return
		}
	}
}

// Kill stops the peer. It sends nothing after that.
func (s *Sharer) Kill() { s.over.Store(true) }

// Leave removes the peer from the index, after which it does not register again. It
// returns when the index has replied or the call has failed.
func (s *Sharer) Leave() {
	s.Kill()
	s.index.Call("Index.Leave", &chordapi.LeaveArgs{From: s.env.ID()}, &chordapi.Ack{})
}

// Search sends the query to the index, once, and returns the hits. They may include
// files of this peer. If the index does not reply, ok is false.
func (s *Sharer) Search(query string) (hits []chordapi.Hit, ok bool) {
	var reply chordapi.IndexQueryReply
	ok = s.index.Call("Index.Query", &chordapi.IndexQueryArgs{Query: query}, &reply)
	return reply.Hits, ok
}
