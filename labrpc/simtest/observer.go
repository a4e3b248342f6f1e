package simtest

import (
	"distlabs/labrpc/explore"
	"distlabs/labrpc/trace"
)

// An Observer tracks the states of the nodes in one run. It receives all events in order, and its errors are ignored.
type Observer interface {
	trace.Checker
	States() [][]explore.State // returns the current states, by node
}

// statesIn returns the states that an observer sees in the events of a run, for [trace.HTMLOptions]. There are none if
// observer is nil, or if the beginning of the run is missing.
func statesIn(events []trace.Event, observer func() Observer) (changes []trace.Event) {
	if observer == nil || len(events) == 0 || events[0].ID != 1 {
		return nil
	}
	o := observer()
	var before [][]explore.State
	for i := range events {
		e := &events[i]
		_ = o.Observe(e)
		if i+1 < len(events) && events[i+1].At == e.At && !events[i+1].Step() {
			continue
		}
		now := o.States()
		for node, states := range now {
			for n, state := range states {
				if before == nil || n >= len(before[node]) || before[node][n] != state {
					changes = append(changes, trace.Event{
						At:    e.At,
						Kind:  trace.State,
						Node:  node,
						Cause: e.ID,
						Key:   state.Key,
						Value: state.Value,
					})
				}
			}
		}
		before = now
	}
	return changes
}
