// Package twophase decides one transaction with two-phase commit.
package twophase

import (
	"sync"
	"time"

	"distlabs/labrpc"
)

// The states of a participant.
const (
	Working   = "working"
	Prepared  = "prepared" // it voted yes and is waiting for the decision
	Committed = "committed"
	Aborted   = "aborted"
)

// The messages. Their fields must be exported.
type (
	Empty    struct{}
	Vote     struct{ Yes bool }
	Decision struct{ Outcome string }
)

// A Participant votes on the transaction, and then commits or aborts it.
type Participant struct {
	env     *labrpc.Env
	willing bool

	mu    sync.Mutex // protects state
	state string
}

// NewParticipant starts a participant that will vote yes if it is willing.
func NewParticipant(env *labrpc.Env, willing bool) *Participant {
	p := &Participant{env: env, willing: willing, state: Working}
	env.Serve(p)
	return p
}

// Prepare handles a vote request.
func (p *Participant) Prepare(_ *Empty, vote *Vote) {
	p.mu.Lock()
	defer p.mu.Unlock()
	vote.Yes = p.willing
	if p.state != Working {
		return // the request is late or a duplicate
	}
	if p.willing {
		p.state = Prepared
	} else {
		p.state = Aborted
	}
	p.env.State("state", p.state)
}

// Decide handles the coordinator's decision.
func (p *Participant) Decide(d *Decision, _ *Empty) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.state = d.Outcome
	p.env.State("state", p.state)
}

// Done reports whether the participant has committed or aborted.
func (p *Participant) Done() bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.state == Committed || p.state == Aborted
}

// Coordinate runs the transaction on node 0. All other nodes are participants.
func Coordinate(env *labrpc.Env) {
	participants := env.Peers()[1:]
	decision := Decision{Outcome: Committed}
	for _, peer := range participants {
		var vote Vote
		ok := peer.Call("Participant.Prepare", &Empty{}, &vote)
		if !ok || !vote.Yes {
			decision.Outcome = Aborted
		}
	}
	for _, peer := range participants {
		for !peer.Call("Participant.Decide", &decision, &Empty{}) {
			if !env.Sleep(100 * time.Millisecond) {
				return // this node has crashed, or the test is over
			}
		}
	}
}
