package rafttest

import (
	"fmt"

	"distlabs/labrpc/about"
	"distlabs/labrpc/trace"
)

// The functions in this file describe the violations that check_terms.go has found.

func acceptedStaleTerm(e *trace.Event, m *serverView, r *request, came arrival) *trace.RuleError {
	b := Rules.BrokenAt(StaleTermRefused, e, "server %d, in term %d, accepted the %v that server %d sent in term %d",
		m.id, about.Value(m.id, "term on arrival", came.term), r.kind, r.from,
		about.Value(r.from, "term of the request", r.term))
	return with(b, r.from, came.event)
}

func repliedWithOlderTerm(e *trace.Event, m *serverView, a *reply, came arrival) *trace.RuleError {
	r := a.to
	what := fmt.Sprintf("replied with term %d", a.term)
	if a.term == 0 {
		what = termNotSet
	}
	b := Rules.BrokenAt(TermsNeverDecrease, e, "server %d was in term %d when it received the %v from server %d, but %s",
		m.id, about.Value(m.id, "term on arrival", came.term), r.kind, r.from,
		about.With(what, about.Value(m.id, "replied with term", a.term))).
		Because("Every reply carries the server's current term, so that the sender of a stale request finds out about it.")
	return with(b, r.from, came.event)
}

func sentTermBeforeStart(e *trace.Event, m *serverView, r *request) *trace.RuleError {
	return Rules.BrokenAt(TermsNeverDecrease, e,
		"server %d sent %v with term %d, but its disk had term %d when it started",
		m.id, r.kind, about.Value(m.id, "term sent", r.term), about.Value(m.id, "term at its start", m.start))
}

func sentInOtherName(e *trace.Event, m *serverView, r *request) *trace.RuleError {
	return Rules.BrokenAt(FollowersArePassive, e, "server %d sent %v that claims to be from server %d",
		m.id, r.kind, r.name).
		Because("The receiver relies on the request to identify the sender.")
}

func ledWithoutElection(e *trace.Event, m *serverView, r *request) *trace.RuleError {
	return Rules.BrokenAt(FollowersArePassive, e,
		"server %d sent %v with term %d, but it had sent no RequestVote in this term",
		m.id, r.kind, about.Value(m.id, "term sent", r.term)).
		Because("Once a server adopts a larger term, it is a follower and must not send requests. Check the role and " +
			"read the term for a request in the same critical section.")
}

func ledAfterLargerTerm(e *trace.Event, m *serverView, r *request, h *learnedTerm) *trace.RuleError {
	b := Rules.BrokenAt(StepsDown, e,
		"server %d still sent %v with term %d, although it had received a message with term %d at %s",
		m.id, r.kind, about.Value(m.id, "term sent", r.term), about.Value(m.id, "term received", h.term),
		trace.Seconds(h.at))
	return with(b, m.id, h.event)
}
