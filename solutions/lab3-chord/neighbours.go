package chord

import (
	"slices"

	"distlabs/lab3-chord/chordapi"
	"distlabs/labrpc"
)

// A neighbour is what this peer knows about another peer. Torrent.mu protects it.
type neighbour struct {
	id  labrpc.NodeID
	end *labrpc.ClientEnd

	greeted   bool   // a Handshake or its reply has listed its chunks
	have      []bool // the chunks that it has, except for the corrupt ones
	corrupt   []bool // the chunks for which it sent us the wrong data
	announced int    // we have told it about the chunks in Torrent.got[:announced]

	download downloadState // from the neighbour to us
	upload   uploadState   // from us to the neighbour
}

// recordBitfield records the chunks listed in a Handshake or its reply. It only adds chunks,
// because a newer Have may have overtaken that message.
func (n *neighbour) recordBitfield(have []bool) {
	n.greeted = true
	for i, has := range have {
		if has {
			n.recordChunk(i)
		}
	}
}

// recordChunk records that the neighbour has chunk i.
func (n *neighbour) recordChunk(i int) {
	if i < 0 || i >= len(n.have) || n.corrupt[i] {
		return
	}
	n.have[i] = true
}

// recordCorruptChunk makes sure that we never ask the neighbour for chunk i again.
func (n *neighbour) recordCorruptChunk(i int) {
	n.corrupt[i] = true
	n.have[i] = false
}

// findNeighbour returns the neighbour with this number, or nil. t.mu must be held.
func (t *Torrent) findNeighbour(id labrpc.NodeID) *neighbour {
	for _, n := range t.neighbours {
		if n.id == id {
			return n
		}
	}
	return nil
}

// findOrAddNeighbour returns the neighbour with this number. It adds an unknown peer, because
// that peer's messages can overtake its reply to our Handshake. t.mu must be held.
func (t *Torrent) findOrAddNeighbour(id labrpc.NodeID) *neighbour {
	if n := t.findNeighbour(id); n != nil {
		return n
	}
	n := &neighbour{
		id:      id,
		end:     t.env.Peer(id),
		have:    make([]bool, len(t.chunks)),
		corrupt: make([]bool, len(t.chunks)),
	}
	t.neighbours = append(t.neighbours, n)
	return n
}

// removeNeighbour forgets a crashed neighbour, which frees its slot. t.mu must be held.
func (t *Torrent) removeNeighbour(n *neighbour) {
	i := slices.Index(t.neighbours, n)
	if i < 0 {
		return
	}
	t.neighbours = slices.Delete(t.neighbours, i, i+1)
	if t.optimistic == n {
		t.optimistic = nil
	}
	t.assignSlots(midPeriod)
}

// bitfield returns which chunks this peer has. t.mu must be held.
func (t *Torrent) bitfield() []bool {
	have := make([]bool, len(t.chunks))
	for _, i := range t.got {
		have[i] = true
	}
	return have
}

// announce announces this peer, and sends Handshakes to some of the peers in the reply.
func (t *Torrent) announce() {
	for _, id := range t.announceAndListPeers() {
		t.mu.Lock()
		isNeighbour := t.findNeighbour(id) != nil
		isStranger := !isNeighbour && !t.handshaking[id] && id != t.env.ID()
		if isStranger && len(t.neighbours)+len(t.handshaking) < t.o.View {
			t.greet(id)
		}
		t.mu.Unlock()
	}
}

// announceAndListPeers tells the tracker that this peer is up, and returns other peers in the
// swarm.
func (t *Torrent) announceAndListPeers() []labrpc.NodeID {
	// 3E: a Finder replaces the tracker.
	if t.o.Finder != nil {
		peers, _ := t.o.Finder.Announce(t.meta.InfoHash)
		return peers
	}
	var reply chordapi.AnnounceReply
	t.env.Peer(t.o.Tracker).Call("Tracker.Announce", &chordapi.AnnounceArgs{From: t.env.ID(), Torrent: t.meta.InfoHash}, &reply)
	return reply.Peers
}

// maybeGreet sends a Handshake to a stranger that treats us as its neighbour, for example
// because we have restarted. Only a Handshake makes it repeat its chunks and its Unchoke. View
// doesn't apply, because the sender becomes our neighbour anyway. t.mu must be held.
func (t *Torrent) maybeGreet(sender labrpc.NodeID) {
	if t.findNeighbour(sender) == nil && !t.handshaking[sender] && !t.dead {
		t.greet(sender)
	}
}

// greet starts a Handshake with a peer. t.mu must be held.
func (t *Torrent) greet(id labrpc.NodeID) {
	t.handshaking[id] = true
	args := &chordapi.HandshakeArgs{From: t.env.ID(), Have: t.bitfield()}
	go t.sendHandshake(id, args, len(t.got))
}

// sendHandshake makes a peer our neighbour if it responds. args lists the chunks in
// t.got[:announced], so any later chunks still need a Have.
func (t *Torrent) sendHandshake(id labrpc.NodeID, args *chordapi.HandshakeArgs, announced int) {
	var reply chordapi.HandshakeReply
	ok := t.env.Peer(id).Call("Torrent.Handshake", args, &reply)
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.handshaking, id)
	if !ok || t.dead {
		t.removeIfUngreeted(id)
		return
	}
	n := t.findOrAddNeighbour(id)
	n.announced = max(n.announced, announced)
	n.recordBitfield(reply.Have)
	t.maybeRequest(n)
	t.assignSlots(midPeriod)
}

// removeIfUngreeted forgets a neighbour that has never listed its chunks, so that we will greet
// it again if it comes back. t.mu must be held.
func (t *Torrent) removeIfUngreeted(id labrpc.NodeID) {
	if n := t.findNeighbour(id); n != nil && !n.greeted {
		t.removeNeighbour(n)
	}
}

// sendHaves sends a Have to each neighbour that does not know all chunks of this peer.
func (t *Torrent) sendHaves() {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, n := range t.neighbours {
		if n.announced < len(t.got) {
			args := &chordapi.HaveArgs{From: t.env.ID(), Chunks: slices.Clone(t.got[n.announced:])}
			n.announced = len(t.got)
			go t.sendOrRemove(n, "Torrent.Have", args)
		}
	}
}

// sendOrRemove sends a message, and removes the neighbour if it doesn't acknowledge it.
func (t *Torrent) sendOrRemove(n *neighbour, method string, args any) {
	if n.end.Call(method, args, &chordapi.Ack{}) {
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.removeNeighbour(n)
}
