package simtest

import (
	"slices"
	"sync/atomic"
	"testing/synctest"
	"time"

	"distlabs/labrpc"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/internal/fields"
	"distlabs/labrpc/trace"
)

// A reader calls the function of [World.Show] whenever a node may have changed. Except for its atomic fields, it belongs
// to the dispatcher.
type reader struct {
	read       atomic.Pointer[func(labrpc.NodeID) []explore.State]
	recall     atomic.Pointer[func([]trace.Event) []trace.Event] // see [World.Recall]
	isLastLook atomic.Bool

	window *trace.Window // the events in which to read; nil means all
	nodes  []readNode    // nil unless the run reads its nodes

	// observer has seen the events before the window, which the log of a long run doesn't keep. It may be nil.
	observer Observer
	observed int64 // the number of these events

	changes     []trace.Event // of the states, in the order of the run; see [trace.HTMLOptions.States]
	rounds      int           // the number of calls of readNodes so far
	atViolation int64         // the number of events when the run reached the window's violation, or 0
	hasEnded    bool          // the nodes have been read for the last time
}

// A readNode is what a reader knows about a node.
type readNode struct {
	states  []explore.State
	problem string // why states may be out of date, or ""

	isDown    bool
	isFresh   bool          // the node hasn't changed since it was read
	changedAt time.Duration // when it stopped being fresh
	readIn    int           // the round in which it was last read
	reading   chan struct{} // closed when the last call of read has returned
}

// changedByReading is the rule that ends a repetition if reading a node has changed the states that it reports. The
// pictures would no longer show the run that has failed.
const changedByReading = "ChangedByReading"

func (rd *reader) isOn() bool { return rd.nodes != nil }

// Observe implements [trace.Checker].
func (rd *reader) Observe(e *trace.Event) error {
	if rd.observer != nil && e.ID < rd.window.Before {
		_ = rd.observer.Observe(e)
		rd.observed = e.ID
	}
	if e.Node < 0 || e.Node >= len(rd.nodes) {
		return nil
	}
	n := &rd.nodes[e.Node]
	switch e.Kind {
	case trace.Crash:
		n.isDown = true
	case trace.Restart:
		n.isDown = false
		rd.record(e.Node, nil, "", e.ID)
	case trace.Send:
		if n.readIn == rd.rounds { // it was read after it had sent the message
			return nil
		}
	}
	n.markChanged(e.At)
	return nil
}

func (n *readNode) markChanged(now time.Duration) {
	if n.isFresh {
		n.isFresh = false
		n.changedAt = now
	}
}

// record adds the changes of a node that follow an event.
func (rd *reader) record(node int, states []explore.State, problem string, after int64) {
	n := &rd.nodes[node]
	rd.changes = append(rd.changes, explore.Changes(n.states, states, node, after)...)
	if problem != n.problem {
		rd.changes = append(rd.changes, stateEvent(node, trace.NotReadKey, problem, after))
	}
	n.states = states
	n.problem = problem
}

// readNodes reads the nodes that have had an event, or whose variables have changed. At the violation and at the end of
// the test, it reads all nodes. All other goroutines must be blocked. The result is false if reading has
// changed a state.
func (rd *reader) readNodes(
	log *trace.Log, now time.Duration, hasEnded bool, changed []fields.Group, w *fields.Watcher,
) (isHarmless bool) {
	if !rd.isOn() || rd.hasEnded || rd.read.Load() == nil {
		return true
	}
	rd.rounds++
	rd.hasEnded = hasEnded
	events := log.Len()
	after, readsAll := events, rd.hasEnded
	if last := log.Event(events); last != nil && last.At < now {
		after++ // a timer has fired, whose events are still to come
	}
	if win := rd.window; win != nil && !rd.hasEnded {
		if !win.Contains(events) {
			return true
		}
		if rd.atViolation == 0 && win.Violation > 0 && events >= win.Violation-1 {
			rd.atViolation, readsAll = events, true
			after = min(after, win.Violation-1) // a check after the run may find a violation in its middle
		}
	}
	rd.isLastLook.Store(rd.hasEnded || rd.atViolation > 0 && rd.atViolation == events)
	var read []labrpc.NodeID
	for id := range rd.nodes {
		n := &rd.nodes[id]
		if slices.ContainsFunc(changed, func(g fields.Group) bool { return g.Node == id }) {
			n.markChanged(now)
		}
		if n.isDown || n.isFresh && !readsAll {
			continue
		}
		states, problem := n.look(*rd.read.Load(), labrpc.NodeID(id))
		switch {
		case problem == "":
			read = append(read, labrpc.NodeID(id))
			n.isFresh = true
			n.readIn = rd.rounds
			rd.record(id, states, "", after)
		case n.isFresh: // the earlier states are still true
		case n.changedAt < now || readsAll: // otherwise the node is in the middle of a step
			rd.record(id, n.states, problem, after)
		}
	}
	if len(read) == 0 || !slices.ContainsFunc(w.Look(), isAssigned) {
		return true
	}
	// An event loop may note the time and its reply whenever it is asked. That does no harm.
	isHarmless = !slices.ContainsFunc(read, rd.readsDifferently)
	w.Look() // so that these changes don't count as the node's next step
	return isHarmless
}

// readsDifferently reads a node that has just been read, and reports whether the result is another one.
func (rd *reader) readsDifferently(id labrpc.NodeID) bool {
	n := &rd.nodes[id]
	states, problem := n.look(*rd.read.Load(), id)
	return problem != "" || !slices.Equal(states, n.states)
}

// isAssigned reports whether the student's code is known to have made one of these changes.
func isAssigned(g fields.Group) bool {
	return !g.First && slices.ContainsFunc(g.Changes, func(c fields.Change) bool { return c.Place.Func != "" })
}

// look calls read in a separate goroutine, because it may block or panic.
func (n *readNode) look(read func(labrpc.NodeID) []explore.State, id labrpc.NodeID) (_ []explore.State, problem string) {
	const waits = "the method that reports the state hasn't returned"
	switch {
	case labrpc.IsAnyLocked(): // a goroutine that waits for a mutex would stop virtual time
		return nil, "a mutex is locked"
	case n.reading != nil && !isClosed(n.reading):
		return nil, waits
	}
	var states []explore.State
	var hasReturned bool
	done := make(chan struct{})
	n.reading = done
	labrpc.Unobserved(func() {
		go func() {
			defer close(done)
			defer func() { _ = recover() }()
			states, hasReturned = read(id), true
		}()
		synctest.Wait()
	})
	switch {
	case !isClosed(done):
		return nil, waits
	case !hasReturned:
		return nil, "the method that reports the state has panicked"
	}
	return states, ""
}

func isClosed(c chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}
