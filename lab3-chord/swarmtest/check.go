package swarmtest

import (
	"crypto/sha1"
	"maps"
	"slices"
	"sync"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/peertest"
	"distlabs/labrpc"
	"distlabs/labrpc/about"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/trace"
)

// grace is how long a peer may take to inform its neighbours after a decision. During
// this time, more of them may be unchoked, and choked ones may still request chunks.
const grace = 200 * time.Millisecond

// A SwarmChecker checks the messages of a swarm: [SenderHasIt], [ChunksAreChecked],
// [UplinkIsALine], [UnchokeSlots], [ChokedGetNothing], [OneAtATime] and [RarestFirst], as far as a chunk is
// requested from several neighbours. It also records what the peers know of each other.
type SwarmChecker struct {
	meta     chordapi.Metainfo     // immutable
	o        chordapi.SwarmOptions // immutable
	played   map[int]bool          // immutable
	tolerate Slips                 // set before the first event

	mu       sync.Mutex // protects the fields below
	peers    []*peer    // by node, with the tracker
	links    map[[2]int]*link
	requests map[int64]*upload // in flight, by call
	news     map[int64][]int   // the chunks that a message announces, by the event that sent it
}

// A peer is the state of a peer.
type peer struct {
	held, has []bool       // the chunks that it has after each start, and now
	fooled    map[int]bool // the chunks of which it has received a corrupted copy
	got       int          // number of correct chunks that it has received
	sent      []int        // the chunks that it has sent
	received  peertest.Moment
	uploaded  time.Duration // when it sent its last chunk
	down      bool
	born      peertest.Moment // its last restart
	open      map[int]bool    // the neighbours that are up and to which it has sent an Unchoke
	over      *trace.Event    // the Unchoke since which these are too many; nil if they are not
}

// A link is what one peer has sent to another one.
type link struct {
	shut     peertest.Moment // its last Choke was sent
	unchoked bool            // an Unchoke has arrived, and no Choke after it
	opened   peertest.Moment // its last Unchoke arrived
	closed   peertest.Moment // its last Choke arrived
	total    time.Duration   // how long the receiver had been unchoked before that
	chunks   map[int]bool    // those that it has announced
}

// An upload is a call of Torrent.Request.
type upload struct {
	peertest.Moment // when it was sent
	from, to, chunk int
	arrived         time.Duration
	right           bool // whether the reply contains the correct chunk
	lost            bool // the receiver is down, and the sender may know it from another message
}

// NewSwarmChecker returns a checker for a swarm in which held contains the chunks that
// each peer has at the start. Messages of the played peers, which are scripted, are not
// checked.
func NewSwarmChecker(meta chordapi.Metainfo, o chordapi.SwarmOptions, held map[labrpc.NodeID][][]byte,
	played ...labrpc.NodeID) *SwarmChecker {
	j := &SwarmChecker{
		meta:     meta,
		o:        o,
		played:   make(map[int]bool),
		links:    make(map[[2]int]*link),
		requests: make(map[int64]*upload),
		news:     make(map[int64][]int),
	}
	for _, p := range played {
		j.played[int(p)] = true
	}
	last := o.Tracker
	for p := range held {
		last = max(last, p)
	}
	for p := range 1 + last {
		has := make([]bool, len(meta.Chunks))
		for i, data := range held[p] {
			has[i] = data != nil
		}
		j.peers = append(j.peers, &peer{
			held:   has,
			has:    slices.Clone(has),
			fooled: make(map[int]bool),
			open:   make(map[int]bool),
		})
	}
	return j
}

// link returns what one peer has sent to another one.
func (j *SwarmChecker) link(from, to int) *link {
	pair := [2]int{from, to}
	if j.links[pair] == nil {
		j.links[pair] = &link{chunks: make(map[int]bool)}
	}
	return j.links[pair]
}

// state returns a copy of the present state of a peer. Its maps must not be used.
func (j *SwarmChecker) state(p labrpc.NodeID) peer {
	j.mu.Lock()
	defer j.mu.Unlock()
	return *j.peers[p]
}

// between returns a copy of what one peer has sent to another one.
func (j *SwarmChecker) between(from, to labrpc.NodeID) link {
	j.mu.Lock()
	defer j.mu.Unlock()
	l := *j.link(int(from), int(to))
	l.chunks = maps.Clone(l.chunks)
	return l
}

