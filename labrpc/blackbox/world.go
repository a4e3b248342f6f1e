// Package blackbox supports the tests of parts in which students design the whole protocol. Such tests know none of the
// messages, so they judge a program by its results, and by the time, traffic and disk space that it needs.
//
// A harness embeds a [World], and tells it about each call of the student's code:
//
//	w.Record(env, "call", "Put(x, 1)", func(e *trace.Event) *trace.RuleError { return history.begin(e) })
//	server.Put("x", "1")
//	w.Record(env, "call", "Put(x, 1) returned", func(e *trace.Event) *trace.RuleError { return history.end(e) })
//
// [World.WorkOf] measures what a design costs, and [simtest.World.CompareCosts] compares it with other designs.
package blackbox

import (
	"sync"
	"time"

	"distlabs/labrpc"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/trace"
)

// recorded distinguishes the events of [World.Record] from those of the student's calls to env.State.
const recorded = "called by the test"

// Hop is the delay of a message on the [Steady] network.
const Hop = 10 * time.Millisecond

// The networks without faults.
var (
	Steady = labrpc.Link{Delay: labrpc.Fixed(Hop)}
	Uneven = labrpc.Link{Delay: labrpc.Uniform(time.Millisecond, 40*time.Millisecond)}
)

// A World extends a run's world.
type World struct {
	*simtest.World

	mu     sync.Mutex          // protects the fields below
	checks []trace.CheckerFunc // of the recorded events, by their N
	saves  int
	isOver bool // the test has ended
}

// New extends a world. Call it before the nodes start.
func New(base *simtest.World) *World {
	w := &World{World: base}
	w.Check(trace.CheckerFunc(w.observe))
	w.AtEnd(func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		w.isOver = true
	})
	return w
}

// Record adds a state of a node to the trace, and passes the event to check, which may keep it. Checks therefore run in
// order with the node's saves and crashes. If the node has crashed, nothing is recorded and check is never called.
func (w *World) Record(env *labrpc.Env, key, value string, check trace.CheckerFunc) {
	w.mu.Lock()
	number, isOver := len(w.checks), w.isOver
	w.checks = append(w.checks, check)
	w.mu.Unlock()
	if isOver { // a stuck call may return when its node is stopped, but the diagram must not show that as its result
		return
	}
	w.Net().RecordAt(env, trace.Event{
		Kind:  trace.State,
		Node:  int(env.ID()),
		Key:   key,
		Value: value,
		Text:  recorded,
		N:     int64(number),
	})
}

func (w *World) observe(e *trace.Event) *trace.RuleError {
	switch {
	case e.Kind == trace.Save:
		w.mu.Lock()
		w.saves++
		w.mu.Unlock()
	case e.Kind == trace.State && e.Text == recorded:
		w.mu.Lock()
		check := w.checks[e.N]
		w.mu.Unlock()
		return check(new(*e))
	}
	return nil
}

// Restart restarts a node, and crashes it first if it is up.
func (w *World) Restart(id labrpc.NodeID) {
	w.Net().Crash(id)
	w.Net().Restart(id)
}

// Revive removes a node's crash points, and restarts the node if it is down.
func (w *World) Revive(id labrpc.NodeID) {
	w.Net().CancelCrash(id)
	if !w.Net().Up(id) {
		w.Net().Restart(id)
	}
}

// BeginRound tells the search for a short run that the script's next steps may also fail without the earlier ones. All
// nodes should be up and connected, and no call should be open.
func (w *World) BeginRound() { w.Acted(explore.Round, trace.Nobody, "") }

// Play lets a schedule act, and returns when it has ended. Besides the actions that s already offers, the nodes 0 to
// crashing-1 may crash at any point, and restart. The run needs [simtest.Options.AllCrashPoints].
func (w *World) Play(s *explore.Scheduler, crashing int) {
	net := w.Net()
	for id := range labrpc.NodeID(crashing) {
		s.Offer(explore.Option{Name: string(trace.Crash), Node: id, Rate: 3, Do: func(string) { net.Crash(id) }})
		s.Offer(explore.Option{Name: string(trace.Restart), Node: id, Rate: 100, Down: true,
			Do: func(string) { net.Restart(id) }})
	}
	s.OfferAllCrashPoints()
	s.Least = time.Millisecond // otherwise all calls of a short run would seem to happen at once
	s.Longest = 20 * time.Second
	s.Play(net)
}
