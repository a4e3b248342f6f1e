package rafttest

import (
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
	"distlabs/labrpc/about"
	"distlabs/labrpc/trace"
)

// A vote identifies the vote of a server in a term.
//
// Only votes that other servers have received count: the reply of a voter, and the
// request of a candidate. A vote that is only on disk has no effect yet. It may even
// belong to the term before, if a server saves the new term first and clears its vote
// afterwards.
type vote struct {
	voter int
	term  raftapi.Term
}

type givenVote struct {
	candidate labrpc.NodeID
	event     int64
	at        time.Duration
	life      int
	own       bool // the voter has requested votes for itself
}

// checkVotes checks [OneVotePerTerm] and [VoteUpToDate].
func (s *view) checkVotes(e *trace.Event) *trace.RuleError {
	m := s.server(e.Node)
	switch {
	case m == nil:
		return nil
	case e.Kind == trace.Crash:
		s.forgetVotes(m)
	case s.sentRequest != nil && s.sentRequest.kind == voteRequest:
		own := givenVote{candidate: labrpc.NodeID(m.id), event: e.ID, at: e.At, life: m.life, own: true}
		if b := s.checkOneVote(e, m, s.sentRequest.term, own); b != nil {
			return b
		}
		return s.checkClaim(e, m, s.sentRequest)
	case s.sentReply != nil && s.sentReply.to.kind == voteRequest && s.sentReply.yes:
		r := s.sentReply.to
		if before, ok := s.given[vote{m.id, r.term}]; ok && before.candidate == labrpc.NodeID(r.from) {
			return nil // the candidate has this vote already, whatever the logs contain now
		}
		if l := s.leaders[r.term]; l != nil && l.server == r.from {
			return nil // the candidate has already won, so this vote cannot matter
		}
		granted := givenVote{candidate: labrpc.NodeID(r.from), event: e.ID, at: e.At, life: m.life}
		if b := s.checkOneVote(e, m, r.term, granted); b != nil {
			return b
		}
		return s.checkUpToDate(e, m, r)
	}
	return nil
}

// forgetVotes removes the votes of a crashed candidate for itself that were not on
// disk. Only the candidate itself relied on them.
func (s *view) forgetVotes(m *serverView) {
	for v, g := range s.given {
		if v.voter == m.id && (s.noDisks || g.own && !m.voted(v.term, m.id)) {
			delete(s.given, v)
		}
	}
}

// checkOneVote checks [OneVotePerTerm]: all votes of a server in a term must be for the same candidate.
func (s *view) checkOneVote(e *trace.Event, m *serverView, term raftapi.Term, g givenVote) *trace.RuleError {
	v := vote{m.id, term}
	old, ok := s.given[v]
	if !ok || old.candidate == g.candidate {
		s.given[v] = g
		return nil
	}
	return votedTwice(e, m, term, g, old)
}

// checkUpToDate checks [VoteUpToDate]: a server must not vote for a candidate whose log is less up to date than its
// own. The voter made its decision at some time between the arrival of the request and the reply, and its log may have
// changed meanwhile. So there is a violation only if all of these logs are more up to date than the candidate's.
func (s *view) checkUpToDate(e *trace.Event, m *serverView, r *request) *trace.RuleError {
	if s.noDisks {
		return nil
	}
	candidates := place{r.index, r.indexOf}
	alwaysNewer := m.saved.last().newer(candidates)
	var came int64
	for _, v := range r.arrivals {
		if v.life == m.life {
			alwaysNewer = alwaysNewer && v.last.newer(candidates) && m.shrunk < v.event
			came = v.event
		}
	}
	if alwaysNewer && came != 0 {
		return votedForOlderLog(e, m, r, came)
	}
	return nil
}

// checkClaim checks the other half of [VoteUpToDate]: the last entry in a vote request must not be newer than all
// logs that the candidate has had in this incarnation. The request may be the repetition of an earlier one. The
// candidate may also have led the term of this entry without saving its last entries: no other server relied on them.
func (s *view) checkClaim(e *trace.Event, m *serverView, r *request) *trace.RuleError {
	if s.noDisks || s.o.Volatile {
		return nil
	}
	claimed := place{r.index, r.indexOf}
	ledThatTerm := m.leads != nil && m.leads.term == claimed.term
	if claimed.newer(m.newest) && !ledThatTerm {
		return claimedNewerLog(e, m, r)
	}
	return nil
}

// checkLeaders checks [ElectionSafety] and [ElectionQuorum]. A
// server is known to be the leader of a term when it sends its first AppendEntries
// or InstallSnapshot.
func (s *view) checkLeaders(e *trace.Event) *trace.RuleError {
	m := s.server(e.Node)
	if s.newLeader == nil || m == nil {
		return nil
	}
	now := s.newLeader
	if other := s.leaders[now.term]; other != nil && other.server != now.server {
		b := Rules.BrokenAt(ElectionSafety, e, "servers %d and %d are both leaders of term %d",
			about.Node(other.server), about.Node(now.server), now.term)
		return with(b, other.server, other.event)
	}
	s.leaders[now.term] = now
	return s.checkQuorum(e, m, now.term)
}

// checkQuorum checks [ElectionQuorum] when a leader sends its first message. Its votes must be a majority either of
// its current configuration or of the one that it had when it first requested votes. Its own vote counts if it is on
// disk, or if a crash cannot undo it because a larger term is on disk ([PersistBeforePromise]).
func (s *view) checkQuorum(e *trace.Event, m *serverView, term raftapi.Term) *trace.RuleError {
	config, _ := s.config(m)
	own, saved := m.votes[term]
	mine := s.noDisks || saved && own.candidate == labrpc.NodeID(m.id) || m.durable.term > term
	b := m.ballots[term]
	if b == nil {
		// The server has requested no votes, so it must be the only one in Old.
		b = &ballot{config: &raftapi.Config{Old: config.Old}, event: e.ID}
	}
	wins := func(withOwnVote bool) bool {
		voted := func(p labrpc.NodeID) bool {
			_, ok := b.votes[p]
			return ok || withOwnVote && int(p) == m.id
		}
		return HasMajority(*config, voted) || HasMajority(*b.config, voted)
	}
	switch {
	case wins(mine):
		return nil
	case wins(true):
		return electedBeforeOwnVoteSaved(e, m, term, b)
	}
	return electedWithoutMajority(e, m, term, config, b, mine)
}
