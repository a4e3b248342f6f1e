package rafttest

import (
	"distlabs/labrpc"
	"distlabs/labrpc/about"
	"distlabs/labrpc/trace"
)

// checkDisks checks [PersistBeforePromise], and of the logs of
// followers that reply with success: [ConflictRemoved] and [LogMatching].
//
// A message leaves when everything that was saved before it is durable, so the
// checker compares it with the disk at this time. What the server has confirmed may
// be gone if a later term is on the disk; then it is not checked.
//
// A candidate may request votes before its term and its vote for itself are on disk,
// because only the server itself relies on them, when it becomes the leader. See
// checkQuorum.
func (s *view) checkDisks(e *trace.Event) *trace.RuleError {
	m := s.server(e.Node)
	if m == nil || s.noDisks {
		return nil
	}
	var b *trace.RuleError
	unsaved := false // the message depends on unsaved state, which is allowed
	switch r := s.sentRequest; {
	case r != nil && r.kind == voteRequest:
		unsaved = !m.voted(r.term, m.id)
	case r != nil:
		unsaved = m.unsaved(r)
		if m.durable.term < r.term {
			b = Rules.BrokenAt(PersistBeforePromise, e,
				"server %d sent %v with term %d, but the term on its disk is %d", m.id, r.kind,
				about.Value(m.id, "term sent", r.term), about.Value(m.id, "term on disk", m.durable.term))
		}
	case s.sentReply != nil && !s.sentReply.empty():
		r := s.sentReply.to
		b = with(s.checkAnswer(e, m, s.sentReply), r.from, r.event)
	}
	if s.o.Volatile && (b != nil || unsaved) {
		s.ignoreDisks()
		return nil
	}
	return b
}

// unsaved reports whether a leader sends entries that it has not saved. This is
// allowed, but servers that save nothing do it too.
func (m *serverView) unsaved(r *request) bool {
	return r.kind == appendRequest && r.last() > m.saved.last().index
}

// voted reports whether a vote is on the disk of a server.
func (m *serverView) voted(term int, candidate int) bool {
	v, ok := m.votes[term]
	return ok && v.candidate == labrpc.NodeID(candidate) && v.number <= m.durable.number
}

// savedLeaderAsVote reports whether the vote on a server's disk is for the leader of its term. A follower may replace
// its vote with the leader, even before saving that vote, because the term has already been won.
func (s *view) savedLeaderAsVote(m *serverView) bool {
	leader := s.leaders[m.durable.term]
	return leader != nil && m.durable.vote == labrpc.NodeID(leader.server)
}

// checkAnswer checks [PersistBeforePromise]: the term of a reply, and the vote, the entries or the snapshot that it
// confirms, must be on disk when it leaves.
func (s *view) checkAnswer(e *trace.Event, m *serverView, a *reply) *trace.RuleError {
	r := a.to
	sameTerm := m.durable.term == r.term
	switch {
	case m.durable.term < a.term:
		return Rules.BrokenAt(PersistBeforePromise, e,
			"server %d replied to server %d with term %d, but the term on its disk is %d",
			m.id, r.from, about.Value(m.id, "term sent", a.term), about.Value(m.id, "term on disk", m.durable.term))
	case r.kind == voteRequest && a.yes && sameTerm && !m.voted(r.term, r.from) && !s.savedLeaderAsVote(m):
		return Rules.BrokenAt(PersistBeforePromise, e,
			"server %d voted in term %d for server %d before this vote was on its disk",
			m.id, r.term, about.With(r.from, about.Value(m.id, "vote on disk", m.durable.voted())))
	case r.kind == appendRequest && a.yes && sameTerm:
		return s.checkSuccess(e, m, r)
	case r.kind == installRequest && a.term == r.term && sameTerm:
		return s.checkInstalled(e, m, r)
	}
	return nil
}

// checkSuccess compares a successful AppendEntries with the disk. The log must have the entry before the new ones
// ([LogMatching]), all new ones ([PersistBeforePromise]), and no others in their place ([ConflictRemoved]). The
// follower is still in the leader's term, so no other leader has removed the entries.
func (s *view) checkSuccess(e *trace.Event, m *serverView, r *request) *trace.RuleError {
	d := m.durable
	if last := d.last().index; r.index > last {
		return acceptedBeyondLog(e, m, r, last)
	}
	if t, ok := d.termAt(r.index); ok && t != r.indexOf {
		return acceptedMismatch(e, m, r, t)
	}
	for i := len(r.entries) - 1; i >= 0; i-- {
		n := &r.entries[i]
		if n.index <= d.base {
			break
		}
		old, ok := d.at(n.index)
		switch {
		case !ok:
			return acknowledgedUnsaved(e, m, r, n)
		case old.term != n.term:
			return keptConflict(e, m, r, n, old)
		}
	}
	return nil
}

// checkInstalled compares the reply to a snapshot with the disk. For the leader,
// the reply confirms all entries that the snapshot contains.
func (s *view) checkInstalled(e *trace.Event, m *serverView, r *request) *trace.RuleError {
	t, ok := m.durable.termAt(r.index)
	inLog := ok && t == r.indexOf
	inSnapshot := m.durable.base >= r.index
	if inLog || inSnapshot || s.postponesVerdict(e, m, r) {
		return nil
	}
	return acknowledgedUnsavedSnapshot(e, m, r)
}
