package solotest

import (
	"math/rand/v2"
	"slices"
	"time"

	"distlabs/labrpc"
)

func (h *run) canPester() bool { return h.lastRequest != nil && h.withoutPauses() }

// proposeSome calls Start once or several times.
func (h *run) proposeSome(r *rand.Rand) {
	gap := pick(r, 0, 0, 0, h.Heartbeat/2)
	for i := range pick(r, 1, 1, 1, 1, 2, 3, pick(r, 3, 12)) {
		if i > 0 && gap > 0 {
			h.pass(gap)
		}
		h.propose()
	}
}

// awaitRequests waits until the requests that follow an input have usually left.
func (h *run) awaitRequests() {
	if h.slowDisk {
		h.pass(sendLag / 2)
	} else if n := len(h.calls); n == 0 || h.now-h.calls[n-1].sent > ms {
		h.pass(3 * ms)
	}
}

// answerNewest lets each of these peers reply to the newest request since a time, while the server keeps its role.
func (h *run) answerNewest(peers []labrpc.NodeID, since time.Duration) {
	role := h.role
	for _, peer := range peers {
		for _, c := range slices.Backward(h.calls) {
			if c.to == peer && c.sent >= since && h.role == role {
				h.answer(c)
				break
			}
		}
	}
}

// answerAll lets one peer reply to all requests, including repeated requests and requests of earlier terms.
func (h *run) answerAll(r *rand.Rand) {
	peer := pick(r, h.calls...).to
	if h.role == candidate && oneIn(r, 2) {
		h.awaitChange(h.Heartbeat + sendLag)
	}
	calls := slices.Clone(h.calls)
	if oneIn(r, 3) {
		slices.Reverse(calls)
	}
	for _, c := range calls {
		if c.to == peer && slices.Contains(h.calls, c) {
			h.answer(c)
		}
	}
}

// win lets the server start an election. Mostly the peers reply, so that it wins if its log allows it.
func (h *run) win(r *rand.Rand) {
	if h.role == follower && oneIn(r, 3) {
		h.awaitElection()
		return
	}
	for try := 0; try < 2 && h.role != leader; try++ {
		if try > 0 || h.role != candidate {
			h.awaitElection()
		}
		h.awaitRequests()
		h.answerNewest(h.others(r), 0)
	}
}

// exchange lets some peers reply immediately, for a number of rounds.
func (h *run) exchange(peers []labrpc.NodeID, rounds int) {
	since := time.Duration(0)
	for range rounds {
		h.awaitRequests()
		began := h.now
		h.answerNewest(peers, since)
		since = began
	}
}

// rounds lets some peers reply immediately for a while, perhaps after a new command.
func (h *run) rounds(r *rand.Rand) {
	if h.part >= partB && oneIn(r, 2) {
		h.propose()
	}
	h.exchange(h.others(r)[:pick(r, h.servers/2, r.IntN(h.servers))], pick(r, 1, 2, 4, 8))
}

// outrun lets a leader commit a command with a bare majority and make a snapshot, which the other peers then need.
func (h *run) outrun(r *rand.Rand) {
	h.propose()
	h.exchange(h.others(r)[:h.servers/2], 4)
	if h.canSnapshot() {
		h.snapshot(r)
		h.awaitChange(h.Heartbeat + ms)
	}
}

// pester repeats the last request to the server until its election is due, unless the request restarts the timer.
func (h *run) pester(*rand.Rand) {
	m, term := *h.lastRequest, h.term
	for end := h.latestElection; h.now <= end && h.term == term; {
		if m.method == requestVote {
			h.fromCandidate(m)
		} else {
			h.deliver(m, func() {})
		}
		h.awaitChange(h.ElectionMin * 9 / 10)
	}
}

// comeback lets another leader replace the end of the server's log, and lets the server lead again.
func (h *run) comeback(r *rand.Rand) {
	if g := h.newLeader(r); g != nil {
		h.grow(r, g)
		h.sendRest(g)
		h.win(r)
	}
}

