package rafttest

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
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
		if b := s.gives(e, m, s.sentRequest.term, givenVote{labrpc.NodeID(m.id), e.ID, e.At, m.life, true}, "requested votes for itself"); b != nil {
			return b
		}
		return s.checkClaim(e, m, s.sentRequest)
	case s.sentReply != nil && s.sentReply.to.kind == voteRequest && s.sentReply.yes:
		r := s.sentReply.to
		if before, ok := s.given[vote{m.id, r.term}]; ok && before.candidate == labrpc.NodeID(r.from) {
			return nil // the candidate has this vote already, whatever the logs contain now
		}
		if b := s.gives(e, m, r.term, givenVote{labrpc.NodeID(r.from), e.ID, e.At, m.life, false}, fmt.Sprintf("granted its vote to server %d", r.from)); b != nil {
			return b
		}
		return s.upToDate(e, m, r)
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

func (s *view) gives(e *trace.Event, m *serverView, term raftapi.Term, g givenVote, what string) *trace.RuleError {
	v := vote{m.id, term}
	old, ok := s.given[v]
	if !ok || old.candidate == g.candidate {
		s.given[v] = g
		return nil
	}
	again := ""
	if old.life != g.life {
		again = " before it crashed"
	}
	b := Rules.BrokenAt(OneVotePerTerm, e, "server %d %s in term %d, but it had voted for server %d at %s%s", m.id, what, term, old.candidate, trace.Seconds(old.at), again)
	return with(with(with(b, m.id, old.event), int(old.candidate), 0), int(g.candidate), 0)
}

// upToDate compares the candidate's log with the voter's log, as it was on disk
// when the request arrived and when the reply left. The voter made its decision at
// some time in between, when its log may have been different. So there is a
// violation only if all of these logs are more up to date than the candidate's.
func (s *view) upToDate(e *trace.Event, m *serverView, r *request) *trace.RuleError {
	if s.noDisks {
		return nil
	}
	last, candidates := m.saved.last(), place{r.index, r.indexOf}
	ok := last.newer(candidates)
	var came int64
	for _, v := range r.arrivals {
		if v.life == m.life {
			ok = ok && v.last.newer(candidates) && m.shrunk < v.event
			came = v.event
		}
	}
	if !ok || came == 0 {
		return nil
	}
	b := Rules.BrokenAt(VoteUpToDate, e, "server %d, whose last entry has index %d and term %d, voted in term %d for server %d, whose last entry has index %d and term %d",
		m.id, last.index, last.term, r.term, r.from, r.index, r.indexOf)
	return with(b, r.from, came)
}

// checkClaim compares the last entry in a vote request with all logs that the
// candidate has had in this incarnation. The request may be the repetition of an
// earlier one. The candidate may also have led the term of this entry without
// saving its last entries: no other server relied on them.
func (s *view) checkClaim(e *trace.Event, m *serverView, r *request) *trace.RuleError {
	if s.noDisks || s.o.Volatile || !(place{r.index, r.indexOf}).newer(m.newest) || m.leads != nil && m.leads.term == r.indexOf {
		return nil
	}
	b := Rules.BrokenAt(VoteUpToDate, e, "server %d requested votes in term %d with a last entry of index %d and term %d, but its most up-to-date log ends with index %d and term %d",
		m.id, r.term, r.index, r.indexOf, m.newest.index, m.newest.term)
	return with(b, m.id, m.saved.event)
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
		b := Rules.BrokenAt(ElectionSafety, e, "servers %d and %d are both leaders of term %d", other.server, now.server, now.term)
		return with(b, other.server, other.event)
	}
	s.leaders[now.term] = now
	return s.checkQuorum(e, m, now.term)
}

// checkQuorum counts the votes of a leader when it sends its first message. They
// must be enough either in its current configuration or in the one that it had
// when it first requested votes. Its own vote counts if it is on disk, or if a crash
// cannot undo it because a larger term is on disk.
func (s *view) checkQuorum(e *trace.Event, m *serverView, term raftapi.Term) *trace.RuleError {
	config, _ := s.config(m)
	own, saved := m.votes[term]
	mine := s.noDisks || saved && own.candidate == labrpc.NodeID(m.id) || m.durable.term > term
	b := m.ballots[term]
	if b == nil {
		// The server has requested no votes, so it must be the only one in Old.
		b = &ballot{config: &raftapi.Config{Old: config.Old}, event: e.ID}
	}
	enough := func(c *raftapi.Config, mine bool) bool {
		return quorumIndex(c, func(p labrpc.NodeID) raftapi.Index {
			if _, ok := b.votes[p]; ok || mine && int(p) == m.id {
				return 1
			}
			return 0
		}) == 1
	}
	if enough(config, mine) || enough(b.config, mine) {
		return nil
	}
	if enough(config, true) || enough(b.config, true) {
		return with(Rules.BrokenAt(PersistBeforePromise, e, "server %d became the leader of term %d before its vote for itself was on disk", m.id, term), m.id, b.event)
	}
	voters := slices.Sorted(maps.Keys(b.votes))
	out := Rules.BrokenAt(ElectionQuorum, e, "server %d became the leader of term %d with %s, which is not a majority of %s", m.id, term, votesText(voters, mine), configText(config))
	if len(config.New) > 0 {
		out.Because("A joint configuration needs a majority of Old and a majority of New. " +
			"It applies as soon as it is in the log.")
	}
	with(out, m.id, b.event)
	for _, p := range voters {
		with(out, int(p), b.votes[p])
		if n := b.replies[p]; n > 1 {
			out.Show(nil, "server %d has granted its vote in %d replies, which count as one vote", p, n)
		}
	}
	for _, t := range slices.Sorted(maps.Keys(m.ballots)) {
		var late Group
		for _, p := range slices.Sorted(maps.Keys(m.ballots[t].votes)) {
			if event := m.ballots[t].votes[p]; t < term && event > b.event {
				late = append(late, p)
				with(out, int(p), event)
			}
		}
		if late != nil {
			out.Show(nil, "votes of %v for term %d arrived in term %d, in which they do not count", late, t, term)
		}
	}
	return out
}

