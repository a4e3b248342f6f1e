package simtest

import (
	"time"

	"distlabs/labrpc/seeded"
	"distlabs/labrpc/trace"
)

// awaitPeriod is how often Await checks its condition while the network is silent.
const awaitPeriod = 5 * time.Millisecond

// Await waits until cond returns true, and reports whether that happened within limit.
//
// Use it instead of [World.WaitFor] if a fault must follow a message. Await checks cond a few nanoseconds after a
// message is sent or arrives. The nodes have then done all that takes no time, but messages with a delay are still on
// their way.
func (w *World) Await(limit time.Duration, cond func() bool) bool {
	if cond() {
		return true
	}
	deadline := w.Now() + limit
	moved := make(chan struct{}, 1)
	w.Check(trace.CheckerFunc(func(e *trace.Event) *trace.RuleError {
		if e.Kind == trace.Send || e.Kind == trace.Deliver || e.Kind == trace.Duplicate {
			select {
			case moved <- struct{}{}:
			default:
			}
		}
		return nil
	}))
	for {
		w.Sleep(time.Nanosecond) // time passes only when the nodes have nothing left to do
		select {
		case <-moved:
		default:
		}
		if cond() {
			return true
		}
		left := deadline - w.Now()
		if left <= 0 {
			return false
		}
		select {
		case <-moved:
		case <-seeded.After(min(left, awaitPeriod)):
		}
	}
}
