package seeded

import (
	"time"
)

// Sleep replaces [time.Sleep].
func Sleep(d time.Duration) {
	r := current.Load()
	if r == nil || d <= 0 {
		time.Sleep(d)
		return
	}
	<-r.newTimer(d).c
}

// After replaces [time.After].
func After(d time.Duration) <-chan time.Time {
	if r := current.Load(); r != nil {
		return r.newTimer(d).c
	}
	return time.After(d)
}

// A Timer replaces [time.Timer]. Unlike in package time, len(C) and cap(C) can differ from 0.
type Timer struct {
	C <-chan time.Time

	seeded *timer      // in a run
	native *time.Timer // outside a run
}

// NewTimer replaces [time.NewTimer].
func NewTimer(d time.Duration) *Timer {
	if r := current.Load(); r != nil {
		t := r.newTimer(d)
		return &Timer{C: t.c, seeded: t}
	}
	t := time.NewTimer(d)
	return &Timer{C: t.C, native: t}
}

// BorrowTimer is like [NewTimer], but in a run it reuses a timer that has been given back. Nodes that poll would
// otherwise allocate millions of them.
func BorrowTimer(d time.Duration) *Timer {
	if r := current.Load(); r != nil {
		if t := r.takeSpare(); t != nil {
			t.seeded.reset(d)
			return t
		}
	}
	return NewTimer(d)
}

// GiveBack stops a timer from [BorrowTimer]. The caller must not use it or its channel again.
func (t *Timer) GiveBack() {
	if t.seeded == nil {
		t.Stop()
		return
	}
	r := t.seeded.run
	r.mu.Lock()
	defer r.mu.Unlock()
	t.seeded.unset()
	r.spare = append(r.spare, t)
}

// takeSpare returns a timer that has been given back, or nil.
func (r *run) takeSpare() (t *Timer) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if last := len(r.spare) - 1; last >= 0 {
		t, r.spare = r.spare[last], r.spare[:last]
	}
	return t
}

// AfterFunc replaces [time.AfterFunc].
func AfterFunc(d time.Duration, f func()) *Timer { return afterFunc(d, f, startsFunc) }

// Alarm is [AfterFunc] for a function that neither blocks nor uses this package. In a run, the function gets no
// goroutine of its own, and is called before the other timers of its instant fire.
func Alarm(d time.Duration, f func()) *Timer { return afterFunc(d, f, callsFunc) }

func afterFunc(d time.Duration, f func(), kind timerKind) *Timer {
	r := current.Load()
	if r == nil {
		return &Timer{native: time.AfterFunc(d, f)}
	}
	t := &timer{run: r, kind: kind, f: f}
	t.reset(d)
	return &Timer{seeded: t}
}

// Reset is [time.Timer.Reset].
func (t *Timer) Reset(d time.Duration) bool {
	if t.seeded != nil {
		return t.seeded.reset(d)
	}
	return orZero(t.native).Reset(d)
}

// Stop is [time.Timer.Stop].
func (t *Timer) Stop() bool {
	if t.seeded != nil {
		return t.seeded.stop()
	}
	return orZero(t.native).Stop()
}

// orZero replaces nil by a zero value. A zero Timer or Ticker then behaves as in package time.
func orZero[T any](p *T) *T {
	if p == nil {
		return new(T)
	}
	return p
}

// A Ticker replaces [time.Ticker], and leaves the ticks to Go. Only the runtime can tell when a tick is received, and
// when a ticker has been forgotten. So the seed does not determine the order of a tick and the timers of its instant.
type Ticker struct {
	C <-chan time.Time

	native *time.Ticker
}

// NewTicker replaces [time.NewTicker].
func NewTicker(d time.Duration) *Ticker {
	if r := current.Load(); r != nil {
		r.hasTickers.Store(true)
	}
	t := time.NewTicker(d)
	return &Ticker{C: t.C, native: t}
}

// Tick replaces [time.Tick].
func Tick(d time.Duration) <-chan time.Time {
	if d <= 0 {
		return nil
	}
	return NewTicker(d).C
}

// Reset is [time.Ticker.Reset].
func (t *Ticker) Reset(d time.Duration) { orZero(t.native).Reset(d) }

// Stop is [time.Ticker.Stop].
func (t *Ticker) Stop() { orZero(t.native).Stop() }
