package rafttest

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
	"distlabs/labrpc/about"
	"distlabs/labrpc/trace"
)

// The functions in this file describe a wrong reply to a scripted server, which expect.go has found.

// failResult fails the test because got is not want.
func (c *Cluster) failResult(rule string, got, want any) {
	if asked, ok := got.(raftapi.RequestVoteArgs); ok {
		c.fail(c.lastOfKind(asked.CandidateId, voteRequest), rule, "server %d requested votes with %s; expected %s",
			asked.CandidateId, fields(got), fields(want))
	}
	last, calls := c.lastAsked()
	if last.returned(got) {
		why := ""
		if reply, ok := got.(raftapi.RequestVoteReply); ok {
			wanted := want.(raftapi.RequestVoteReply)
			c.expectKnownTerm(last.to, reply.Term, wanted.Term, calls)
			if wanted.VoteGranted && !reply.VoteGranted {
				c.expectVoter(last, calls)
			}
			if wanted.VoteGranted != reply.VoteGranted {
				why = whyVote(calls, last)
			}
			why += hint(reply.Term, wanted.Term)
		}
		c.failReply(rule, last, fields(got), fields(want)+why)
	}
	text := ""
	if last != nil {
		text = fmt.Sprintf("; the last scripted request was from server %d to server %d: %s",
			last.from, last.to, last.text())
	}
	c.fail(last.evidence(), rule, "the result is %s; it should be %s%s", fields(got), fields(want), text)
}

// failVote fails the test because VoteGranted is not want.
func (c *Cluster) failVote(rule string, reply raftapi.RequestVoteReply, want bool) {
	last, calls := c.lastAsked()
	if want && last != nil {
		c.expectKnownTerm(last.to, reply.Term, last.term, calls)
		c.expectVoter(last, calls)
	}
	should := fmt.Sprintf("VoteGranted=%t", want) + whyVote(calls, last)
	c.failReply(rule, last, fmt.Sprintf("VoteGranted=%t", !want), should)
}

// failSuccess fails the test because Success is not want.
func (c *Cluster) failSuccess(rule string, want bool) {
	last, calls := c.lastAsked()
	should := fmt.Sprintf("Success=%t", want)
	if last != nil {
		if ok, why := fits(calls, last); ok == want && why != "" {
			should += ", because " + why
		}
	}
	c.failReply(rule, last, fmt.Sprintf("Success=%t", !want), should)
}

// failReply fails the test with the last request of a scripted server, which may be nil, and its wrong reply.
func (c *Cluster) failReply(rule string, last *call, got, want string) {
	if last == nil {
		c.Failf(rule, "the reply is %s; it should be %s", got, want)
	}
	if last.Returned == nil {
		got = "nothing"
	}
	c.fail(last.evidence(), rule, "server %d replied %s to server %d, which had sent it %v; it should reply %s",
		last.to, about.Value(last.to, "replied", got), last.from, last.request, want)
}

// expectKnownTerm fails the test if a server has replied with a later term than it can know from others. Only a
// RequestVote shows that it got there by an election.
func (c *Cluster) expectKnownTerm(server int, replied, known raftapi.Term, calls []*call) {
	ownRequest := func(m *call) bool { return m.kind == voteRequest && m.from == server && m.term == replied }
	if replied > known && !slices.ContainsFunc(calls, ownRequest) {
		c.failAsked(NewerTermTakenUp,
			"server %d replied with term %d, but it hasn't requested votes for that term, and "+
				"no other server is in a term above %d",
			server, about.Value(server, "replied with term", replied), known)
	}
	c.expectNoElection(labrpc.NodeID(server), replied, known)
}

// expectNoElection fails the test if a server is in a later term than it can know from others. It has then started an
// election too early, and refuses requests for this reason and no other.
func (c *Cluster) expectNoElection(server labrpc.NodeID, now, known raftapi.Term) {
	if now > known {
		c.Failf(ElectionTimeouts,
			"server %d started an election for term %d before its election timeout expired; no other server is in a term above %d",
			server, about.Value(server, "election for term", now), known)
	}
}

// expectVoter fails the test if a server has refused its vote because it was a candidate itself, too early.
func (c *Cluster) expectVoter(asked *call, calls []*call) {
	ownRequest := func(m *call) bool { return m.kind == voteRequest && m.from == asked.to && m.term == asked.term }
	if slices.ContainsFunc(calls, ownRequest) {
		c.fail(c.lastOfKind(labrpc.NodeID(asked.to), voteRequest), ElectionTimeouts,
			"server %d started an election for term %d before its election timeout expired, and voted for itself",
			asked.to, asked.term)
	}
}

// lastAsked returns the last call of a scripted server that has ended, or nil if it is not
// known, and all recent calls.
func (c *Cluster) lastAsked() (last *call, calls []*call) {
	calls = c.calls()
	for _, m := range slices.Backward(calls) {
		if c.scripted(labrpc.NodeID(m.from)) && (m.Returned != nil || m.Expired != nil) {
			return m, calls
		}
	}
	return nil, calls
}

// returned reports whether the call returned this value.
func (m *call) returned(got any) bool {
	if got == nil || m == nil || m.Returned == nil {
		return false
	}
	reply := reflect.New(reflect.TypeOf(got))
	return m.Replied.Payload.Unmarshal(reply.Interface()) == nil && same(got, reply.Elem().Interface())
}

// evidence returns the events of a call, which may be nil.
func (m *call) evidence() (w cause) {
	if m != nil {
		w.Cite(m.event)
		if m.reply != nil {
			w.Cite(m.reply.event)
		}
	}
	return w
}

// termNotSet explains a reply with term 0, which no server is in after its first election.
const termNotSet = "the reply has Term 0: is reply.Term set?"

// hint returns termNotSet for a sentence if a reply has no term, but should have one.
func hint(got, want raftapi.Term) string {
	if got != 0 || want == 0 {
		return ""
	}
	return "; " + termNotSet
}

// fields returns a value with the names of its fields. The String methods of messages omit some.
func fields(v any) string {
	if c, ok := v.(*raftapi.Config); ok {
		return configText(c)
	}
	if reflect.ValueOf(v).Kind() != reflect.Struct {
		return fmt.Sprintf("%+v", v)
	}
	return strings.ReplaceAll(fmt.Sprintf("%#v", v), "raftapi.", "")
}

// failEntry fails the test because a server didn't accept a heartbeat that follows an entry, or did if want is false.
func (c *Cluster) failEntry(
	rule string, asked *call, server labrpc.NodeID, index raftapi.Index, term raftapi.Term, want bool,
) {
	did, should := "didn't accept", "should"
	if !want {
		did, should = "accepted", "should not"
	}
	c.fail(asked.evidence(), rule,
		"server %d %s a heartbeat with PrevLogIndex %d and PrevLogTerm %d, although its log %s contain that entry",
		server, did, about.Entry(server, index), term, should)
}

// resent describes a request with entries or a snapshot that a scripted server has already acknowledged.
func resent(e *trace.Event, r *request, acknowledged raftapi.Index, situation string) *trace.RuleError {
	what := fmt.Sprintf("entries from index %d on", r.index+1)
	if r.kind == installRequest {
		what = fmt.Sprintf("a snapshot up to index %d", r.index)
	}
	b := Rules.BrokenAt(MatchGoesForward, e,
		"server %d had acknowledged all entries up to index %d, but server %d, the leader of term %d, sent it %s",
		r.to, about.Entry(r.to, acknowledged), r.from, r.term, what)
	b.Show(nil, "%s", situation)
	return b
}
