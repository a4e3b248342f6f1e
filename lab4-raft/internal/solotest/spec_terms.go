package solotest

// This file specifies terms, requests and replies (part 4A). See spec.go.

import (
	"time"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
)

// onGetState: the server reports the term and the role that the rules below give it.
func (s *spec) onGetState(term int, leads bool) {
	s.showsTerm(term)
	if term < s.term {
		s.violates(termsNeverDecrease, "your server reported term %d, but it was in term %d", term, s.term)
	}
	if leads {
		s.showsLeader(electionSafety)
	} else {
		s.showsNoLeader(fewElections)
	}
	if s.disk.term == s.term && s.disk.vote == s.vote {
		s.promise(s.term, s.vote) // a vote that is saved must stay
	}
	s.lastGetStateAt = s.now
}

// showsTerm: the term grows only if the server adopts a term that it has received, or starts an election.
func (s *spec) showsTerm(term int) {
	if term <= s.term {
		return
	}
	before := s.term
	for _, received := range []int{term - 1, term} {
		at, ok := s.termReceivedAt[received]
		ignored := s.lastGetStateAt > at+lag && s.pendingRequest == nil
		if ok && received > s.term && !ignored {
			s.adopt(received)
		}
	}
	if term > s.term {
		s.checkAdoptedExactly(term, before)
		s.startsElection(term)
	}
}

// adopt is rule 1: with a larger term, the server forgets its vote and becomes a follower.
func (s *spec) adopt(term int) {
	if term == s.term+1 && s.now >= s.earliestElection && (s.role != leader || s.mayStepDown()) {
		s.ambiguousTerm = term // its timer may have expired first; a RequestVote will show this
	}
	if s.mayBeInPreVote() {
		s.mayRestartTimer() // Freedom: during a PreVote, a larger term may cancel the election.
	}
	s.become(follower)
	s.recordForgottenVote()
	s.term = term
	s.vote = raftapi.Nobody
	s.lastAdoptedAt = s.now
}

func (s *spec) become(r role) {
	if t := s.tenures[s.term]; t != nil && t.ended == 0 && r != leader {
		t.ended = s.now
		s.lastLeaderContactAt = s.now
	}
	if s.role != follower {
		s.mayRestartTimer() // Freedom: the timer may restart when a candidate or a leader becomes a follower.
	}
	s.role = r
	for i := range s.links {
		s.links[i] = link{lastRequestAt: s.now}
	}
}

// onRequest: a request of another server arrives. Its reply shows what the server has done with it.
func (s *spec) onRequest(m request) {
	s.pendingRequest = &arrival{request: m, at: s.now}
	s.termReceivedAt[m.term] = s.now
	if m.method == requestVote {
		s.pendingRequest.mayIgnore = s.mayHaveLeader()
	} else {
		s.pendingRequest.duringInstall = s.installs(m)
		s.onLeaderRequest(m)
	}
}

// mayHaveLeader reports whether the server may refuse its vote and ignore the term of the request.
func (s *spec) mayHaveLeader() bool {
	recently := s.now - s.ElectionMin - timerCheck
	switch {
	case s.hasWon(): // Freedom: it is the leader.
	case s.lastLeaderContactAt > recently: // Freedom: it has heard from a leader within ElectionMin.
	case s.startedAt > recently: // Freedom: it may have heard from one just before it crashed.
	case s.followedTerm == s.term && s.term > 0: // Freedom: it knows the leader of its term. Its timer ends this.
	default:
		return false
	}
	return true
}

// leads reports whether the server has received a request of another one as the leader of a term.
func (s *spec) leads(server labrpc.NodeID, term int) bool {
	leader, known := s.leaders[term]
	return known && leader == server
}

// onNoReply: the server replies to each request. Freedom: a handler may wait until the service has received a message.
func (s *spec) onNoReply() {
	rule := acceptsWhatFits
	if s.pendingRequest.method == requestVote {
		rule = leaderElected
	}
	s.violates(rule, "after %v, your server still hasn't replied to: %v",
		s.since(s.pendingRequest.at), s.pendingRequest.request)
}

// onReply: the server replies. Rule 1: it has adopted a larger term. Rule 2: it refuses a smaller one.
func (s *spec) onReply(r reply) {
	m := s.pendingRequest
	ignored := m.mayIgnore && !r.yes
	if r.term < m.term && m.term >= s.term && !ignored {
		s.violates(newerTermTakenUp, "your server replied with term %d to a request from term %d", r.term, m.term)
	}
	if r.term < s.term {
		s.violates(termsNeverDecrease, "your server replied with term %d, but it was in term %d", r.term, s.term)
	}
	s.showsTerm(r.term)
	switch {
	case m.term < r.term && r.yes:
		s.violates(staleTermRefused, "your server accepted a request from term %d while it was in term %d", m.term, r.term)
	case m.method == requestVote && r.yes:
		s.grantsVote(m)
	case m.method == requestVote:
		s.refusesVote(m)
	case m.term < r.term:
		s.noTimerRestart(staleTermRefused, "a request from an old term")
	default:
		s.follows(m, r.yes)
	}
	s.pendingRequest = nil
	s.promise(r.term, raftapi.Nobody)
	s.promiseSnapshot()
}

// onAnswer: another server's reply to m arrives. The server has sent m at the given time.
func (s *spec) onAnswer(m request, sent time.Duration, r reply) {
	current := m.term == s.term && s.role != follower && (m.method == requestVote) == (s.role == candidate)
	prompt := s.now-sent < s.ElectionMin // Freedom: a server may stop waiting for a reply after an election timeout.
	if r.term > s.term {
		s.termReceivedAt[r.term] = s.now
		s.mayRestartTimer() // Freedom: the timer may restart when a reply has a larger term.

		// Freedom: a late reply may be ignored, even with a larger term.
		late := !current || !prompt || s.role == candidate && !s.awaitsVote(m.to)
		if !late {
			s.mustAdopt = termDeadline{term: r.term, by: s.now + lag}
		}
		return
	}
	if !current {
		return
	}
	s.mayDawdle()
	l := &s.links[m.to]
	switch {
	case r.yes && m.method == requestVote:
		s.receivesVote(m.to, prompt && l.lastReplyAt == 0)
	case m.method == requestVote:
		l.counted = false // Freedom: a refusal may replace an earlier vote of the same server.
	case r.yes:
		s.receivesConfirmation(m, prompt && l.lastReplyAt < sent-sendLag)
	}
	l.unanswered--
	l.lastReplyAt = s.now
	if s.role == candidate && !r.yes && !s.mayWin() {
		s.mayRestartTimer() // Freedom: a candidate that has lost may become a follower.
	}
}

// onSend: the server has sent a request at the given time, in its own name.
func (s *spec) onSend(m request, sent time.Duration) {
	if m.from != s.id {
		s.violates(followersArePassive, "your server sent a request that claims to be from server %d", m.from)
	}
	s.showsTerm(m.term)
	if m.term == s.term {
		s.checkSilence(m.to, sent)
	}
	if m.method == requestVote {
		s.requestsVote(m)
	} else {
		s.sendsAsLeader(m)
	}
}

// onSendAfterKill: after Kill, the server has an election timeout to complete what it has started. Its last
// requests may then still wait for the disk.
func (s *spec) onSendAfterKill() {
	if s.now > s.killedAt+s.ElectionMax+sendLag {
		s.violates(killedIsSilent, "your server sent a request %v after Kill", s.since(s.killedAt))
	}
}
