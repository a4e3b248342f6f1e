package solotest

import (
	"math/rand/v2"
	"slices"
	"time"

	"distlabs/labrpc"
)

func (h *run) hasPeers() bool { return h.servers > 1 }

func (h *run) hasCalls() bool { return len(h.calls) > 0 }

func (h *run) peerLeads() bool { return slices.ContainsFunc(h.reigns, h.lasts) }

func (h *run) canSnapshot() bool { return !h.lastSnapshot.has(h.applied) }

// others returns the peers in a random order.
func (h *run) others(r *rand.Rand) []labrpc.NodeID {
	peers := slices.Delete(slices.Clone(h.Servers), int(h.id), int(h.id)+1)
	r.Shuffle(len(peers), func(i, k int) { peers[i], peers[k] = peers[k], peers[i] })
	return peers
}

// near returns the log of a leader up to an entry near an index that matters to the server.
func (h *run) near(r *rand.Rand, log *entry) *entry {
	same := h.logs[0].common(log).index
	index := pick(r, same, same, same, h.logs[0].index, h.disk.snapshot.index, h.mustCommit.index, h.applied.index,
		log.index, r.IntN(log.index+1))
	return log.upTo(index + pick(r, -1, 0, 0, 0, 1))
}

// newBid returns the vote request of a peer whose timer expires, once or several times.
func (h *run) newBid(r *rand.Rand) request {
	from := h.others(r)[0]
	return h.bidOf(from, max(h.peers[from].term+1, h.term+pick(r, -9, 0, 0, 1, 1, 1, 2)))
}

func (h *run) bidOf(from labrpc.NodeID, term int) request {
	return request{method: requestVote, from: from, to: h.id, term: term, prev: empty, last: h.peers[from].log}
}

// tryElection lets a peer request the votes of the other peers. It returns nil if the peer does not win.
func (h *run) tryElection(r *rand.Rand) *reign {
	bid := h.newBid(r)
	if n := len(h.bids); n > 0 && h.cluster.open(h.bids[n-1]) && !oneIn(r, 3) {
		bid = h.bids[n-1]
	}
	g := h.elect(bid, h.others(r))
	if g != nil {
		h.note("server %d wins term %d with the log %v", g.leader, g.term, g.log)
	}
	return g
}

// electPeer lets a peer start an election, and append entries if it wins.
func (h *run) electPeer(r *rand.Rand) {
	if g := h.tryElection(r); g != nil {
		h.grow(r, g)
	}
}

// growPeer lets a peer that leads append entries.
func (h *run) growPeer(r *rand.Rand) {
	lasting := slices.DeleteFunc(slices.Clone(h.reigns), func(g *reign) bool { return !h.lasts(g) })
	h.grow(r, recent(r, lasting))
}

// grow lets the leader of a reign that lasts append entries, and copy its log to some of the other peers.
func (h *run) grow(r *rand.Rand, g *reign) {
	if h.part == partA {
		return
	}
	log, committed := g.log, g.committed
	for range pick(r, 0, 1, 1, 1, 2, 2, 3, pick(r, 4, 4, 4, 12, pick(r, 12, 70))) {
		g.log = h.tree.add(g.log, g.term, h.newCommand())
	}
	var followers []labrpc.NodeID
	if !h.isolated {
		followers = h.others(r)[:pick(r, 0, r.IntN(h.servers), h.servers-1)]
	}
	h.replicate(g, g.log.upTo(g.log.index-pick(r, 0, 0, 1, 2)), followers)
	if g.log != log || g.committed != committed {
		h.note("server %d has the log %v, committed up to index %d", g.leader, g.log, g.committed.index)
	}
}

// reachPeer lets a request of the server reach its peer. A peer that has a leader may ignore a RequestVote.
func (h *run) reachPeer(r *rand.Rand) {
	c := recent(r, h.calls)
	if p := h.peers[c.to]; c.reply == nil && c.method == requestVote && p.hasLeader && oneIn(r, 2) {
		c.reply = &reply{method: requestVote, term: p.term}
	}
	h.handle(c)
}

// anyReign returns a reign, most often one whose requests the server must accept, or nil if there is none.
func (h *run) anyReign(r *rand.Rand) *reign {
	allStale := len(h.reigns) == 0 || h.reigns[len(h.reigns)-1].term < h.term
	if allStale && !oneIn(r, 4) {
		h.electPeer(r)
	}
	if len(h.reigns) == 0 {
		return nil
	}
	return recent(r, h.reigns)
}

// sendEntries lets an AppendEntries arrive that a leader could have sent at some time.
func (h *run) sendEntries(r *rand.Rand) {
	g := h.anyReign(r)
	if g == nil {
		return
	}
	prev := h.near(r, g.log)
	last := prev.with(pick(r, prev, g.log.upTo(prev.index+1), h.near(r, g.log), g.log, g.log))
	committed := pick(r, g.committed, g.committed, h.near(r, g.committed))
	h.fromLeader(g, request{method: appendEntries, prev: prev, last: last, commit: committed.index})
}

