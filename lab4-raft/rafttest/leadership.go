package rafttest

import (
	"slices"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// A ballot contains the votes that one incarnation of a candidate has received in
// a term.
type ballot struct {
	config *raftapi.Config         // the configuration when it first requested votes
	event  int64                   // of the first request
	votes  map[labrpc.NodeID]int64 // by voter: the arrival of its last vote

	replies map[labrpc.NodeID]int // by voter: the number of replies with its vote
}

// A leadership is the time during which one incarnation leads a term, from its
// first message on.
type leadership struct {
	server     int
	term       raftapi.Term
	event      int64           // of its first message
	own        raftapi.Index   // the first entry of its term, or 0
	match      []raftapi.Index // by server: the last index that it has acknowledged
	bound      raftapi.Index   // the largest index that the leader may have committed
	sent       entry           // the newest configuration entry that it has sent; its config is nil if there is none
	heard      []lastReplies   // by server
	newer      *learnedTerm    // the first larger term in a reply to it, or nil
	wasRefused bool            // a reply had a larger term, even if the leader may have stopped waiting for it
}

// lastReplies are the last replies of each kind that a leader has received from a follower. Each may be nil.
type lastReplies struct {
	accepted *reply
	refused  *reply
	stale    *reply // it accepts a request of an earlier term
}

// accepts reports whether the reply to an AppendEntries or InstallSnapshot confirms the request.
func (r *reply) accepts() bool { return r.yes || r.to.kind == installRequest && r.term <= r.to.term }

// lead records a message that only a leader sends.
func (s *view) lead(m *serverView, r *request) {
	if m.leads == nil || m.leads.term < r.term {
		m.endLeadership()
		m.leads = &leadership{server: m.id, term: r.term, event: r.event, match: make([]raftapi.Index, len(s.servers))}
		m.leads.heard = make([]lastReplies, len(s.servers))
		s.newLeader = m.leads
		m.leads.grow(s, m)
	}
	l := m.leads
	if l.term != r.term {
		return
	}
	for _, n := range r.entries {
		if n.config != nil && n.index > l.sent.index {
			l.sent = n
		}
	}
	if l.own != 0 && l.own <= r.index {
		return
	}
	for i := r.index; i <= r.last(); i++ {
		if t, _ := r.termOf(i); t == r.term {
			l.own = i
			return
		}
	}
}

// count records a reply that has arrived at the incarnation that sent the request.
func (s *view) count(m *serverView, a *reply, e *trace.Event) {
	r := a.to
	if r.kind == voteRequest {
		if b := m.ballots[r.term]; b != nil && a.yes {
			b.votes[labrpc.NodeID(r.to)] = e.ID
			b.replies[labrpc.NodeID(r.to)]++
		}
		return
	}
	l := m.leads
	if l == nil || s.node(r.to) == nil {
		return
	}
	heard := &l.heard[r.to]
	if l.term != r.term {
		if a.accepts() {
			heard.stale = a
		}
		return
	}
	if a.term > r.term {
		l.wasRefused = true
		mayHaveGivenUp := s.o.ElectionMax > 0 && e.At-r.at >= s.o.ElectionMax
		if l.newer == nil && !mayHaveGivenUp {
			l.newer = &learnedTerm{term: a.term, at: e.At, event: e.ID}
		}
		return
	}
	if !a.accepts() {
		heard.refused = a
		return
	}
	heard.accepted = a
	if l.match[r.to] >= r.last() {
		return
	}
	l.match[r.to] = r.last()
	l.grow(s, m)
}

// grow updates bound after an acknowledgement or a Save. A leader must not count itself for
// entries that a crash could remove from its disk.
func (l *leadership) grow(s *view, m *serverView) {
	last := m.saved.last()
	if l.own == 0 && last.term == l.term {
		i := last.index
		for t, ok := m.saved.termAt(i - 1); ok && t == l.term && i > 1; t, ok = m.saved.termAt(i - 1) {
			i--
		}
		l.own = i
	}
	own := m.durable.last().index
	if s.noDisks {
		own = endless
	}
	count := func(config *raftapi.Config) {
		if n := l.reached(config, own); l.own != 0 && n >= l.own && n != endless {
			l.bound = max(l.bound, n)
		}
	}
	config, at := s.config(m)
	count(config)

	// A leader uses a configuration as soon as it appends the entry, which may be before it saves the entry. We know
	// of such an entry if the leader has sent it, and C_new may follow at any time once C_old,new is committed.
	if l.sent.index > at {
		config, at = l.sent.config, l.sent.index
		count(config)
	}
	if isJoint(config) && at <= m.committed() {
		count(&raftapi.Config{Old: config.New})
	}
}

// endless is used as the last index of a leader whose saved state is ignored.
const endless raftapi.Index = 1 << 62

// reached returns the largest index that enough servers of a configuration have
// stored. For the leader itself this is own.
func (l *leadership) reached(c *raftapi.Config, own raftapi.Index) raftapi.Index {
	return quorumIndex(c, func(p labrpc.NodeID) raftapi.Index {
		switch {
		case int(p) == l.server:
			return own
		case p >= 0 && int(p) < len(l.match):
			return l.match[p]
		}
		return 0
	})
}

// quorumIndex returns the largest index that a majority of Old has reached and, if
// New is not empty, a majority of New.
func quorumIndex(c *raftapi.Config, reached func(labrpc.NodeID) raftapi.Index) raftapi.Index {
	n := majorityReached(c.Old, reached)
	if len(c.New) > 0 {
		n = min(n, majorityReached(c.New, reached))
	}
	return n
}

// majorityReached returns the largest index that a majority of the servers has
// reached, or 0 if there are no servers.
func majorityReached(servers []labrpc.NodeID, reached func(labrpc.NodeID) raftapi.Index) raftapi.Index {
	var space [16]raftapi.Index
	all := space[:0]
	for i, p := range servers {
		if !slices.Contains(servers[:i], p) {
			all = append(all, reached(p))
		}
	}
	if len(all) == 0 {
		return 0
	}
	slices.Sort(all)
	return all[(len(all)-1)/2]
}
