package seeded

import (
	"container/heap"
	"math"
	"time"
)

// Go fires the timers of one instant in a random order. So a run keeps its timers in a heap of its own, and sets one
// timer of Go's for the earliest of them.

const (
	never   = time.Duration(math.MaxInt64)
	longest = 1 << 61 // 73 years; longer durations are shortened, so that no sum overflows

	timerPlace Place = 0 // draws the ranks of all timers
)

// A timerKind describes what a timer does when it fires.
type timerKind uint8

const (
	sendsOnce  timerKind = iota // to c, which has a buffer
	startsFunc                  // in a new goroutine
	callsFunc
)

// A timer is a timer of a run.
type timer struct {
	run  *run           // immutable
	kind timerKind      // immutable
	c    chan time.Time // immutable
	f    func()         // immutable

	// run.mu protects the fields below.
	at       time.Duration // when it fires, since the start of the run
	rank     uint64        // orders the timers of one instant
	position int           // its index in run.timers plus 1, or 0 if it is not set
}

func (r *run) newTimer(d time.Duration) *timer {
	t := &timer{run: r, kind: sendsOnce, c: make(chan time.Time, 1)}
	t.reset(d)
	return t
}

// reset sets the timer to fire after d. It reports whether the timer was active, as [time.Timer.Reset] does.
func (t *timer) reset(d time.Duration) (active bool) {
	r := t.run
	now := time.Since(r.start)
	r.mu.Lock()
	defer r.mu.Unlock()
	active = t.unset()
	if d <= 0 && t.kind == sendsOnce {
		t.c <- time.Now()
		return active
	}
	t.set(now, now+min(max(d, 0), longest))
	r.setAlarm(now)
	return active
}

// stop reports whether the timer was active, as [time.Timer.Stop] does.
func (t *timer) stop() (active bool) {
	t.run.mu.Lock()
	defer t.run.mu.Unlock()
	return t.unset()
}

// unset removes the timer from the heap, and takes back a time that has not been received. It reports whether it has
// done either. run.mu must be held.
func (t *timer) unset() (active bool) {
	if t.position > 0 {
		heap.Remove(&t.run.timers, t.position-1)
		return true
	}
	if t.kind != sendsOnce {
		return false
	}
	select {
	case <-t.c:
		return true
	default:
		return false
	}
}

// set adds the timer to the heap. run.mu must be held.
func (t *timer) set(now, at time.Duration) {
	t.at = at
	if t.kind != callsFunc {
		t.rank = t.run.draw(timerPlace, now)
	}
	heap.Push(&t.run.timers, t)
}

// setAlarm ensures that ring is called for the earliest timer. An earlier alarm remains set. r.mu must be held.
func (r *run) setAlarm(now time.Duration) {
	if len(r.timers) > 0 && r.timers[0].at < r.rings {
		r.rings = r.timers[0].at
		r.alarm.Reset(r.rings - now)
	}
}

// ring fires the timers that are due.
func (r *run) ring() {
	instant := time.Now()
	now := instant.Sub(r.start)
	r.mu.Lock()
	defer r.mu.Unlock()
	for len(r.timers) > 0 && r.timers[0].at <= now {
		switch t := heap.Pop(&r.timers).(*timer); t.kind {
		case sendsOnce:
			t.c <- instant // unset has emptied the buffer
		case startsFunc:
			go t.f()
		case callsFunc:
			t.f()
		}
	}
	r.rings = never
	r.setAlarm(now)
}

// FireDueTimers fires the timers that are due, if the run has a ticker. It must be called after a receive. A tick may
// wake a goroutine before the alarm of the same instant has fired, but in Go a timer that is due can always be
// received.
func FireDueTimers() {
	if r := current.Load(); r != nil && r.hasTickers.Load() {
		r.ring()
	}
}

// A timerHeap implements [heap.Interface]. Its first timer fires next.
type timerHeap []*timer

func (h timerHeap) Len() int { return len(h) }

func (h timerHeap) Less(i, j int) bool {
	if h[i].at != h[j].at {
		return h[i].at < h[j].at
	}
	return h[i].rank < h[j].rank
}

func (h timerHeap) Swap(i, j int) {
	h[i], h[j] = h[j], h[i]
	h[i].position = i + 1
	h[j].position = j + 1
}

func (h *timerHeap) Push(x any) {
	t := x.(*timer)
	*h = append(*h, t)
	t.position = len(*h)
}

func (h *timerHeap) Pop() any {
	last := len(*h) - 1
	t := (*h)[last]
	(*h)[last] = nil
	*h = (*h)[:last]
	t.position = 0
	return t
}
