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

// A Ticker replaces [time.Ticker].
type Ticker struct {
	C <-chan time.Time

	seeded *timer       // in a run
	native *time.Ticker // outside a run
}

// NewTicker replaces [time.NewTicker].
func NewTicker(d time.Duration) *Ticker {
	r := current.Load()
	if r == nil || d <= 0 {
		t := time.NewTicker(d) // panics if d <= 0
		return &Ticker{C: t.C, native: t}
	}
	t := &timer{run: r, kind: ticks, c: make(chan time.Time)}
	t.reset(d)
	return &Ticker{C: t.c, seeded: t}
}

// Tick replaces [time.Tick].
func Tick(d time.Duration) <-chan time.Time {
	if d <= 0 {
		return nil
	}
	return NewTicker(d).C
}

// Reset is [time.Ticker.Reset].
func (t *Ticker) Reset(d time.Duration) {
	if t.seeded != nil && d > 0 {
		t.seeded.reset(d)
		return
	}
	orZero(t.native).Reset(d) // panics if d <= 0
}

// Stop is [time.Ticker.Stop].
func (t *Ticker) Stop() {
	if t.seeded != nil {
		t.seeded.stop()
		return
	}
	orZero(t.native).Stop()
}
