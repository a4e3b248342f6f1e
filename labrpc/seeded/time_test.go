package seeded

import (
	"fmt"
	"math/rand/v2"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

// inRun calls f in a run with a seed, on one processor.
func inRun(t *testing.T, seed uint64, f func()) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	synctest.Test(t, func(*testing.T) {
		end := Begin(seed)
		defer end()
		f()
	})
}

// drawnTimerSteps applies drawn operations to a timer, a ticker and a function timer, and returns all that it can observe.
// Outside a run, these are the timers of package time.
func drawnTimerSteps(seed uint64) (log []string) {
	random := rand.New(rand.NewPCG(seed, 0))
	duration := func() time.Duration { return time.Duration(random.IntN(12) - 2) }
	period := func() time.Duration { return time.Duration(1 + random.IntN(6)) }
	start := time.Now()
	note := func(what ...any) { log = append(log, fmt.Sprint(time.Since(start), what)) }
	var calls atomic.Int64
	timer := NewTimer(duration())
	ticker := NewTicker(period())
	function := AfterFunc(duration(), func() { calls.Add(1) })
	receive := func(c <-chan time.Time, patience <-chan time.Time) {
		select {
		case at := <-c:
			note("received", at.Sub(start))
		case <-patience:
			note("nothing")
		}
	}
	poll := func(c <-chan time.Time) {
		select {
		case at := <-c:
			note("polled", at.Sub(start))
		default:
			note("empty")
		}
	}
	steps := []func(){
		func() { Sleep(duration()) },
		func() { Sleep(3 * duration()) },
		func() { note("stop", timer.Stop()) },
		func() { note("reset", timer.Reset(duration())) },
		func() { note("stop function", function.Stop()) },
		func() { note("reset function", function.Reset(duration())) },
		func() { ticker.Stop() },
		func() { ticker.Reset(period()) },
		func() { poll(timer.C) },
		func() { poll(ticker.C) },
		func() { receive(timer.C, After(100)) },
		func() { receive(ticker.C, After(100)) },
	}
	for range 60 {
		synctest.Wait() // the order of the timers of one instant is open
		note("calls", calls.Load())
		steps[random.IntN(len(steps))]()
	}
	ticker.Stop()
	return log
}

func TestTimersBehaveLikeThoseOfGo(t *testing.T) {
	for seed := range uint64(500) {
		var want, got []string
		synctest.Test(t, func(*testing.T) { want = drawnTimerSteps(seed) })
		inRun(t, seed, func() { got = drawnTimerSteps(seed) })
		require.Equal(t, want, got, "seed %d", seed)
	}
}

// A timer that was given back leaves nothing behind, whether it had fired or not.
func TestBorrowedTimersAreAsGoodAsNew(t *testing.T) {
	inRun(t, 1, func() {
		for _, held := range []time.Duration{0, 2 * time.Second} {
			old := BorrowTimer(time.Second)
			Sleep(held)
			old.GiveBack()
			start := time.Now()
			reused, other := BorrowTimer(time.Minute), BorrowTimer(time.Hour)
			require.Same(t, old, reused)
			require.Equal(t, start.Add(time.Minute), <-reused.C)
			require.Equal(t, start.Add(time.Hour), <-other.C)
		}
	})
}

// wakeOrder returns the order in which goroutines continue whose timers fire at the same instant.
func wakeOrder(t *testing.T, seed uint64) (order string) {
	inRun(t, seed, func() {
		var mu sync.Mutex
		waits := []func(){
			func() { Sleep(time.Second) },
			func() { <-After(time.Second) },
			func() { <-NewTimer(time.Second).C },
		}
		for i, wait := range waits {
			go func() {
				wait()
				mu.Lock()
				defer mu.Unlock()
				order += fmt.Sprint(i)
			}()
			synctest.Wait()
		}
		Sleep(2 * time.Second)
		synctest.Wait()
	})
	return order
}

func TestEveryOrderOfTimersHasASeed(t *testing.T) {
	orders := make(map[string]bool)
	for seed := range uint64(100) {
		orders[wakeOrder(t, seed)] = true
	}
	require.Len(t, orders, 6)
}

// The test observes the order in which the timers fire. The order of goroutines is also the scheduler's.
func TestSeedRepeatsTheOrderOfTimers(t *testing.T) {
	order := func(seed uint64) (fired []int) {
		inRun(t, seed, func() {
			r := current.Load()
			numbers := make(map[*timer]int)
			for i := range 20 {
				numbers[NewTimer(time.Second).seeded] = i
			}
			for len(r.timers) > 0 {
				fired = append(fired, numbers[r.timers[0]])
				r.timers[0].stop()
			}
		})
		return fired
	}
	require.Equal(t, order(1), order(1))
	require.NotEqual(t, order(1), order(2))
}

// A ticker that nobody stops or receives from leaves neither a timer nor a goroutine.
func TestForgottenTicker(t *testing.T) {
	inRun(t, 1, func() {
		ticker := NewTicker(time.Nanosecond)
		start := time.Now()
		Sleep(time.Hour)
		synctest.Wait()
		require.Empty(t, current.Load().timers)
		require.Equal(t, start.Add(time.Nanosecond), <-ticker.C)
		require.Equal(t, start.Add(time.Hour+time.Nanosecond), <-ticker.C)
		Sleep(time.Hour) // the bubble panics if a goroutine remains
	})
}

// If a tick and a timer are due at the same instant, a goroutine that one of them wakes can receive from the other.
func TestDueTicksAndTimersCanBeReceived(t *testing.T) {
	isReady := func(c <-chan time.Time) bool {
		select {
		case <-c:
			return true
		default:
			return false
		}
	}
	inRun(t, 1, func() {
		ticks := Tick(time.Second)
		for range 100 {
			Sleep(time.Second)
			require.True(t, isReady(ticks))

			timer := After(time.Second)
			<-ticks
			FireDueTimers()
			require.True(t, isReady(timer))
		}
	})
}

func TestMisuseOfTimersPanics(t *testing.T) {
	inRun(t, 1, func() {
		require.Panics(t, func() { NewTicker(0) })
		require.Panics(t, func() { NewTicker(1).Reset(0) })
		require.Panics(t, func() { new(Ticker).Reset(1) })
		require.Panics(t, func() { new(Timer).Stop() })
		require.Panics(t, func() { new(Timer).Reset(1) })
		require.NotPanics(t, new(Ticker).Stop)
		require.Nil(t, Tick(0))
	})
}

func TestLongestDuration(t *testing.T) {
	inRun(t, 1, func() {
		Sleep(time.Second)
		timer := NewTimer(never)
		Sleep(time.Hour)
		require.Empty(t, timer.C)
		require.True(t, timer.Stop())
	})
}

func TestYieldLetsReadyGoroutinesRun(t *testing.T) {
	inRun(t, 1, func() {
		start := time.Now()
		var ran atomic.Bool
		go ran.Store(true)
		for !ran.Load() {
			Yield()
		}
		require.Equal(t, start, time.Now())
	})
}
