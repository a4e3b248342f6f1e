package electiontest

import (
	"fmt"
	"reflect"
	"slices"

	"distlabs/lab2-election/electionapi"
	"distlabs/labrpc"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/trace"
)

const coordinatorKey = "coordinator"

// states returns whether a process is holding an election, and the coordinator that it has chosen.
func (c *Electorate) states(p labrpc.NodeID) []explore.State {
	switch {
	case c.players[p] != nil:
		return append(c.elections.claims(p), weight(c.Config, p)...)
	case c.electors[p] == nil:
		return nil
	}
	return append([]explore.State{c.elections.state(p), coordinatorIs(c.electors[p].Chosen())}, weight(c.Config, p)...)
}

// states returns whether a member has the lock, and the coordinator that it has chosen.
func (g *Group) states(p labrpc.NodeID) []explore.State {
	if g.members[p] == nil {
		return nil
	}
	states := append(g.lockState(p), coordinatorIs(g.members[p].Chosen()))
	if g.elections.areKnown {
		election := g.elections.state(p)
		election.Known = true
		states = append(states, election)
	}
	return append(states, weight(g.Config, p)...)
}

// states returns whether a client has the lock, or the coordinator's queue.
func (c *Clients) states(p labrpc.NodeID) []explore.State {
	if p != c.coordinator {
		return c.lockState(p)
	}
	isQueue := func(t reflect.Type) bool { return t.Kind() == reflect.Slice && simtest.Holds[labrpc.NodeID](t) }
	field, ok := simtest.FindField(c.service, "queue", isQueue)
	if !ok {
		return []explore.State{{Key: "queue", Value: simtest.NotFound, Known: true}}
	}
	waiting := simtest.ValuesIn[labrpc.NodeID](field.Value)
	queue := explore.State{Key: "queue", Value: "empty", Known: true, Source: field.Source()}
	return []explore.State{explore.List(queue, waiting, len(waiting), explore.Named)}
}

// lockState returns whether a process's call of Lock is waiting or has returned.
func (u *Users) lockState(p labrpc.NodeID) []explore.State {
	if u.mu.TryLock() { // otherwise its holder is waiting for the network
		defer u.mu.Unlock()
	}
	if u.users[p] == nil {
		return nil
	}
	return []explore.State{{Key: lockKey, Value: u.users[p].state}}
}

func coordinatorIs(p labrpc.NodeID, known bool) explore.State {
	value := "none"
	if known {
		value = fmt.Sprintf("process %d", p)
	}
	return explore.State{Key: coordinatorKey, Value: value}
}

// weight returns a process's weight, unless the processes are numbered in the order of their weights.
func weight(cfg electionapi.Config, p labrpc.NodeID) []explore.State {
	if slices.IsSorted(cfg.Weights) {
		return nil
	}
	return []explore.State{{Key: "weight", Value: fmt.Sprint(cfg.Weights[p]), Known: true, Source: "set by the test"}}
}

// elections tracks what no method returns: which processes have started an election that hasn't ended, and which
// scripted processes claim to be the coordinator.
type elections struct {
	cfg    electionapi.Config
	record record

	running     []bool // by process
	sentVictory []bool // by process
	areKnown    bool   // the processes use the bully or the ring algorithm, and not the student's own messages
}

func newElections(cfg electionapi.Config) *elections {
	return &elections{cfg: cfg, running: make([]bool, len(cfg.Weights)), sentVictory: make([]bool, len(cfg.Weights))}
}

// trackElections returns the elections of a run. They observe it only if it is shown.
func trackElections(w *simtest.World, cfg electionapi.Config) *elections {
	x := newElections(cfg)
	if w.IsShown() {
		w.Check(x)
	}
	return x
}

// Observe implements [trace.Checker].
func (x *elections) Observe(e *trace.Event) error {
	x.record.Observe(e)
	var args struct{ Initiator labrpc.NodeID } // of the ring algorithm
	isInitiator := func(p int) bool { return x.record.read(e, &args) == nil && int(args.Initiator) == p }
	switch {
	case e.Kind == trace.Crash:
		x.running[e.Node], x.sentVictory[e.Node] = false, false
	case e.Sends("Bully.Election"), e.Sends("Ring.Election") && isInitiator(e.From):
		x.areKnown = true
		x.running[e.From] = true
	case e.Sends("Bully.Victory"):
		x.areKnown = true
		x.running[e.From], x.sentVictory[e.From] = false, true
	case e.Arrives("Bully.Victory") && heavier(x.cfg, e.From, e.To), e.Arrives("Ring.Coordinator") && isInitiator(e.To):
		x.running[e.To] = false
	}
	return nil
}

// state returns whether a process is holding an election.
func (x *elections) state(p labrpc.NodeID) explore.State {
	election := explore.State{Key: "election", Value: "none", Source: explore.Inferred}
	if x.running[p] {
		election.Value = "running"
	}
	return election
}

// claims returns the states of a scripted process.
func (x *elections) claims(p labrpc.NodeID) []explore.State {
	election, coordinator := x.state(p), coordinatorIs(p, x.sentVictory[p])
	election.Source, coordinator.Source = explore.Claimed, explore.Claimed
	return []explore.State{election, coordinator}
}
