package simtest

import (
	"errors"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"distlabs/labrpc"
	"distlabs/labrpc/internal/diagnose"
	"distlabs/labrpc/internal/flood"
	"distlabs/labrpc/internal/say"
	"distlabs/labrpc/result"
	"distlabs/labrpc/trace"
)

// guards holds the simulator's own checkers, which observe every run. They belong to the dispatcher.
type guards struct {
	budget       eventBudget
	loops        loops
	floods       flood.Detector
	formats      formats
	slowHandlers slowHandlers
}

// An eventBudget counts the events of a run and ends it when there are too many.
type eventBudget struct {
	limit  int64
	events atomic.Int64
	at     atomic.Int64 // the time of the newest event
}

var errEvents = errors.New("the run produced too many events")

// Observe counts an event.
func (b *eventBudget) Observe(e *trace.Event) error {
	b.at.Store(int64(e.At))
	if b.events.Add(1) > b.limit {
		return errEvents
	}
	return nil
}

func (b *eventBudget) seen() (at time.Duration, events int64) {
	return time.Duration(b.at.Load()), b.events.Load()
}

// failure returns the failure of a run with too many events.
func (b *eventBudget) failure(log *trace.Log) *result.Failure {
	const sample = 10_000
	var newest []*trace.Event
	for id := log.Len(); len(newest) < sample && log.Event(id) != nil; id-- {
		newest = append(newest, log.Event(id))
	}
	return failure(result.Budget, result.EventBudget, diagnose.Events(b.limit, newest))
}

// slowHandlers observes a run and records the calls that timed out while their handlers were still running.
type slowHandlers struct {
	mu            sync.Mutex            // protects the field below
	lastTimeoutAt map[int]time.Duration // by the handler's node
}

// Observe records such a timeout.
func (s *slowHandlers) Observe(e *trace.Event) error {
	if e.Kind != trace.Timeout || e.Text != trace.HandlerRunning || e.To < 0 {
		return nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.lastTimeoutAt == nil {
		s.lastTimeoutAt = make(map[int]time.Duration)
	}
	s.lastTimeoutAt[e.To] = e.At
	return nil
}

func (s *slowHandlers) timeouts() map[int]time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	return maps.Clone(s.lastTimeoutAt)
}

// addWaitingHandler adds the place where a slow handler still waits to a failure that the test has just found.
func (w *World) addWaitingHandler(f *result.Failure) {
	r := w.run
	timeouts := r.guards.slowHandlers.timeouts()
	if timeouts == nil || r.order.RealTime || r.verdict.failed() {
		return
	}
	nodes := diagnose.SlowNodes(timeouts, r.pulse().now, slices.Concat(f.Nodes, say.NodesIn(f.Text, r.names())))
	if nodes == nil {
		return
	}
	inside := r.mine()
	for _, node := range nodes {
		if lines := diagnose.HandlerWaits(node, w.NodeName(labrpc.NodeID(node)), inside, f.Detail); lines != nil {
			f.Detail = append(lines, f.Detail...)
			return
		}
	}
}
