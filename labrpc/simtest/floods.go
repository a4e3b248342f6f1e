package simtest

import (
	"fmt"
	"runtime"
	"slices"
	"testing/synctest"
	"time"

	"distlabs/labrpc/internal/flood"
	"distlabs/labrpc/result"
	"distlabs/labrpc/seeded"
)

const whyFlood = "A loop that sends messages must wait for some milliseconds in each iteration. Check your units: " +
	`a duration without a unit is in nanoseconds, so write 50 * time.Millisecond, not 50. (handout "Virtual time")`

// looksForFloods reports whether a flood of requests ends the run.
func (r *run) looksForFloods() bool { return r.order.Floods && !r.order.RealTime }

// countCall fails the run if a call completes a flood. It runs in the dispatcher.
func (r *run) countCall(route flood.Route, at time.Duration) {
	s := r.floods.Add(route, at)
	if s == nil {
		return
	}
	r.flooded.Store(true)
	took := s.Last - s.First
	node := Options{Names: r.opt.Names, Nodes: route.From + 1}.names()[route.From]
	own := slices.DeleteFunc(r.mine(), func(g goroutine) bool { return g.node >= 0 && g.node != route.From })
	r.fail(&result.Failure{
		Cause: result.Stalled,
		Rule:  result.TinySleeps,
		Nodes: []int{route.From},
		Text: fmt.Sprintf("%s is flooding the network: it called %s on the same node %d times in a row, once every %v.%s",
			node, route.Method, s.Requests, took/time.Duration(s.Requests-1), sourceOfCalls(own)),
		Why: whyFlood,
	})
}

// sourceOfCalls returns a sentence, after a space, about where most unfinished calls come from, or "". If a loop starts
// a goroutine for each call, the line at which that loop waits is more useful than the line of the Call.
func sourceOfCalls(inside []goroutine) string {
	byID := make(map[int64]*goroutine)
	for i := range inside {
		byID[inside[i].ID] = &inside[i]
	}
	var callers, starters []goroutine
	const samples = 200 // examining every stack would take seconds
	for group := range slices.Chunk(inside, max(1, len(inside)/samples)) {
		g := group[0]
		if !calls(&g) {
			continue
		}
		callers = append(callers, g)
		if parent := byID[g.parent]; parent != nil && !parent.harness() {
			starters = append(starters, *parent)
		}
	}
	switch {
	case callers == nil:
		return ""
	case 2*len(starters) > len(callers):
		return fmt.Sprintf(" The goroutine that starts these calls waits at %s.", usual(starters).place())
	}
	return fmt.Sprintf(" The calls are made at %s.", usual(callers).place())
}

// awaitNodes gives the killed nodes time to stop. It returns early after a flood, because a loop that ignores Kill would
// start millions of calls in that time.
func (r *run) awaitNodes() {
	end := time.Now().Add(r.drains())
	if r.looksForFloods() && r.schedule == nil && !r.flooded.Load() { // after a schedule, a Call ends its goroutine
		r.checkLateFlood()
	}
	if !r.flooded.Load() {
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
			r.flooded.Store(true)
			synctest.Wait() // the loop may have woken at this instant too
			text := fmt.Sprintf("your code started %d goroutines in %v.%s", started, wait, sourceOfCalls(r.mine()))
			r.late(&result.Failure{Cause: result.Stalled, Rule: result.TinySleeps, Text: text, Why: whyFlood})
			return
		}
	}
}