// votesText describes the votes of a candidate.
func votesText(voters Group, own bool) string {
	switch {
	case len(voters) == 0 && own:
		return "only its own vote"
	case len(voters) == 0:
		return "no vote"
	case own:
		return fmt.Sprintf("its own vote and the votes of %v", voters)
	}
	return fmt.Sprintf("the votes of %v", voters)
}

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
		b := Rules.BrokenAt(TermsNeverDecrease, e, "server %d saved term %d, but it had saved term %d before", m.id, s.newImage.term, s.oldImage.term)
		return with(b, m.id, s.oldImage.event)
	}
	return nil
}

// checkReplyTerm compares a reply with the smallest term that its sender may have
// been in when it handled the request. Terms that the sender has reached since
// then do not count: it may have filled in the reply before, or only the term
// afterwards. A caller that finds a larger term in a reply ignores the rest of it.
func (s *view) checkReplyTerm(e *trace.Event, m *serverView, a *reply) *trace.RuleError {
	r := a.to
	floor, ok := raftapi.Term(0), false
	var came int64
	for _, v := range r.arrivals {
		if v.life == m.life && (!ok || v.term < floor) {
			floor, came, ok = v.term, v.event, true
		}
	}
	if !ok || a.empty() {
		return nil
	}
	if a.yes && r.term < floor {
		b := Rules.BrokenAt(StaleTermRefused, e, "server %d, in term %d, accepted the %v of server %d of term %d", m.id, floor, r.kind, r.from, r.term)
		return with(b, r.from, came)
	}
	if a.term == 0 && floor > 0 {
		b := Rules.BrokenAt(TermsNeverDecrease, e, "server %d was in term %d when it received the %v of server %d, but %s", m.id, floor, r.kind, r.from, termNotSet).
			Because("Every reply carries the current term of its server, so that the sender of an old request " +
				"learns of this term.")
		return with(b, r.from, came)
	}
	if a.term < floor {
		b := Rules.BrokenAt(TermsNeverDecrease, e, "server %d was in term %d when it received the %v of server %d, but replied with term %d", m.id, floor, r.kind, r.from, a.term).
			Because("Every reply carries the current term of its server, so that the sender of an old request " +
				"learns of this term.")
		return with(b, r.from, came)
	}
	return nil
}

// stepDownLimit is how long a leader may continue to send messages after it has
// received a larger term. They may have been waiting for its disk, and it may not
// have handled the message with the larger term yet.
const stepDownLimit = 500 * time.Millisecond

func (s *view) checkRequestTerm(e *trace.Event, m *serverView, r *request) *trace.RuleError {
	switch {
	case r.term < m.start && !s.noDisks:
		return Rules.BrokenAt(TermsNeverDecrease, e, "server %d sent %v with term %d, but its disk had term %d when it started", m.id, r.kind, r.term, m.start)
	case r.name != m.id:
		return Rules.BrokenAt(FollowersArePassive, e, "server %d sent %v with the number of server %d as the sender", m.id, r.kind, r.name).
			Because("The receiver takes the number of the sender from the request.")
	case r.kind == voteRequest:
		return nil
	case s.newLeader != nil && !s.ran(m, r.term):
		return Rules.BrokenAt(FollowersArePassive, e, "server %d sent %v with term %d, but it was not a candidate in this term", m.id, r.kind, r.term).
			Because("A server that has adopted a larger term is a follower, which only replies. So check the role " +
				"and read the term of a request in the same critical section.")
	}
	if h := m.deposed(r.term); h != nil && e.At-h.at > stepDownLimit {
		b := Rules.BrokenAt(StepsDown, e, "server %d still sent %v with term %d, although it had received a message with term %d at %s", m.id, r.kind, r.term, h.term, trace.Seconds(h.at))
		return with(b, m.id, h.event)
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
