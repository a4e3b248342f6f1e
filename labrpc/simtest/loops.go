package simtest

import (
	"errors"
	"slices"
	"sync/atomic"
	"time"

	"distlabs/labrpc/internal/diagnose"
	"distlabs/labrpc/internal/goroutines"
	"distlabs/labrpc/result"
	"distlabs/labrpc/trace"
)

// A loop of calls that never ends makes events and lets virtual time pass, so neither the
// watchdog nor, for minutes, a budget ends it. Its requests show it: a node sends the same
// request to the same node again and again, each time at the moment at which it has
// received a message or a call has timed out. Heartbeats and retries with a pause do not.

// A loop of the nodes ends the run after fewRepeats of such requests. If the test waits for
// the loop, the run ends after fewRepeats during which the test did nothing else, or after
// maxRepeats, because a test may call a method that often. Correct programs send up to 1000,
// and 10,000 in a test that reads a clock so often.
const (
	fewRepeats = 20_000
	maxRepeats = 100_000
)

var errLoop = errors.New("endless loop of calls")

// loops observes a run and counts repeated requests.
type loops struct {
	stacks         func() []goroutines.Goroutine // returns the goroutines of the run
	active         atomic.Bool                   // the test has used its World since the stacks were read
	lastReceivedAt []time.Duration               // when a node last received something, by node
	downSince      []time.Duration               // since when a node has been down, by node; 0 if it is up
	seen           [1 << 10]repeated
	reply          [1 << 10]*trace.Event // the last reply to a method of a node, by pairHash
}

// pairHash returns the hash of a method that from calls at to.
func pairHash(from, to int, method string) uint64 {
	return uint64(from)<<32 ^ uint64(to) ^ trace.HashBytes([]byte(method))
}

// A repeated is a request with its number of repetitions, minus the repetitions of other requests that need the same
// slot in the table. So the number may be too small, but never too large.
type repeated struct {
	hash  uint64
	times int
	check int // the number at which the stacks are read next
	since time.Duration
	last  *trace.Event
}

// Observe counts a request if its sender did not pause.
func (l *loops) Observe(e *trace.Event) error {
	for top := max(e.Node, e.From, e.To); top >= len(l.lastReceivedAt); {
		l.lastReceivedAt = append(l.lastReceivedAt, -1)
		l.downSince = append(l.downSince, 0)
	}
	switch {
	case e.Kind == trace.Crash:
		l.downSince[e.Node] = e.At
	case e.Kind == trace.Restart:
		l.downSince[e.Node] = 0
	case e.Node >= 0 && (e.Kind == trace.Deliver || e.Kind == trace.Duplicate || e.Kind == trace.Timeout):
		l.lastReceivedAt[e.Node] = e.At
	case e.Kind == trace.Send && e.Reply: // only this event holds the reply's content
		l.reply[pairHash(e.To, e.From, e.Method)%uint64(len(l.reply))] = e
	case e.Kind == trace.Drop && e.From >= 0 && e.To >= 0: // the classic network reports the loss to the caller
		l.lastReceivedAt[e.From], l.lastReceivedAt[e.To] = e.At, e.At
	case e.Kind == trace.Send && !e.Reply && e.From >= 0 && l.lastReceivedAt[e.From] == e.At:
		return l.count(e)
	}
	return nil
}

func (l *loops) count(e *trace.Event) error {
	hash := pairHash(e.From, e.To, e.Method)
	if p, ok := e.Payload.(interface{ Hash() uint64 }); ok {
		hash ^= p.Hash()
	}
	r := &l.seen[hash%uint64(len(l.seen))]
	switch {
	case r.hash == hash:
		r.times++
		r.last = e
	case r.times > 0:
		r.times--
	default:
		*r = repeated{hash: hash, times: 1, check: fewRepeats, since: e.At, last: e}
	}
	if r.times < r.check {
		return nil
	}
	r.check += fewRepeats
	byTest := func(g goroutines.Goroutine) bool { return g.Node < 0 && g.Calls() }
	if l.active.Swap(false) && r.times < maxRepeats && slices.ContainsFunc(l.stacks(), byTest) {
		return nil
	}
	return errLoop
}

// often returns the requests that have been repeated at least n times, the most frequent first.
func (l *loops) often(n int) (all []diagnose.Repeat) {
	for _, r := range l.seen {
		if r.times < n {
			continue
		}
		e := r.last
		repeat := diagnose.Repeat{Request: e, Times: r.times, Since: r.since, DownSince: l.downSince[max(e.To, 0)]}
		last := l.reply[pairHash(e.From, e.To, e.Method)%uint64(len(l.reply))]
		if last != nil && last.From == e.To && last.To == e.From && last.Method == e.Method {
			repeat.Reply = last
		}
		all = append(all, repeat)
	}
	slices.SortStableFunc(all, func(a, b diagnose.Repeat) int { return b.Times - a.Times })
	return all
}

// failure returns the failure of a run in which a loop of calls does not end.
func (l *loops) failure() *result.Failure {
	repeats := l.often(fewRepeats / 2)
	f := failure(result.Budget, result.EndlessLoop, diagnose.EndlessLoop(repeats, l.stacks()))
	f.Evidence = []int64{repeats[0].Request.ID}
	if reply := repeats[0].Reply; reply != nil {
		f.Evidence = slices.Insert(f.Evidence, 0, reply.ID)
	}
	return f
}