// newLeader lets a peer win an election. It returns nil if none has won after some tries.
func (h *run) newLeader(r *rand.Rand) (g *reign) {
	for try := 0; try < 4 && g == nil; try++ {
		g = h.tryElection(r)
	}
	return g
}

// sendRest lets the leader of a reign send the entries that the server lacks.
func (h *run) sendRest(g *reign) {
	prev := h.logs[0].common(g.log)
	h.fromLeader(g, request{method: appendEntries, prev: prev, last: g.log, commit: g.committed.index})
}

// A truce is a time without faults between a leader and some peers.
type truce struct {
	peers    []labrpc.NodeID
	term     int
	began    time.Duration
	requests []int // by peer
}

// calm ends all faults between a leader and a majority. Its log must then be committed, and the leader must be idle.
func (h *run) calm(r *rand.Rand) {
	peers := h.others(r)[:pick(r, h.servers/2, h.servers-1, h.servers-1)]
	slices.Sort(peers)
	t := &truce{peers: peers, term: h.term, began: h.now, requests: make([]int, h.servers)}
	h.note("from now on, servers %v reply immediately", peers)
	h.setBusy(false)
	goal := empty
	if h.part >= partB {
		h.propose()
		goal = h.logs[0].lastCommand()
	}
	committed := func() bool {
		behind := func(p labrpc.NodeID) bool { return !h.peers[p].committed.has(goal) }
		return h.applied.has(goal) && !slices.ContainsFunc(peers, behind)
	}
	if h.serve(t, h.progressLimit(goal), committed) && !committed() {
		complete := func(p labrpc.NodeID) bool { return h.peers[p].log.has(goal) }
		h.onNoProgress(goal, slices.DeleteFunc(slices.Clone(peers), complete))
	}
	never := func() bool { return false }
	if !oneIn(r, 3) || !h.serve(t, 2*h.Heartbeat, never) {
		return
	}
	clear(t.requests)
	if h.serve(t, idleIntervals*h.Heartbeat, never) {
		for _, p := range peers {
			h.onIdle(p, t.requests[p])
		}
	}
}

// serve lets the peers of a truce reply until done returns true, but at most for limit. It returns false if the server
// is no longer the leader.
func (h *run) serve(t *truce, limit time.Duration, done func() bool) bool {
	leads := func() bool { return h.role == leader && h.term == t.term }
	isNew := func(c *call) bool { return c.sent >= t.began && slices.Contains(t.peers, c.to) }
	for end := h.now + limit; h.now < end && leads() && !done(); {
		h.until(end-h.now, func() bool { return !leads() || done() || slices.ContainsFunc(h.calls, isNew) })
		for _, c := range slices.Clone(h.calls) {
			if isNew(c) && slices.Contains(h.calls, c) {
				if c.prev == c.last {
					t.requests[c.to]++
				}
				h.answer(c)
			}
		}
		if slices.ContainsFunc(h.calls, isNew) {
			h.pass(2 * ms) // otherwise no time passes for a server that sends again after each reply
		}
	}
	return leads()
}

// finish ends a run with a probe, with Kill, or with both.
func (h *run) finish(r *rand.Rand) {
	if !oneIn(r, 5) {
		h.probe(r)
		if !oneIn(r, 3) {
			return
		}
	}
	h.kill()
	if h.part >= partD && h.canSnapshot() {
		h.snapshot(r) // the service may not have noticed its end yet
	}
	h.setBusy(false)
	h.pass(2*h.ElectionMax + lag)
}

// probe makes the server show its log, its commit index and its timer.
func (h *run) probe(r *rand.Rand) {
	h.setBusy(false)
	h.until(applyLag+ms, func() bool { return !h.owesCommands() })
	if h.role == leader {
		h.calm(r)
		return
	}
	h.awaitElection()
	h.awaitRequests()
}
