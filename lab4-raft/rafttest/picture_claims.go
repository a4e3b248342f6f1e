package rafttest

import (
	"fmt"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/trace"
)

// A claim is what a scripted server's messages say about it. The test may give it another log in each term and in each
// election.
type claim struct {
	role       string
	term       raftapi.Term
	hasLog     bool // a message has said something about its log
	base, last raftapi.Index
	entries    map[raftapi.Index]entry // those that a message has described
}

// noteClaim records the current event, if it is a scripted server's message.
func (o *Observer) noteClaim(*trace.Event) *trace.RuleError {
	request, reply := o.view.sentRequest, o.view.sentReply
	switch {
	case request != nil && o.isPlayed(request.from):
		c := o.claimOf(request.from, request.term)
		c.role = "leader"
		if request.kind == voteRequest {
			c.role, c.hasLog = "candidate", false
		}
		c.add(request)
	case reply != nil && o.isPlayed(reply.to.to) && !reply.empty():
		c := o.claimOf(reply.to.to, reply.term)
		if reply.yes && reply.to.kind == appendRequest {
			c.role = "follower"
			c.add(reply.to)
		}
	}
	return nil
}

func (o *Observer) isPlayed(id int) bool {
	m := o.view.node(id)
	return m != nil && m.played
}

// claimOf returns a scripted server's claim in a term. It replaces the claim of another term.
func (o *Observer) claimOf(server int, term raftapi.Term) *claim {
	if c := o.claims[server]; c == nil || c.term != term {
		o.claims[server] = &claim{role: "follower", term: term}
	}
	return o.claims[server]
}

// add adds the entries that a request describes to the log.
func (c *claim) add(r *request) {
	if r.index < 0 {
		return
	}
	if !c.hasLog {
		c.hasLog, c.base, c.last, c.entries = true, 0, 0, make(map[raftapi.Index]entry)
	}
	if r.kind == installRequest {
		c.base = r.index
	}
	c.base = min(c.base, r.index)
	c.last = max(c.last, r.last())
	if c.entries[r.index].term != r.indexOf {
		c.entries[r.index] = entry{term: r.indexOf}
	}
	for i, e := range r.entries {
		c.entries[r.index+1+i] = e
	}
}

// states returns the states of a scripted server. c is nil if the server hasn't sent anything.
func (c *claim) states(isLast bool) []explore.State {
	if c == nil {
		return nil
	}
	log := unreadLog("")
	if c.hasLog {
		at := func(i raftapi.Index) (raftapi.Term, []string) { return c.entries[i].term, c.entries[i].texts(nil) }
		shown := ShownLog{Base: c.base, BaseTerm: c.entries[c.base].term, Last: c.last, At: at, Source: explore.Claimed}
		log = shown.State(isLast)
	}
	return []explore.State{
		{Key: "role", Value: c.role, Source: explore.Claimed},
		{Key: "term", Value: fmt.Sprint(c.term), Source: explore.Claimed},
		log,
	}
}
