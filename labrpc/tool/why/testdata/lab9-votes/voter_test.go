package votes_test

import (
	"strings"
	"testing"
	"time"

	"distlabs/labrpc"
	votes "distlabs/labrpc/tool/why/testdata/lab9-votes"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/trace"
)

var rules = trace.Explained(
	trace.Rule{Name: "OneVote", Kind: trace.Safety, Statement: "A node votes for one candidate."},
	trace.Rule{Name: "Winner", Kind: trace.Liveness, Statement: "A candidate gets the vote."})

// An election has node 0 as its voter and the others as candidates.
type election struct {
	*simtest.World
	nodes []*votes.Voter
	won   []string
}

func start(w *simtest.World) *election {
	e := &election{World: w, nodes: make([]*votes.Voter, 3)}
	for id := range labrpc.NodeID(3) {
		w.Net().Start(id, func(env *labrpc.Env) { e.nodes[id] = votes.New(env) })
	}
	return e
}

// ask lets a candidate ask for the vote.
func (e *election) ask(id int) {
	e.Acted("ask", labrpc.NodeID(id), "")
	name := e.NodeName(labrpc.NodeID(id))
	if e.nodes[id].Ask(0, name) {
		e.won = append(e.won, name)
	}
	if len(e.won) > 1 && e.won[0] != e.won[len(e.won)-1] {
		e.Failf("OneVote", "node 0 voted for %s", strings.Join(e.won, " and for "))
	}
}

func (e *election) follow(s *explore.Scheduler) {
	for _, id := range []int{1, 2} {
		s.Offer(explore.Option{Name: "ask", Node: labrpc.NodeID(id), Rate: 50, Do: func(string) { go e.ask(id) }})
	}
	s.Play(e.Net())
}

func TestVote9A(t *testing.T) {
	o := simtest.Options{Lab: "lab9-votes", Rules: rules, Nodes: 3, Link: labrpc.Link{Delay: labrpc.Fixed(time.Millisecond)}}
	simtest.RunNodes(t, o, start, (*election).follow, func(e *election) {
		e.ask(1)
		e.ask(2)
		e.WaitFor("Winner", "a candidate has the vote", time.Second, func() bool { return len(e.won) > 0 })
	})
}

func TestTwoAtOnce9A(t *testing.T) {
	o := simtest.Options{Lab: "lab9-votes", Rules: rules, Nodes: 3, Link: labrpc.Link{Delay: labrpc.Fixed(time.Millisecond)}}
	simtest.RunNodes(t, o, start, nil, func(e *election) {
		done := make(chan bool)
		for id := 1; id <= 2; id++ {
			go func() { done <- e.nodes[id].Ask(0, e.NodeName(labrpc.NodeID(id))) }()
		}
		if first, second := <-done, <-done; first && second {
			e.Failf("OneVote", "node 0 voted for both candidates")
		}
	})
}
