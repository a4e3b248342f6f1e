// Package flood detects a loop that sends requests with almost no pause, as it does with time.Sleep(50).
//
// Such a loop keeps producing events, so the watchdog takes it for progress, and the run lasts for minutes. Only the
// command lab looks for floods. Grading relies on its limits of time and memory instead.
package flood

import (
	"sync/atomic"
	"time"

	"distlabs/labrpc/trace"
)

// A flood consists of limit hasty requests within one window of virtual time. A request is hasty if it follows the
// previous request on its route after a tiny pause, and neither a message nor the test has prompted it. A correct
// program may therefore send any number of requests at once, or as fast as its clients and the network demand.
const (
	limit     = 10_000
	window    = time.Second
	tinyPause = 100 * time.Microsecond

	// coincidences is how many hasty requests in a row are ignored, because unrelated timers may fire close together.
	coincidences = 20
)

// A Route identifies the requests with which one node calls a method of another.
type Route struct {
	From, To int
	Method   string
}

// A Streak is a series of requests on one route, without a proper pause between them.
type Streak struct {
	Requests    int
	First, Last time.Duration

	hasty int
}

// A Detector looks for a flood in one run. The zero value is ready to use.
type Detector struct {
	testActed atomic.Bool // since Add last checked

	// These fields belong to the network's dispatcher.
	testActedAt time.Duration
	receivedAt  []time.Duration // when a node last received something, by node
	streaks     map[Route]*Streak
	windowStart time.Duration
	hasty       int // requests since windowStart
}

// TestActed records that the test has run, and may have asked a node to send something.
func (d *Detector) TestActed() { d.testActed.Store(true) }

// Observe records the events that may prompt a node to send a request. It implements [trace.Checker].
func (d *Detector) Observe(e *trace.Event) error {
	if e.Node >= 0 && (e.Kind == trace.Deliver || e.Kind == trace.Duplicate || e.Kind == trace.Timeout) {
		for e.Node >= len(d.receivedAt) {
			d.receivedAt = append(d.receivedAt, -1)
		}
		d.receivedAt[e.Node] = e.At
	}
	return nil
}

// Add counts a request. If this completes the run's first flood, it returns the request's streak, and otherwise nil.
func (d *Detector) Add(r Route, at time.Duration) *Streak {
	if r.From < 0 || d.hasty == limit {
		return nil
	}
	s, pause := d.extendStreak(r, at)
	isPrompted := r.From < len(d.receivedAt) && at == d.receivedAt[r.From]
	if pause == 0 || isPrompted {
		return nil
	}
	if s.hasty++; s.hasty <= coincidences {
		return nil
	}
	// This check comes last because the race detector treats it as synchronisation, which could hide a race.
	if d.testActed.Swap(false) {
		d.testActedAt = at
	}
	if at == d.testActedAt {
		return nil
	}
	if at-d.windowStart > window {
		d.windowStart = at
		d.hasty = 0
	}
	if d.hasty++; d.hasty < limit {
		return nil
	}
	return s
}

// extendStreak adds a request to its route's streak, or starts a new streak. pause is 0 for a streak's first request.
func (d *Detector) extendStreak(r Route, at time.Duration) (s *Streak, pause time.Duration) {
	if d.streaks == nil {
		d.streaks = make(map[Route]*Streak)
	}
	if s = d.streaks[r]; s == nil {
		s = new(Streak)
		d.streaks[r] = s
	}
	if s.Requests == 0 || at-s.Last >= tinyPause {
		*s = Streak{First: at, Last: at}
	}
	pause = at - s.Last
	s.Requests++
	s.Last = at
	return s, pause
}
