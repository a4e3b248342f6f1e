// Package seeded derives from the seed of a run what Go decides at random: the order of timers that fire at the same
// instant, the case of a select, the order of a map, and the global numbers of both versions of math/rand.
//
// The harness calls this package directly. A student's files call it after source.WithSeededChoices has rewritten them:
//
//	time.Sleep(d)         // seeded.Sleep(d)
//	rand.IntN(n)          // seeded.Rand(place).IntN(n)
//	for k := range m { …  // for e := seeded.Range(place, m); e.Next(); { k := e.Key; …
//
// Every choice is one that Go may make too, and no timer fires at another time than Go's would. Outside a run, Go makes
// the choices. The package controls neither Go's scheduler nor tickers.
//
// The package is not internal only because rewritten files must import it. Students' own code must not use it.
package seeded

import (
	randv1 "math/rand"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"time"
)

// A run holds the state of the choices of one run.
type run struct {
	seed  uint64    // immutable
	start time.Time // immutable

	hasTickers atomic.Bool

	mu     sync.Mutex // protects the fields below, and the run's timers
	counts [256]count // by the lowest byte of a place
	timers timerHeap
	spare  []*Timer      // stopped timers for BorrowTimer
	alarm  *time.Timer   // calls ring; it is the only timer of Go's, apart from tickers
	rings  time.Duration // when alarm fires, or never
}

// A count is the number of choices that a place has made at an instant.
type count struct {
	at time.Duration
	n  uint64
}

var (
	current   atomic.Pointer[run] // nil if Go makes the choices
	abandoned atomic.Bool
)

// Begin derives all choices from the seed until end is called. Both must be called in the synctest bubble of the run.
// Meanwhile, no goroutine outside this bubble may create a timer with this package.
func Begin(seed uint64) (end func()) {
	if abandoned.Load() {
		return func() {}
	}
	r := &run{
		seed:  seed,
		start: time.Now(),
		rings: never,
	}
	r.alarm = time.AfterFunc(time.Hour, r.ring)
	r.alarm.Stop()
	current.Store(r)
	return func() { current.CompareAndSwap(r, nil) }
}

// Abandon leaves all further choices of the process to Go. It must be called if the goroutines of a run may continue
// after it, because they cannot use the timers of another bubble.
func Abandon() {
	abandoned.Store(true)
	current.Store(nil)
}

// A Place identifies a construct in a program. A choice depends on the seed, the place, the virtual time, and the
// number of earlier choices of the place at this time. So a run from which a step is removed soon continues as before.
type Place uint32

// Uint64 returns the next random number of the place. It implements [rand.Source].
func (at Place) Uint64() uint64 {
	r := current.Load()
	if r == nil {
		return rand.Uint64()
	}
	now := time.Since(r.start)
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.draw(at, now)
}

// draw returns the next random number of a place. r.mu must be held.
func (r *run) draw(at Place, now time.Duration) uint64 {
	c := &r.counts[uint8(at)]
	if c.at != now {
		*c = count{at: now}
	}
	c.n++
	return mix(mix(mix(r.seed, uint64(at)), uint64(now)), c.n)
}

// mix adds a number to a hash, with the last step of SplitMix64.
func mix(hash, n uint64) uint64 {
	x := (hash ^ n) + 0x9e3779b97f4a7c15
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}

// Rand returns a generator whose methods replace the functions of math/rand/v2. Goroutines can share it.
func Rand(at Place) *rand.Rand { return rand.New(at) }

// RandV1 is like [Rand], for the functions of math/rand.
func RandV1(at Place) *randv1.Rand { return randv1.New(sourceV1{at}) }

// A sourceV1 implements [randv1.Source64].
type sourceV1 struct{ Place }

func (s sourceV1) Int63() int64 { return int64(s.Uint64() >> 1) }
func (sourceV1) Seed(int64)     {}

// Yield lets the goroutines that are ready run first. No virtual time passes, and no message arrives meanwhile.
//
// A test calls it while it makes hundreds of goroutines ready at one instant. Go's scheduler keeps only 256 of them in
// order. [runtime.Gosched] would not help, because the caller then continues at a moment that differs between runs.
func Yield() {
	if current.Load() == nil {
		return
	}
	reached := make(chan struct{})
	go close(reached)
	go func() {}() // the newest goroutine runs first, and moves the previous one to the end of the queue
	<-reached
}
