package clockstest

import (
	"math/rand/v2"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"distlabs/labrpc"
	"distlabs/labrpc/seeded"
	"distlabs/labrpc/simtest"
)

// An update is lost if another goroutine runs in the middle of it. The tests cause this in two ways.
//
// allowPauses stops goroutines between their critical sections and atomic operations. This costs little, and finds such
// a mistake on every computer.
//
// callInParallel is for programs that have no such points. It runs goroutines on several processors. Two of them start
// many short rounds together, for which they spin. A third one keeps running, so that a processor has work when one of
// the two waits for a mutex.
const (
	manyBouts = 12  // in every fourth run
	fewBouts  = 2   // in the others
	rounds    = 100 // in a bout
	each      = 50  // calls of a goroutine in a round
	callers   = 3   // goroutines
)

// allowPauses lets goroutines stop for a few milliseconds between two critical sections, until release is called. There
// are no such pauses under the race detector.
func allowPauses(w *simtest.World) (release func()) {
	random := rand.New(rand.NewPCG(w.Rand().Uint64(), 0))
	var mu sync.Mutex // protects random
	labrpc.SetPauser(func(string) {
		mu.Lock()
		length := max(0, random.IntN(8)-3) // none in half of the cases
		mu.Unlock()
		seeded.Sleep(time.Duration(length) * time.Millisecond)
	})
	release = func() { labrpc.SetPauser(nil) }
	w.AtEnd(release) // if the run fails, the caller does not continue
	return release
}

// callInParallel calls f(g, i) from goroutines g = 0, 1 and 2 at the same time, and calls check after each bout. It
// sleeps between two bouts, because a run in which virtual time does not advance counts as hanging.
//
// For goroutines 0 and 1, i is 0, 1, 2 and so on, and both start each round with the same i. Goroutine 2 repeats the
// first i of the round.
//
// With a single processor, callInParallel does nothing.
func callInParallel(w *simtest.World, f func(g, i int), check func(calls int)) {
	if runtime.NumCPU() == 1 {
		return
	}
	bouts := fewBouts
	switch {
	case labrpc.RaceEnabled:
		bouts = 1 // the race detector finds a race even if the goroutines do not run at the same time
	case w.Seed()%4 == 0: // as in simtest.Rarely
		bouts = manyBouts
	}
	for bout := range bouts {
		sideBySide(func(g, i int) { f(g, bout*rounds*each+i) })
		check((bout + 1) * rounds * each)
		w.Sleep(100 * time.Millisecond)
	}
}

// sideBySide runs one bout.
func sideBySide(f func(g, i int)) {
	if before := runtime.GOMAXPROCS(0); before < 2 {
		runtime.GOMAXPROCS(2)
		defer runtime.GOMAXPROCS(before)
	}
	var (
		all   sync.WaitGroup
		start start
		begun atomic.Int64 // the number of the round
		over  atomic.Bool
	)
	for g := range 2 {
		all.Go(func() {
			defer over.Store(true)
			for round := range rounds {
				begun.Store(int64(round))
				start.wait(g)
				for i := range each {
					f(g, round*each+i)
				}
			}
		})
	}
	all.Go(func() {
		for !over.Load() {
			f(2, int(begun.Load())*each)
			runtime.Gosched()
		}
	})
	all.Wait()
}

// A start lets two goroutines continue at the same time, on two processors.
type start struct {
	met [2]atomic.Int64 // the number of meetings that each goroutine has reached
}

// wait returns when both goroutines have called it. They meet several times, because
// a goroutine that yielded before the first meeting continues later than the other
// one. At the next meeting both are running.
func (s *start) wait(g int) {
	meetings := 3
	patience := 1000 // spins before a goroutine yields its processor to the other one
	if labrpc.RaceEnabled {
		// Each spin takes a lock of the detector, which needs no exact start.
		meetings = 1
		patience = 1
	}
	for range meetings {
		n := s.met[g].Add(1)
		for spins := 1; s.met[1-g].Load() < n; spins++ {
			if spins%patience == 0 {
				runtime.Gosched()
			}
		}
	}
}