// Observe checks an event.
func (j *SwarmChecker) Observe(e *trace.Event) error {
	j.mu.Lock()
	defer j.mu.Unlock()
	if b := j.observe(e); b != nil {
		return b
	}
	return nil
}

func (j *SwarmChecker) observe(e *trace.Event) *trace.RuleError {
	switch e.Kind {
	case trace.Crash:
		j.crash(e)
		return nil
	case trace.Restart:
		j.peers[e.Node].down = false
		j.peers[e.Node].born = peertest.MomentOf(e)
		return nil
	}
	if e.Kind == trace.Send && !j.played[e.Node] {
		if b := j.slots(e); b != nil {
			return b
		}
	}
	switch e.Method {
	case "Torrent.Request":
		return j.request(e)
	case "Torrent.Unchoke", "Torrent.Choke":
		j.choke(e, e.Method == "Torrent.Unchoke")
	case "Torrent.Have", "Torrent.Handshake":
		switch {
		case e.Kind == trace.Send && (!e.Reply || e.Method == "Torrent.Handshake"):
			return j.claim(e)
		case e.Kind == trace.Deliver:
			for _, i := range j.news[e.Cause] {
				j.link(e.From, e.To).chunks[i] = true
			}
		}
	}
	return nil
}

// chunksOf returns the numbers of the chunks in a bitfield.
func chunksOf(have []bool) (out []int) {
	for i, has := range have {
		if has {
			out = append(out, i)
		}
	}
	return out
}

// crash removes the state of a crashed peer. Other peers may notice the crash late or
// never, so a peer that is down has no slot, even if an Unchoke is sent to it.
func (j *SwarmChecker) crash(e *trace.Event) {
	p := j.peers[e.Node]
	p.down = true
	p.has = slices.Clone(p.held)
	clear(p.fooled)
	clear(p.open)
	for other, q := range j.peers {
		delete(q.open, e.Node)
		j.recount(other, e)
	}
	for pair, l := range j.links {
		if pair[1] == e.Node {
			l.unchoked = false
			l.closed = peertest.Moment{}
		}
		if pair[0] == e.Node || pair[1] == e.Node {
			clear(l.chunks)
		}
	}
	for call, r := range j.requests {
		switch e.Node {
		case r.from:
			delete(j.requests, call) // the receiver may not know of the crash
		case r.to:
			r.lost = true
		}
	}
}

// claim checks that a peer has all chunks that it announces.
func (j *SwarmChecker) claim(e *trace.Event) *trace.RuleError {
	var args struct { // the fields of HaveArgs, HandshakeArgs and HandshakeReply
		Chunks []int
		Have   []bool
	}
	if err := e.Payload.Unmarshal(&args); err != nil {
		return simtest.Unreadable(e, err)
	}
	chunks := append(args.Chunks, chunksOf(args.Have)...)
	j.news[e.ID] = chunks
	for _, i := range chunks {
		if j.played[e.Node] {
			break
		}
		if b := j.possession(e, i, "announced"); b != nil {
			return b
		}
	}
	return nil
}

// possession checks that a peer has a chunk that it sends or announces. If it has received only a corrupted copy, it
// violates [ChunksAreChecked], and otherwise [SenderHasIt].
func (j *SwarmChecker) possession(e *trace.Event, i int, does string) *trace.RuleError {
	p := j.peers[e.Node]
	switch {
	case i >= 0 && i < len(j.meta.Chunks) && p.has[i]:
		return nil
	case p.fooled[i]:
		return Rules.BrokenAt(ChunksAreChecked, e,
			"peer %d %s chunk %d, but it has only received a corrupted copy",
			e.Node, does, about.Value(e.Node, "corrupted chunk", i))
	}
	return Rules.BrokenAt(SenderHasIt, e, "peer %d %s chunk %d, which it does not have",
		e.Node, does, about.Value(e.Node, "chunk that it lacks", i))
}

// request handles an event of a call of Torrent.Request.
func (j *SwarmChecker) request(e *trace.Event) *trace.RuleError {
	r := j.requests[e.Call]
	switch {
	case e.Kind == trace.Send && !e.Reply:
		return j.asks(e)
	case r == nil: // the call has ended
	case e.Kind == trace.Send:
		return j.answers(e, r)
	case e.Kind == trace.Deliver && !e.Reply:
		r.arrived = e.At
	case e.Kind == trace.Deliver:
		delete(j.requests, e.Call)
		j.receives(e, r)
	case e.Kind == trace.Timeout:
		delete(j.requests, e.Call)
	}
	return nil
}