// sendSnapshot lets an InstallSnapshot arrive that a leader could have sent at some time.
func (h *run) sendSnapshot(r *rand.Rand) {
	g := h.anyReign(r)
	if g == nil {
		return
	}
	if last := pick(r, g.committed, h.near(r, g.committed)).lastCommand(); last != empty {
		h.fromLeader(g, request{method: installSnapshot, prev: empty, last: last, commit: last.index})
	}
}

// fromLeader completes a request of the leader of a reign, and lets it arrive.
func (h *run) fromLeader(g *reign, m request) {
	m.from, m.to, m.term = g.leader, h.id, g.term
	h.onCommitIndex(g.log.upTo(m.commit))
	h.deliver(m, func() {
		if h.lasts(g) {
			g.stored(h.id, m.last.index)
		}
	})
}

// sendBid lets a new or an old RequestVote arrive, often of the server's own term. Mostly it waits until the server
// no longer has a leader, because it may ignore the request before.
func (h *run) sendBid(r *rand.Rand) {
	if left := h.lastLeaderContactAt + h.ElectionMin - h.now; left > 0 && !oneIn(r, 3) {
		h.awaitChange(left + pick(r, ms, ms, timerCheck+ms))
	}
	bid := h.newBid(r)
	rivals := h.rivals()
	switch {
	case len(rivals) > 0 && oneIn(r, 2):
		bid = pick(r, rivals...)
	case len(h.bids) > 0 && oneIn(r, 3):
		bid = recent(r, h.bids)
	}
	h.fromCandidate(bid)
}

// rivals returns the vote requests that peers have sent in the server's term, or could send in it.
func (h *run) rivals() (bids []request) {
	for _, bid := range h.bids {
		if bid.term == h.term {
			bids = append(bids, bid)
		}
	}
	for _, id := range h.Servers {
		if id != h.id && h.peers[id].term < h.term {
			bids = append(bids, h.bidOf(id, h.term))
		}
	}
	return bids
}

func (h *run) fromCandidate(bid request) {
	h.campaign(bid)
	h.deliver(bid, func() { h.backed[bid] = true })
}

// answerAny lets a reply arrive: any one, a recent one, or one to InstallSnapshot, which would otherwise be rare.
func (h *run) answerAny(r *rand.Rand) {
	installs := slices.DeleteFunc(slices.Clone(h.calls), func(c *call) bool { return c.method != installSnapshot })
	calls := pick(r, h.calls, h.calls[max(0, len(h.calls)-h.servers):], installs)
	if len(calls) == 0 {
		calls = h.calls
	}
	h.answer(pick(r, calls...))
}

// wait lets time pass, often up to an instant at which the server's duties change.
func (h *run) wait(r *rand.Rand) {
	beforeTimeout := h.earliestElection - ms - h.now
	afterLeader := h.lastLeaderContactAt + h.ElectionMin + timerCheck + ms - h.now
	afterTimeout := h.latestElection + ms - h.now
	d := pick(r, ms, 10*ms, h.Heartbeat+ms, h.Heartbeat+ms, lag+ms, h.ElectionMin, beforeTimeout, afterLeader,
		afterTimeout, pick(r, lag+ms, applyLag+ms, labrpc.DefaultCallTimeout+lag))
	h.awaitChange(max(d, ms))
}

// awaitChange waits until the server has another term or role, but at most for limit.
func (h *run) awaitChange(limit time.Duration) {
	term, role := h.term, h.role
	h.until(limit, func() bool { return h.term != term || h.role != role })
}

// awaitElection waits until a server that is not the leader starts an election.
func (h *run) awaitElection() { h.awaitChange(h.latestElection + ms - h.now) }

// snapshot lets the service make a snapshot, perhaps of a state that it has had a little earlier.
func (h *run) snapshot(r *rand.Rand) {
	log := pick(r, h.applied, h.applied, h.applied.upTo(h.applied.index-1), h.near(r, h.applied)).lastCommand()
	if h.lastSnapshot.has(log) {
		log = h.applied
	}
	h.makeSnapshot(log)
}

// switchService makes the service busy, lets a busy one receive a single message, or lets it continue.
func (h *run) switchService(r *rand.Rand) {
	if h.busy && !oneIn(r, 3) {
		select {
		case a, open := <-h.applyCh:
			h.accept(a, open)
		default:
		}
	} else {
		h.setBusy(!h.busy)
	}
	h.pass(0)
}

// crash crashes and restarts the server and its service.
func (h *run) crash(*rand.Rand) {
	h.tell("your server crashes and restarts")
	h.crashServer()
	h.startServer()
}
