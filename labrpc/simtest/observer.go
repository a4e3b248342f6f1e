package simtest

import (
	"cmp"
	"slices"

	"distlabs/labrpc"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/trace"
)

// An Observer tracks what the events of one run show about the nodes, such as the contents of their disks. It receives
// all events in order, and its errors are ignored. A state without a source is labelled as inferred, or as claimed if the
// test plays the node.
//
// If it has a method LastStates, that replaces States at the violation and after the last event; see [World.IsLastLook].
type Observer interface {
	trace.Checker
	States() [][]explore.State // returns the current states, by node
}

// observedStates returns the changes that the run's observer sees in its events. There are none if there is no
// observer, or if the beginning of the run is missing.
func (d *drawing) observedStates() (changes []trace.Event) {
	events, o, seen := d.trace.Events, d.reader.observer, d.reader.observed
	if d.opt.Observer == nil || len(events) == 0 || events[0].ID > seen+1 {
		return nil
	}
	if o == nil {
		o = d.opt.Observer()
	}
	events = events[seen+1-events[0].ID:]
	lastStates := o.States
	if whole, ok := o.(interface{ LastStates() [][]explore.State }); ok {
		lastStates = whole.LastStates
	}
	before := make(map[int][]explore.State)
	for i := range events {
		e := &events[i]
		_ = o.Observe(e)
		var now [][]explore.State
		switch {
		case e.Kind == trace.Violation || i+1 == len(events):
			now = lastStates()
		case events[i+1].At > e.At || events[i+1].Step():
			now = o.States()
		}
		for node, states := range now {
			states = d.labelled(states, node)
			changes = append(changes, explore.Changes(before[node], states, node, e.ID)...)
			before[node] = states
		}
	}
	return changes
}

// labelled returns a copy of an observer's states in which each state has a source.
func (d *drawing) labelled(states []explore.State, node int) []explore.State {
	source := explore.Inferred
	if slices.Contains(d.opt.Played, labrpc.NodeID(node)) {
		source = explore.Claimed
	}
	states = slices.Clone(states)
	for i := range states {
		states[i].Source = cmp.Or(states[i].Source, source)
	}
	return states
}