// asks checks a request that is sent. A peer may have one request in flight to each neighbour ([OneAtATime]). The
// neighbour must have unchoked it, or have choked it at most grace ago ([ChokedGetNothing]).
func (j *SwarmChecker) asks(e *trace.Event) *trace.RuleError {
	var args chordapi.RequestArgs
	if err := e.Payload.Unmarshal(&args); err != nil {
		return simtest.Unreadable(e, err)
	}
	first := j.underway(e.From, e.To)
	j.requests[e.Call] = &upload{
		Moment: peertest.MomentOf(e),
		from:   e.From,
		to:     e.To,
		chunk:  args.Chunk,
		lost:   j.peers[e.To].down,
	}
	if j.played[e.From] || j.tolerate.has(ExtraRequests) {
		return nil
	}
	if first != nil {
		return Rules.BrokenAt(OneAtATime, e,
			"peer %d requested chunk %d from peer %d, but its request for chunk %d, sent at %v, was still pending",
			e.From, about.Value(e.From, "requested chunk", args.Chunk), e.To,
			about.Value(e.From, "pending chunk", first.chunk), first.Moment)
	}
	if b := j.asksAgain(e, args.Chunk); b != nil {
		return b
	}
	l := j.link(e.To, e.From)
	justChoked := l.closed.Event != 0 && e.At <= l.closed.At+grace
	if !l.unchoked && !justChoked {
		return Rules.BrokenAt(ChokedGetNothing, e, "peer %d requested chunk %d from peer %d, %v",
			e.From, args.Chunk, e.To, choked(l.closed, "which hasn't unchoked it", "which choked it"))
	}
	return nil
}

// lastChunks is the number of missing chunks up to which a peer may request one from several
// neighbours, as BitTorrent does at the end of a download. It may also do so if the neighbour has
// hardly any other chunk.
const lastChunks = 16

// asksAgain checks [RarestFirst]: a peer must not request a chunk from one neighbour while it waits for it from
// another one. If the first neighbour has choked it in the meantime, the request may count as refused.
func (j *SwarmChecker) asksAgain(e *trace.Event, chunk int) *trace.RuleError {
	var first *upload
	requested := make(map[int]bool)
	for _, r := range j.requests {
		if r.from != e.From || r.lost {
			continue
		}
		requested[r.chunk] = true
		l := j.link(r.to, r.from)
		refused := !l.unchoked || l.opened.Event > r.Event
		if r.to != e.To && r.chunk == chunk && !refused && (first == nil || r.Event < first.Event) {
			first = r
		}
	}
	if first == nil {
		return nil
	}
	missing := 0
	var others []int // the chunks that could be requested
	for i, has := range j.peers[e.From].has {
		if has {
			continue
		}
		missing++
		if j.link(e.To, e.From).chunks[i] && !requested[i] && !j.peers[e.From].fooled[i] {
			others = append(others, i)
		}
	}
	if missing <= lastChunks || len(others) < 3 {
		return nil
	}
	return Rules.BrokenAt(RarestFirst, e,
		"peer %d requested chunk %d from peer %d, but it had already requested that chunk from peer %d at %v and was "+
			"still waiting for it; it could have asked for another missing chunk, such as chunk %d",
		e.From, about.Value(e.From, "requested chunk", chunk), e.To, first.to, first.Moment,
		about.Value(e.From, "could request", others[0]))
}

// answers records and checks the reply to request r.
func (j *SwarmChecker) answers(e *trace.Event, r *upload) *trace.RuleError {
	var reply chordapi.RequestReply
	if err := e.Payload.Unmarshal(&reply); err != nil {
		return simtest.Unreadable(e, err)
	}
	if len(reply.Data) == 0 {
		return nil
	}
	p := j.peers[e.Node]
	p.sent = append(p.sent, r.chunk)
	valid := r.chunk >= 0 && r.chunk < len(j.meta.Chunks)
	r.right = valid && sha1.Sum(reply.Data) == j.meta.Chunks[r.chunk]
	if !r.right && valid {
		j.peers[r.from].fooled[r.chunk] = true
	}
	if j.played[e.Node] {
		return nil
	}
	return j.sendsChunk(e, r, reply.Data)
}

