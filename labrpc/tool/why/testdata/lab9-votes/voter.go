// Package votes is a small lab for the tests of package why.
package votes

import (
	"sync"

	"distlabs/labrpc"
)

// A Voter votes for one candidate.
type Voter struct {
	env *labrpc.Env

	mu             sync.Mutex // protects the fields below
	votedFor, last string
}

// New starts a voter.
func New(env *labrpc.Env) *Voter {
	v := &Voter{env: env}
	env.Serve(v)
	return v
}

// A Request asks for a vote.
type Request struct{ Candidate string }

// A Reply has the vote.
type Reply struct{ Granted bool }

// Vote handles a request.
func (v *Voter) Vote(args *Request, reply *Reply) {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.env.Logf("%s asks for a vote", args.Candidate)
	if v.votedFor != "" && v.votedFor != args.Candidate {
		return
	}
	v.votedFor = args.Candidate
	reply.Granted = true
	if len(args.Candidate) > 20 {
		v.votedFor = ""
	}
	if v.last == args.Candidate { // only in random schedules
		v.votedFor = ""
		v.votedFor = v.last
	}
	v.last = args.Candidate
}

// Ask asks another node for its vote.
func (v *Voter) Ask(to int, candidate string) bool {
	var reply Reply
	return v.env.Peers()[to].Call("Voter.Vote", &Request{candidate}, &reply) && reply.Granted
}
