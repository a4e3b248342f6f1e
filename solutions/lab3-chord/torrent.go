package chord

import (
	"sync"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/labrpc"
)

// A Torrent is a peer in the swarm of one file. It downloads missing chunks from its
// neighbours and uploads chunks to some of them.
type Torrent struct {
	env    *labrpc.Env           // immutable
	meta   chordapi.Metainfo     // immutable
	o      chordapi.SwarmOptions // immutable
	uplink *chordapi.Uplink      // has its own lock

	mu         sync.Mutex // protects the fields below
	dead       bool
	chunks     [][]byte // nil for missing chunks
	got        []int    // the chunks that the peer has, in the order of their arrival
	coming     []bool   // the chunks that have been requested
	rarity     []int    // number of neighbours that have each chunk
	neighbours []*neighbour
	greeting   map[labrpc.NodeID]bool // peers to which a Handshake is under way
	lucky      *neighbour             // has the optimistic slot; may be nil
	luckySince time.Time
}

// A neighbour is the state of another peer. Torrent.mu protects it.
type neighbour struct {
	id    labrpc.NodeID
	end   *labrpc.ClientEnd
	have  []bool
	wrong []bool // chunks of which it has sent a wrong copy
	told  int    // number of chunks in got that have been announced to it

	wants int // number of chunks that it lacks and this peer has

	open  bool // it has unchoked this peer
	opens int  // number of its Unchokes
	asked bool // a request to it is under way

	unchoked bool      // this peer has unchoked it
	knows    bool      // the value of unchoked that it has acknowledged
	telling  bool      // a Choke or Unchoke is under way
	since    time.Time // when unchoked last changed
	sent     int       // chunks received from it since the last decision
	sentOld  int       // chunks received in the period before that
}

// NewTorrent returns a peer that has the given chunks. Missing chunks are nil, and
// chunks is nil if all are missing. The peer sends its chunks through a
// [chordapi.Uplink] that takes o.Uplink for each chunk.
func NewTorrent(env *labrpc.Env, meta chordapi.Metainfo, chunks [][]byte, o chordapi.SwarmOptions) *Torrent {
	m := len(meta.Chunks)
	t := &Torrent{env: env, meta: meta, o: o, uplink: chordapi.NewUplink(env.Clock(), o.Uplink),
		chunks: make([][]byte, m), coming: make([]bool, m), rarity: make([]int, m),
		greeting: make(map[labrpc.NodeID]bool)}
	copy(t.chunks, chunks)
	for i, c := range t.chunks {
		if c != nil {
			t.got = append(t.got, i)
		}
	}
	return t
}

// Start announces the peer, and then again every o.Period, with o.Finder or, if that is
// nil, at the tracker. While the peer has fewer than o.View neighbours, it sends a
// Handshake to other peers that it learns of. Start returns immediately. It is called
// once, when other nodes can reach the peer.
func (t *Torrent) Start() {
	go t.announce()
	go t.every(t.o.Period, t.announce)
	go t.every(t.o.Choke, t.decide)
	go t.every(t.o.Tell, t.tellAll)
}

// every calls do at regular intervals until the peer is killed.
func (t *Torrent) every(period time.Duration, do func()) {
	for t.env.Sleep(period) {
		do()
	}
}

// Kill stops the peer. It sends nothing after that.
func (t *Torrent) Kill() {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.dead = true
}

// Missing returns the number of missing chunks.
func (t *Torrent) Missing() int {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.missing()
}

// missing is like Missing. t.mu must be held.
func (t *Torrent) missing() int { return len(t.chunks) - len(t.got) }

// Chunk returns chunk i, or nil if it is missing. The caller must not change it.
func (t *Torrent) Chunk(i int) []byte {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.chunks[i]
}

// Handshake makes args.From a neighbour, even if the peer has enough, and replies with
// the chunks that the peer has.
func (t *Torrent) Handshake(args *chordapi.HandshakeArgs, reply *chordapi.HandshakeReply) {
	t.mu.Lock()
	defer t.mu.Unlock()
	n := t.neighbour(args.From)
	n.knows = false // after a restart, it has forgotten earlier messages
	n.told = len(t.got)
	t.learns(n, args.Have)
	reply.Have = t.bitfield()
	t.fill()
	t.tell(n)
}

// Have records that args.From has received more chunks. It may arrive before the reply
// to the Handshake with that neighbour.
func (t *Torrent) Have(args *chordapi.HaveArgs, reply *chordapi.Ack) {
	t.mu.Lock()
	defer t.mu.Unlock()
	n := t.neighbour(args.From)
	for _, i := range args.Chunks {
		t.has(n, i)
	}
	t.ask(n)
	t.fill()
}

// Unchoke allows the peer to request chunks from args.From until a Choke arrives.
func (t *Torrent) Unchoke(args *chordapi.UnchokeArgs, reply *chordapi.Ack) {
	t.mu.Lock()
	defer t.mu.Unlock()
	n := t.neighbour(args.From)
	n.open = true
	n.opens++
	t.ask(n)
}

// Choke withdraws the permission of Unchoke.
func (t *Torrent) Choke(args *chordapi.ChokeArgs, reply *chordapi.Ack) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.neighbour(args.From).open = false
}

// Request replies with a chunk after the uplink has carried it. If args.From is choked
// or the chunk is missing, it replies with no data immediately.
func (t *Torrent) Request(args *chordapi.RequestArgs, reply *chordapi.RequestReply) {
	if data := t.granted(args); data != nil {
		t.uplink.Carry()
		reply.Data = data
	}
}

// granted returns the requested chunk, or nil if the neighbour is choked or the chunk is
// missing.
func (t *Torrent) granted(args *chordapi.RequestArgs) []byte {
	t.mu.Lock()
	defer t.mu.Unlock()
	if !t.neighbour(args.From).unchoked || args.Chunk < 0 || args.Chunk >= len(t.chunks) {
		return nil
	}
	return t.chunks[args.Chunk]
}
