package chord

import (
	"slices"

	"distlabs/lab3-chord/chordapi"
	"distlabs/labrpc"
)

// A peer learns the chunks of a neighbour from Handshakes and Haves. These may arrive in
// any order, so each of them only adds chunks.

// neighbour returns the neighbour with this number. If there is none, it adds one,
// because a node that sends a message considers this peer its neighbour. t.mu must be
// held.
func (t *Torrent) neighbour(id labrpc.NodeID) *neighbour {
	for _, n := range t.neighbours {
		if n.id == id {
			return n
		}
	}
	n := &neighbour{
		id:    id,
		end:   t.env.Peer(id),
		have:  make([]bool, len(t.chunks)),
		wrong: make([]bool, len(t.chunks)),
		wants: len(t.got),
	}
	t.neighbours = append(t.neighbours, n)
	return n
}

// leaves removes a neighbour that has crashed. t.mu must be held.
func (t *Torrent) leaves(n *neighbour) {
	i := slices.Index(t.neighbours, n)
	if i < 0 {
		return
	}
	t.neighbours = slices.Delete(t.neighbours, i, i+1)
	for i, has := range n.have {
		if has {
			t.rarity[i]--
		}
	}
	clear(n.have)
	if t.lucky == n {
		t.lucky = nil
	}
	t.fill()
}

// learns adds the chunks of a bitfield to those of a neighbour. t.mu must be held.
func (t *Torrent) learns(n *neighbour, have []bool) {
	for i, has := range have {
		if has {
			t.has(n, i)
		}
	}
	t.ask(n)
}

// has records that a neighbour has a chunk. t.mu must be held.
func (t *Torrent) has(n *neighbour, i int) {
	if i < 0 || i >= len(n.have) || n.have[i] || n.wrong[i] {
		return
	}
	n.have[i] = true
	t.rarity[i]++
	if t.chunks[i] != nil {
		n.wants--
	}
}

// refuse records that a neighbour has sent a wrong copy of a chunk. Its later Handshakes and
// Haves do not change this. t.mu must be held.
func (t *Torrent) refuse(n *neighbour, i int) {
	n.wrong[i] = true
	if n.have[i] {
		n.have[i] = false
		t.rarity[i]--
	}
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
	for _, id := range t.find() {
		t.mu.Lock()
		known := slices.ContainsFunc(t.neighbours, func(n *neighbour) bool { return n.id == id })
		if !known && !t.greeting[id] && id != t.env.ID() && len(t.neighbours)+len(t.greeting) < t.o.View {
			t.greeting[id] = true
			args := &chordapi.HandshakeArgs{From: t.env.ID(), Have: t.bitfield()}
			go t.greet(id, args, len(t.got))
		}
		t.mu.Unlock()
	}
}

// find returns other peers of the swarm.
func (t *Torrent) find() []labrpc.NodeID {
	if t.o.Finder != nil {
		peers, _ := t.o.Finder.Announce(t.meta.InfoHash)
		return peers
	}
	var reply chordapi.AnnounceReply
	t.env.Peer(t.o.Tracker).Call("Tracker.Announce", &chordapi.AnnounceArgs{From: t.env.ID(), Torrent: t.meta.InfoHash}, &reply)
	return reply.Peers
}

// greet sends a Handshake, which contains the first told chunks of t.got.
func (t *Torrent) greet(id labrpc.NodeID, args *chordapi.HandshakeArgs, told int) {
	var reply chordapi.HandshakeReply
	ok := t.env.Peer(id).Call("Torrent.Handshake", args, &reply)
	t.mu.Lock()
	defer t.mu.Unlock()
	delete(t.greeting, id)
	if !ok || t.dead {
		return
	}
	n := t.neighbour(id)
	n.told = max(n.told, told)
	t.learns(n, reply.Have)
	t.fill()
}

// tellAll sends a Have to each neighbour that does not know all chunks of this peer.
func (t *Torrent) tellAll() {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, n := range t.neighbours {
		if n.told < len(t.got) {
			args := &chordapi.HaveArgs{From: t.env.ID(), Chunks: slices.Clone(t.got[n.told:])}
			n.told = len(t.got)
			go t.send(n, "Torrent.Have", args)
		}
	}
}

// send sends a message without an answer, and removes the neighbour if it does not
// respond.
func (t *Torrent) send(n *neighbour, method string, args any) {
	if n.end.Call(method, args, &chordapi.Ack{}) {
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.leaves(n)
}
