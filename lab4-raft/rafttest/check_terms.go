package rafttest

import (
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
	"distlabs/labrpc/about"
	"distlabs/labrpc/trace"
)

// checkTerms checks [TermsNeverDecrease], [StaleTermRefused],
// [FollowersArePassive] and [StepsDown].
func (s *view) checkTerms(e *trace.Event) *trace.RuleError {
	m := s.server(e.Node)
	switch {
	case m == nil:
		return nil
	case s.sentRequest != nil:
		return s.checkRequestTerm(e, m, s.sentRequest)
	case s.sentReply != nil:
		return s.checkReplyTerm(e, m, s.sentReply)
	case s.newImage != nil && s.newImage.term < s.oldImage.term:
		b := Rules.BrokenAt(TermsNeverDecrease, e, "server %d saved term %d, but it had already saved term %d",
			m.id, about.Value(m.id, "term saved now", s.newImage.term),
			about.Value(m.id, "term saved earlier", s.oldImage.term))
		return with(b, m.id, s.oldImage.event)
	}
	return nil
}

// checkReplyTerm checks that a server refuses a request of an older term ([StaleTermRefused]), and that the term of
// its reply is not older than its own ([TermsNeverDecrease]).
//
// The term of the server is the smallest one that it may have been in when it handled the request. Terms that it has
// reached since then do not count: it may have filled in the reply before, or only the term afterwards. A caller that
// finds a larger term in a reply ignores the rest of it.
func (s *view) checkReplyTerm(e *trace.Event, m *serverView, a *reply) *trace.RuleError {
	came, ok := a.to.arrivalInSmallestTerm(m.life)
	switch {
	case !ok || a.empty():
		return nil
	case a.yes && a.to.term < came.term:
		return acceptedStaleTerm(e, m, a.to, came)
	case a.term < came.term:
		return repliedWithOlderTerm(e, m, a, came)
	}
	return nil
}

// arrivalInSmallestTerm returns the arrival of a request at an incarnation of its receiver. Of several, it returns the
// one at which the receiver had the smallest term.
func (r *request) arrivalInSmallestTerm(life int) (came arrival, ok bool) {
	for _, v := range r.arrivals {
		if v.life == life && (!ok || v.term < came.term) {
			came, ok = v, true
		}
	}
	return came, ok
}

// stepDownLimit is how long a leader may continue to send messages after it has
// received a larger term. They may have been waiting for its disk, and it may not
// have handled the message with the larger term yet.
const stepDownLimit = 500 * time.Millisecond

// checkRequestTerm checks a request that a server sends. Its term must not be older than the one with which the server
// started ([TermsNeverDecrease]). It must be sent in the server's own name, and a leader must have been a candidate in
// its term ([FollowersArePassive]). A leader must stop soon after it has received a larger term ([StepsDown]).
func (s *view) checkRequestTerm(e *trace.Event, m *serverView, r *request) *trace.RuleError {
	checksName := r.kind == voteRequest || !s.o.Tolerate.has(WrongLeaderID)
	switch {
	case r.term < m.start && !s.noDisks:
		return sentTermBeforeStart(e, m, r)
	case checksName && r.name != m.id:
		return sentInOtherName(e, m, r)
	case r.kind == voteRequest:
		return nil
	case s.newLeader != nil && !s.ran(m, r.term):
		return ledWithoutElection(e, m, r)
	}
	if h := m.deposed(r.term); h != nil && e.At-h.at > stepDownLimit {
		if !s.o.Tolerate.has(StaleRetries) || !s.retries(r) {
			return ledAfterLargerTerm(e, m, r, h)
		}
	}
	return nil
}

// ran reports whether a server was a candidate in a term: it has requested votes,
// or voted for itself if it is the only server.
func (s *view) ran(m *serverView, term raftapi.Term) bool {
	if m.ballots[term] != nil || s.noDisks && len(s.o.Servers) == 1 {
		return true
	}
	v, ok := m.votes[term]
	return ok && v.candidate == labrpc.NodeID(m.id)
}