// sendsChunk checks a chunk that is sent. Its sender must have it, and the data must be correct ([ChunksAreChecked]).
// The receiver must be unchoked, or have been choked at most grace before its request arrived ([ChokedGetNothing]).
// The chunk must have taken the time of the uplink ([UplinkIsALine]).
func (j *SwarmChecker) sendsChunk(e *trace.Event, r *upload, data []byte) *trace.RuleError {
	if b := j.possession(e, r.chunk, "sent"); b != nil {
		return b
	}
	if !r.right {
		return Rules.BrokenAt(ChunksAreChecked, e, "peer %d sent %q as chunk %d, but the SHA-1 sum doesn't match",
			e.Node, data, r.chunk)
	}
	p := j.peers[e.Node]
	shut := j.link(r.to, r.from).shut
	justChoked := shut.Event != 0 && r.arrived <= shut.At+grace
	if !p.open[r.from] && !justChoked {
		return Rules.BrokenAt(ChokedGetNothing, e, "peer %d sent chunk %d to peer %d, %v",
			r.to, r.chunk, r.from, choked(shut, "which is not unchoked", "which it choked"))
	}
	// Since the request arrived and the previous chunk was sent, the uplink must have had enough time for the chunk.
	took := e.At - max(r.arrived, p.uploaded)
	p.uploaded = e.At
	if took < j.o.Uplink-j.o.Uplink/1000 && !j.tolerate.has(FastUplink) {
		return Rules.BrokenAt(UplinkIsALine, e,
			"peer %d sent chunk %d to peer %d after %s; its uplink takes %s per chunk",
			e.Node, r.chunk, r.from, about.Value(e.Node, "chunk took", peertest.Seconds(took)),
			about.Value(e.Node, "uplink takes", peertest.Seconds(j.o.Uplink)))
	}
	return nil
}

// receives records the arrival of the reply to request r.
func (j *SwarmChecker) receives(e *trace.Event, r *upload) {
	if !r.right {
		return
	}
	p := j.peers[r.from]
	for i, sum := range j.meta.Chunks { // equal chunks arrive together
		p.has[i] = p.has[i] || sum == j.meta.Chunks[r.chunk]
	}
	p.got++
	p.received = peertest.MomentOf(e)
}

// choke records an event of an Unchoke, or of a Choke if open is false.
func (j *SwarmChecker) choke(e *trace.Event, open bool) {
	l := j.link(e.From, e.To)
	p := j.peers[e.From]
	switch {
	case e.Reply:
	case e.Kind == trace.Send:
		switch {
		case !open:
			delete(p.open, e.To)
			l.shut = peertest.MomentOf(e)
		case !j.peers[e.To].down:
			p.open[e.To] = true
		}
		j.recount(e.From, e)
	case e.Kind == trace.Deliver:
		l.total = l.unchokedFor(e.At)
		l.unchoked = open
		if open {
			l.opened = peertest.MomentOf(e)
		} else {
			l.closed = peertest.MomentOf(e)
		}
	}
}

// unchokedFor returns the total time for which the receiver has been unchoked.
func (l *link) unchokedFor(now time.Duration) time.Duration {
	if l.unchoked {
		return l.total + now - l.opened.At
	}
	return l.total
}

// recount records since when a peer has had too many neighbours unchoked. e is the event
// that has changed their number.
func (j *SwarmChecker) recount(i int, e *trace.Event) {
	most := j.o.Slots + 1
	if j.tolerate.has(ExtraSlot) {
		most++
	}
	if p := j.peers[i]; len(p.open) <= most {
		p.over = nil
	} else if p.over == nil {
		p.over = e
	}
}

// slots checks [UnchokeSlots]: the sender of e may have more than Slots+1 neighbours unchoked only for the time grace.
func (j *SwarmChecker) slots(e *trace.Event) *trace.RuleError {
	p := j.peers[e.Node]
	if p.over == nil || e.At <= p.over.At+grace {
		return nil
	}
	return Rules.BrokenAt(UnchokeSlots, e,
		"peer %d unchoked peer %d at %v, which was one too many, and hasn't choked anyone since; it has %d slots, "+
			"and these peers are unchoked: %v",
		e.Node, p.over.To, peertest.MomentOf(p.over), about.Value(e.Node, "slots", j.o.Slots+1),
		about.Value(e.Node, unchokedState, slices.Sorted(maps.Keys(p.open))))
}

// underway returns the oldest request from one peer to another that is in flight, or nil.
func (j *SwarmChecker) underway(from, to int) (first *upload) {
	for _, r := range j.requests {
		if r.from == from && r.to == to && !r.lost && (first == nil || r.Event < first.Event) {
			first = r
		}
	}
	return first
}
