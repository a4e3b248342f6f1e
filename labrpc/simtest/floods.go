package simtest

import (
	"runtime"
	"testing/synctest"
	"time"

	"distlabs/labrpc/internal/diagnose"
	"distlabs/labrpc/internal/flood"
	"distlabs/labrpc/result"
	"distlabs/labrpc/seeded"
)

// looksForFloods reports whether a flood of requests ends the run.
func (r *run) looksForFloods() bool { return r.order.Floods && !r.order.RealTime }

// countCall fails the run if a call completes a flood. It runs in the dispatcher.
func (r *run) countCall(route flood.Route, at time.Duration) {
	s := r.guards.floods.Add(route, at)
	if s == nil {
		return
	}
	r.live.flooded.Store(true)
	node := Options{Names: r.opt.Names, Nodes: route.From + 1}.names()[route.From]
	r.fail(failure(result.Stalled, result.TinySleeps, diagnose.Flood(node, route, *s, r.mine())))
}

// awaitNodes gives the killed nodes time to stop. It returns early after a flood, because a loop that ignores Kill would
// start millions of calls in that time.
func (r *run) awaitNodes() {
	end := time.Now().Add(r.drains())
	if r.looksForFloods() && r.schedule == nil && !r.live.flooded.Load() { // after a schedule, a Call ends its goroutine
		r.checkLateFlood()
	}
	if !r.live.flooded.Load() {
		seeded.Sleep(time.Until(end))
	}
}

// A late flood starts lateFlood goroutines within lateFloodWindow. A slower loop won't fill the memory before the run ends.
const (
	lateFlood       = 2000
	lateFloodWindow = 5 * time.Millisecond
)

// checkLateFlood fails the run if a flood began just as the test ended. The network has stopped by then, so only the
// growing number of goroutines shows the flood.
func (r *run) checkLateFlood() {
	time.Sleep(time.Microsecond) // the nodes' immediate reaction to the end doesn't count
	for wait := 2 * time.Microsecond; wait <= lateFloodWindow; wait *= 3 {
		before := runtime.NumGoroutine()
		time.Sleep(wait)
		if started := runtime.NumGoroutine() - before; started >= lateFlood {
			r.live.flooded.Store(true)
			synctest.Wait() // the loop may have woken at this instant too
			r.late(failure(result.Stalled, result.TinySleeps, diagnose.LateFlood(started, wait, r.mine())))
			return
		}
	}
}
