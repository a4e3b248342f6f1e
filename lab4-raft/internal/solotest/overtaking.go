package solotest

import (
	"math/rand/v2"
	"slices"
)

// Most inputs change little, so a goroutine that has stopped would seldom find another state when it continues. The
// moves of this file change the term, the log, the commit index or the snapshot, and most of them take no time.

// A move is a step that can overtake a goroutine.
type move struct {
	part string // the first part that uses it
	take func(*run, *rand.Rand)
}

var moves = []move{
	{partA, (*run).usurp},
	{partA, (*run).challenge},
	{partA, (*run).comeback},
	{partB, (*run).extendLog},
	{partB, (*run).extendLog},
	{partB, (*run).commitOwn},
	{partD, (*run).replaceLog},
	{partD, (*run).replaceLog},
	{partD, (*run).trimLog},
	{partD, (*run).outrun},
}

func (h *run) anyMove(r *rand.Rand) {
	allowed := slices.DeleteFunc(slices.Clone(moves), func(m move) bool { return m.part > h.part })
	pick(r, allowed...).take(h, r)
}

// overtake takes a step, or a move, in which goroutines may stop. While one is stopped, further moves follow.
func (h *run) overtake(r *rand.Rand, s step) {
	h.pauser.begin(s.seed)
	h.interrupt = func() { h.intrude(r) }
	if oneIn(r, 2) {
		s.kind.take(h, r)
	} else {
		h.anyMove(r)
	}
	continues := h.pauser.end()
	h.interrupt = nil
	for left := pick(r, 1, 2, 3); left > 0 && h.now < continues; left-- {
		h.anyMove(r)
	}
}

// intrude lets a request of a leader arrive while the service waits for a method of the server.
func (h *run) intrude(r *rand.Rand) {
	if h.part >= partD && oneIn(r, 2) {
		h.replaceLog(r)
	} else {
		h.usurp(r)
	}
}

// leadingPeer returns a reign whose requests the server must accept, or nil if no peer can win.
func (h *run) leadingPeer(r *rand.Rand) *reign {
	for _, g := range slices.Backward(h.reigns) {
		if g.term >= h.term && h.lasts(g) {
			return g
		}
	}
	return h.newLeader(r)
}

// commitMore lets a leader append entries, and copy them to all other peers.
func (h *run) commitMore(r *rand.Rand, g *reign) {
	for range pick(r, 1, 1, 3) {
		g.log = h.tree.add(g.log, g.term, h.newCommand())
	}
	h.replicate(g, g.log, h.others(r))
	h.note("server %d has the log %v, committed up to index %d", g.leader, g.log, g.committed.index)
}

// extendLog lets a leader commit new entries, and send them to the server.
func (h *run) extendLog(r *rand.Rand) {
	if g := h.leadingPeer(r); g != nil {
		h.commitMore(r, g)
		h.sendRest(g)
	}
}

// replaceLog lets a leader commit new entries, and send the server a snapshot with them.
func (h *run) replaceLog(r *rand.Rand) {
	g := h.leadingPeer(r)
	if g == nil {
		return
	}
	h.commitMore(r, g)
	if last := g.committed.lastCommand(); last != empty {
		h.fromLeader(g, request{method: installSnapshot, prev: empty, last: last, commit: last.index})
	}
}

// usurp lets a new leader replace the end of the server's log.
func (h *run) usurp(r *rand.Rand) {
	if g := h.newLeader(r); g != nil {
		h.grow(r, g)
		h.sendRest(g)
	}
}

// challenge lets a candidate request the server's vote, often in the term of the last request.
func (h *run) challenge(r *rand.Rand) {
	bid := h.newBid(r)
	if m := h.lastRequest; m != nil && h.peers[bid.from].term < m.term && oneIn(r, 2) {
		bid = h.bidOf(bid.from, m.term)
	}
	h.fromCandidate(bid)
}

// commitOwn lets the server commit a command with a bare majority, if it is the leader.
func (h *run) commitOwn(r *rand.Rand) {
	h.propose()
	if h.role == leader {
		h.exchange(h.others(r)[:h.servers/2], 3)
	}
}

// trimLog lets the service make a snapshot. A leader commits a new command first.
func (h *run) trimLog(r *rand.Rand) {
	h.setBusy(false)
	h.commitOwn(r)
	if h.canSnapshot() {
		h.makeSnapshot(h.applied)
	}
}
