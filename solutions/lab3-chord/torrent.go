package chord

import (
	"sync"
	"time"

	"distlabs/lab3-chord/chordapi"
	"distlabs/labrpc"
)

// A peer has three jobs. It tracks who has which chunks (neighbours.go), requests the rarest
// chunks first (download.go), and chooses whom to upload to (choking.go). This file holds
// its timers and message handlers.

// A Torrent is a peer in the swarm of one file. It downloads missing chunks from its
// neighbours and uploads chunks to some of them.
type Torrent struct {
	env    *labrpc.Env           // immutable
	meta   chordapi.Metainfo     // immutable
	o      chordapi.SwarmOptions // immutable
	uplink *chordapi.Uplink      // has its own lock

	mu          sync.Mutex // protects the fields below
	dead        bool
	chunks      [][]byte // nil for missing chunks
	got         []int    // the chunks that the peer has, in the order of their arrival
	requested   []bool   // the chunks that have been requested
	neighbours  []*neighbour
	handshaking map[labrpc.NodeID]bool // peers to which a Handshake is under way

	optimistic      *neighbour // has the optimistic slot; may be nil
	optimisticSince time.Time
}

// NewTorrent returns a peer that has the given chunks. Missing chunks are nil, and
// chunks is nil if all are missing. The peer sends its chunks through a
// [chordapi.Uplink] that takes o.Uplink for each chunk.
func NewTorrent(env *labrpc.Env, meta chordapi.Metainfo, chunks [][]byte, o chordapi.SwarmOptions) *Torrent {
	m := len(meta.Chunks)
	t := &Torrent{env: env, meta: meta, o: o, uplink: chordapi.NewUplink(env.Clock(), o.Uplink),
		chunks: make([][]byte, m), requested: make([]bool, m),
		handshaking: make(map[labrpc.NodeID]bool)}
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
	go t.every(t.o.Choke, t.endPeriod)
	go t.every(t.o.Tell, t.sendHaves)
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

// isSeed reports whether this peer has the whole file. t.mu must be held.
func (t *Torrent) isSeed() bool { return t.missing() == 0 }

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
	n := t.findOrAddNeighbour(args.From)
	n.upload.ackedUnchoked = false // after a restart, it has forgotten earlier messages
	n.announced = len(t.got)
	n.recordBitfield(args.Have)
	t.maybeRequest(n)
	reply.Have = t.bitfield()
	t.assignSlots(midPeriod)
	t.maybeSendChokeState(n)
}

// Have records that args.From has received more chunks. It may arrive before the reply
// to the Handshake with that neighbour.
func (t *Torrent) Have(args *chordapi.HaveArgs, reply *chordapi.Ack) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.maybeGreet(args.From)
	n := t.findOrAddNeighbour(args.From)
	for _, i := range args.Chunks {
		n.recordChunk(i)
	}
	t.maybeRequest(n)
	t.assignSlots(midPeriod)
}

// Unchoke allows the peer to request chunks from args.From until a Choke arrives.
func (t *Torrent) Unchoke(args *chordapi.UnchokeArgs, reply *chordapi.Ack) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.maybeGreet(args.From)
	n := t.findOrAddNeighbour(args.From)
	n.download.allowed = true
	n.download.unchokes++
	t.maybeRequest(n)
}

// Choke withdraws the permission of Unchoke.
func (t *Torrent) Choke(args *chordapi.ChokeArgs, reply *chordapi.Ack) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.maybeGreet(args.From)
	t.findOrAddNeighbour(args.From).download.allowed = false
}

// Request replies with a chunk after the uplink has carried it. If args.From is choked
// or the chunk is missing, it replies with no data immediately.
func (t *Torrent) Request(args *chordapi.RequestArgs, reply *chordapi.RequestReply) {
	if data := t.chunkToUpload(args); data != nil {
		t.uplink.Carry()
		reply.Data = data
	}
}

// chunkToUpload returns the requested chunk, or nil if the neighbour is choked or the chunk is
// missing.
func (t *Torrent) chunkToUpload(args *chordapi.RequestArgs) []byte {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.maybeGreet(args.From)
	if !t.findOrAddNeighbour(args.From).upload.unchoked || args.Chunk < 0 || args.Chunk >= len(t.chunks) {
		return nil
	}
	return t.chunks[args.Chunk]
}
