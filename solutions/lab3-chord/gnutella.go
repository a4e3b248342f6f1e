package chord

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/labrpc"
)

// A Servent is a peer of Gnutella. It is connected to a few other servents, its
// neighbours, and floods queries and pings.
type Servent struct {
	env   *labrpc.Env              // immutable
	id    labrpc.NodeID            // immutable
	o     chordapi.GnutellaOptions // immutable
	share chordapi.Share           // immutable

	ways     ways     // has its own lock
	searches searches // has its own lock
	over     atomic.Bool

	mu         sync.Mutex // protects the fields below
	neighbours []labrpc.NodeID
	heard      []labrpc.NodeID // the servents that have answered a ping
}

// NewServent returns a servent that shares the given files and has no neighbours.
func NewServent(env *labrpc.Env, o chordapi.GnutellaOptions, share chordapi.Share) *Servent {
	return &Servent{env: env, id: env.ID(), o: o, share: share}
}

// Start makes the servent ping its neighbours every Period until it is killed. If it has
// fewer than o.Neighbours, it also looks for more, and its pings start with o.TTL.
// Otherwise their TTL is 1. Start returns immediately. It is called once, when other
// nodes can reach the servent.
func (s *Servent) Start() { go s.lookAfterNeighbours() }

// Kill stops the servent. It sends nothing after that.
func (s *Servent) Kill() { s.over.Store(true) }

// Join connects the servent to known, and reports whether known has responded.
func (s *Servent) Join(known labrpc.NodeID) bool { return s.connect(known) }

// Neighbours returns the present neighbours, in any order.
func (s *Servent) Neighbours() []labrpc.NodeID {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.neighbours)
}

// Search floods a query with a TTL of o.TTL. Then it sleeps for the time wait, and returns
// the hits that have arrived, each file of each owner once. They may include files of this
// servent.
func (s *Servent) Search(query string, wait time.Duration) []chordapi.Hit {
	id := s.newID()
	s.searches.begin(id)
	s.ways.first(id, hop{s.id, "Servent.Hit"})
	s.flood("Servent.Query", &chordapi.QueryArgs{ID: id, TTL: s.o.TTL, From: s.id, Query: query}, s.id)
	s.env.Clock().Sleep(wait)
	return s.searches.end(id)
}

func (s *Servent) newID() chordapi.MessageID { return chordapi.MessageID(s.env.Rand().Uint64()) }

// lookAfterNeighbours pings every Period. Half a Period later it connects to servents
// that have answered, if there are too few neighbours.
func (s *Servent) lookAfterNeighbours() {
	for !s.over.Load() {
		s.ping()
		s.env.Clock().Sleep(s.o.Period / 2)
		s.seek()
		s.env.Clock().Sleep(s.o.Period - s.o.Period/2)
	}
}

func (s *Servent) ping() {
	ttl := 1
	if s.wants() {
		ttl = s.o.TTL
	}
	id := s.newID()
	s.ways.first(id, hop{s.id, "Servent.Pong"})
	s.flood("Servent.Ping", &chordapi.ServentPingArgs{ID: id, TTL: ttl, From: s.id}, s.id)
}

// wants reports whether the servent has too few neighbours.
func (s *Servent) wants() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return !s.over.Load() && len(s.neighbours) < s.o.Neighbours
}

// seek connects to known servents in random order until there are enough neighbours.
func (s *Servent) seek() {
	s.mu.Lock()
	others := slices.DeleteFunc(slices.Clone(s.heard), func(id labrpc.NodeID) bool { return slices.Contains(s.neighbours, id) })
	s.mu.Unlock()
	s.env.Rand().Shuffle(len(others), func(i, j int) { others[i], others[j] = others[j], others[i] })
	for _, other := range others {
		if !s.wants() {
			return
		}
		s.connect(other)
	}
}

func (s *Servent) connect(to labrpc.NodeID) bool {
	if !s.send(to, "Servent.Connect", &chordapi.ConnectArgs{From: s.id}) {
		return false
	}
	s.befriend(to)
	return true
}

// befriend makes a servent a neighbour.
func (s *Servent) befriend(id labrpc.NodeID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !slices.Contains(s.neighbours, id) {
		s.neighbours = append(s.neighbours, id)
	}
}

// hear records that a servent has answered a ping. s.mu must be held.
func (s *Servent) hear(id labrpc.NodeID) {
	if id != s.id && !slices.Contains(s.heard, id) {
		s.heard = append(s.heard, id)
	}
}

// send sends a message, and forgets the receiver if it does not respond.
func (s *Servent) send(to labrpc.NodeID, method string, args any) bool {
	if s.env.Peer(to).Call(method, args, &chordapi.Ack{}) {
		return true
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	is := func(id labrpc.NodeID) bool { return id == to }
	s.neighbours = slices.DeleteFunc(s.neighbours, is)
	s.heard = slices.DeleteFunc(s.heard, is)
	return false
}

// flood sends a question to all neighbours except the one that it came from.
func (s *Servent) flood(method string, args any, from labrpc.NodeID) {
	for _, to := range s.Neighbours() {
		if to != from {
			go s.send(to, method, args)
		}
	}
}

// answer sends an answer one step back.
func (s *Servent) answer(id chordapi.MessageID, args any) {
	if back, ok := s.ways.of(id); ok && back.to != s.id {
		go s.send(back.to, back.method, args)
	}
}

// Connect makes args.From a neighbour, even if the servent has enough.
func (s *Servent) Connect(args *chordapi.ConnectArgs, reply *chordapi.Ack) { s.befriend(args.From) }

// Ping handles a ping: the servent answers it with a pong, and forwards it.
func (s *Servent) Ping(args *chordapi.ServentPingArgs, reply *chordapi.Ack) {
	if !s.ways.first(args.ID, hop{args.From, "Servent.Pong"}) {
		return
	}
	s.answer(args.ID, &chordapi.ServentPongArgs{ID: args.ID, Servent: s.id})
	if args.TTL > 1 {
		s.flood("Servent.Ping", &chordapi.ServentPingArgs{ID: args.ID, TTL: args.TTL - 1, From: s.id}, args.From)
	}
}

// Pong handles the answer to a ping that this servent has sent or forwarded. It ignores
// any other pong.
func (s *Servent) Pong(args *chordapi.ServentPongArgs, reply *chordapi.Ack) {
	if back, ok := s.ways.of(args.ID); !ok || back.to != s.id {
		s.answer(args.ID, args)
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.hear(args.Servent)
}

// Query handles a query: the servent answers it with one Hit that contains all its
// matching files, if there are any, and forwards it.
func (s *Servent) Query(args *chordapi.QueryArgs, reply *chordapi.Ack) {
	if !s.ways.first(args.ID, hop{args.From, "Servent.Hit"}) {
		return
	}
	if hits := matching(args.Query, s.id, s.share.Bandwidth, s.share.Files()); hits != nil {
		s.answer(args.ID, &chordapi.HitArgs{ID: args.ID, Hits: hits})
	}
	if args.TTL > 1 {
		s.flood("Servent.Query", &chordapi.QueryArgs{ID: args.ID, TTL: args.TTL - 1, From: s.id, Query: args.Query}, args.From)
	}
}

// Hit handles the answer to a query that this servent has sent or forwarded. It ignores
// any other hit.
func (s *Servent) Hit(args *chordapi.HitArgs, reply *chordapi.Ack) {
	if !s.searches.add(args.ID, args.Hits) {
		s.answer(args.ID, args)
	}
}
