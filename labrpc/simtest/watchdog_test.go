package simtest

import (
	"fmt"
	"runtime"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/internal/goroutines"
	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
)

// patient is more looks than the watchdog needs for a failure.
const patient = 3 * patience

// watched returns a watchdog of a run without progress, in bubble 7. share is the share
// of the processors that the process gets.
func watched(stacks func() []goroutines.Goroutine, share float64) *watchdog {
	used := time.Duration(0)
	return &watchdog{
		pulse: func() pulse { return pulse{} }, bubble: func() string { return "7" }, stacks: stacks,
		used: func() time.Duration {
			used += time.Duration(share * float64(look) * float64(runtime.GOMAXPROCS(0)))
			return used
		},
	}
}

// running returns a goroutine of node 1 that runs in a method of an object, called by
// the test or by the node itself.
func running(id int, object string, byTest bool) goroutines.Goroutine {
	text := fmt.Sprintf("goroutine %d [running, synctest bubble 7] {node: 1}:\n"+
		"distlabs/lab3-chord.(*Node).fill(%s)\n\t/course/lab3-chord/node.go:50 +0x1\n", id, object)
	if byTest {
		text += "distlabs/lab3-chord/chordtest.(*Ring).set(0xc0001)\n\t/course/lab3-chord/chordtest/ring.go:9 +0x1\n"
	}
	return goroutines.Parse(text)[0]
}

// A busy loop is detected by its processor time, even if the machine is busy.
func TestABusyLoopIsToldByItsProcessorTime(t *testing.T) {
	loop := func() []goroutines.Goroutine { return []goroutines.Goroutine{running(5, "0xc0005", false)} }
	for _, share := range []float64{1, 0.5, 0.02} {
		w, looks := watched(loop, share), 0
		var f *result.Failure
		for ; f == nil; looks++ {
			require.Less(t, float64(looks), 1.5*patience/share)
			f = w.look()
		}
		require.GreaterOrEqual(t, float64(looks), patience/share-1, "with %v of the processors", share)
		require.Equal(t, result.BusyLoop, f.Rule)
		require.Regexp(t, ` \d+\.\ds .* 5\.0s`, f.Detail[len(f.Detail)-1])
	}
	w := watched(loop, 0)
	for range patient {
		require.Nil(t, w.look(), "the process does not run")
	}
}

// Starting a thousand nodes takes long but makes progress: each dump shows the code
// under test running for another node.
func TestWhatTakesLongIsNoBusyLoop(t *testing.T) {
	sleeper := goroutines.Parse("goroutine 8 [sleep (durable), synctest bubble 7]:\ntime.Sleep(0x1)\n\t/go/time.go:1\n" +
		"distlabs/lab3-chord.(*Node).stabilise(0xc000116000)\n\t/course/lab3-chord/node.go:88\n")[0]
	for name, next := range map[string]func(n int) goroutines.Goroutine{
		"one goroutine after the other": func(n int) goroutines.Goroutine { return running(100+n, "0xc0001", false) },
		"one call after the other":      func(n int) goroutines.Goroutine { return running(5, fmt.Sprintf("0xc%04d", n), true) },
	} {
		t.Run(name, func(t *testing.T) {
			n := 0
			w := watched(func() []goroutines.Goroutine { n++; return []goroutines.Goroutine{sleeper, next(n)} }, 1)
			for range patient {
				require.Nil(t, w.look())
			}
		})
	}
}

// A goroutine that waits for the garbage collector, or until its output is read,
// continues when the machine has time.
func TestWaitingForTheMachineIsNoFailure(t *testing.T) {
	for _, text := range []string{
		"goroutine 5 [GC assist wait, synctest bubble 7]:\n" +
			"distlabs/lab4-raft.(*Raft).save()\n\t/course/lab4-raft/raft.go:9\n",
		"goroutine 5 [syscall, synctest bubble 7]:\nos.(*File).Write(0xc0001)\n\t/go/file.go:9\n" +
			"distlabs/lab4-raft.(*Raft).print()\n\t/course/lab4-raft/raft.go:9\n",
	} {
		w := watched(func() []goroutines.Goroutine { return goroutines.Parse(text) }, 0)
		for range patient {
			require.Nil(t, w.look())
		}
	}
}

// Only the time counts in which the machine worked for the run. A run that got hardly
// any has no verdict, and the grader repeats it.
func TestAStarvedRunIsNobodysFault(t *testing.T) {
	r := &run{t: t, order: new(order.Order), limits: Limits{Real: time.Minute}}
	for _, c := range []struct {
		elapsed, had time.Duration
		cause        result.Cause // "" for no failure
	}{
		{time.Minute, time.Minute, ""},
		{61 * time.Second, 61 * time.Second, result.Budget},
		{61 * time.Second, 30 * time.Second, ""},
		{4 * time.Minute, 30 * time.Second, ""},
		{4 * time.Minute, 61 * time.Second, result.Budget},
		{301 * time.Second, 30 * time.Second, result.Undecided},
	} {
		f := r.realSpent(c.elapsed, c.had)
		if c.cause == "" {
			require.Nil(t, f, "%v", c)
			continue
		}
		require.Equal(t, c.cause, f.Cause, "%v", c)
		require.Equal(t, result.RealBudget, f.Rule)
		require.Contains(t, f.Text, "60s")
	}
}

func TestASlowRunIsNoFailure(t *testing.T) {
	for name, step := range map[string]pulse{
		"virtual time passes slowly":    {now: look / 50},
		"many events at one instant":    {events: 2 * eventsEachLook},
		"virtual time passes as we do":  {now: look},
		"much happens in no real time":  {now: time.Hour, events: 1 << 20},
		"events come a few at a moment": {now: 1, events: eventsEachLook},
	} {
		t.Run(name, func(t *testing.T) {
			var p pulse
			w := watched(nil, 1)
			w.pulse = func() pulse { p.now += step.now; p.events += step.events; return p }
			for range patient {
				require.Nil(t, w.look())
			}
		})
	}
}

// The time between two looks does not count, because the machine may have been
// suspended.
func TestAGapBetweenLooksIsNoFailure(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := watched(goroutines.Dump, 1)
		w.bubble = goroutines.OwnBubble
		for range suspicious - 1 {
			require.Nil(t, w.look())
			time.Sleep(time.Hour)
		}
	})
}

// If no goroutine of the student is involved, the watchdog reports nothing. The limit of
// real time ends such a run.
func TestTheHarnessIsNotAccused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		go func() { time.Sleep(time.Minute) }()
		w := watched(goroutines.Dump, 1)
		w.bubble = goroutines.OwnBubble
		for range patient {
			require.Nil(t, w.look())
		}
		time.Sleep(time.Hour)
	})
}

// If the test computes for long, a sleeping goroutine of the student must not look as if
// it woke up all the time.
func TestASleeperIsNotAccusedOfWhatTheTestComputes(t *testing.T) {
	sleeper := goroutines.Parse("goroutine 8 [sleep (durable), synctest bubble 7]:\ntime.Sleep(0x1)\n\t/go/time.go:1\n" +
		"distlabs/lab4-raft.(*Raft).ticker(0xc000116000)\n\t/course/lab4-raft/raft.go:88\n")[0]
	checker := goroutines.Parse("goroutine 9 [running, synctest bubble 7]:\n" +
		"distlabs/lab4-raft_test.check()\n\t/course/lab4-raft/a_test.go:8\n")[0]

	w := watchdog{stacks: func() []goroutines.Goroutine { return []goroutines.Goroutine{sleeper} }}
	for range 9 {
		w.sight([]goroutines.Goroutine{sleeper})
	}
	require.Equal(t, result.TinySleeps, w.spin([]goroutines.Goroutine{sleeper}, time.Second).Rule)
	w = watchdog{}
	for range 9 {
		w.sight([]goroutines.Goroutine{sleeper, checker})
	}
	require.Nil(t, w.spin([]goroutines.Goroutine{sleeper, checker}, time.Second))
}

func TestARealTimeRunIsShort(t *testing.T) {
	l := limitsOf(new(order.Order), Limits{Virtual: time.Second})
	require.Equal(t, Limits{Virtual: time.Second, Real: time.Minute, Events: 5_000_000}, l)

	o := &order.Order{RealTime: true}
	require.Equal(t, 10*time.Second, limitsOf(o, Limits{}).Real)
	require.Equal(t, time.Second, limitsOf(o, Limits{Real: time.Second}).Real)
}

// blocked returns a goroutine of node 1 that waits in a function of the standard library.
func blocked(id int, state, function string) goroutines.Goroutine {
	return goroutines.Parse(fmt.Sprintf("goroutine %d [%s, synctest bubble 7] {node: 1}:\n"+
		"%s(0xc0001)\n\t/go/library.go:9 +0x1\n"+
		"distlabs/lab3-chord.(*Node).fill(0xc0005)\n\t/course/lab3-chord/node.go:50 +0x1\n", id, state, function))[0]
}

func printing(id int) goroutines.Goroutine { return blocked(id, "syscall", "os.(*File).Write") }

// A loop that prints is detected after as much processor time as a silent one, however fast its output is read.
func TestABusyLoopMayPrint(t *testing.T) {
	// takingTurns returns the dumps of several loops, of which one prints while the others wait.
	takingTurns := func(loops int, state, function string) func(int) []goroutines.Goroutine {
		return func(n int) (all []goroutines.Goroutine) {
			for id := range loops {
				all = append(all, blocked(id+1, state, function))
			}
			all[n%loops] = printing(n%loops + 1)
			return all
		}
	}
	for name, next := range map[string]func(n int) []goroutines.Goroutine{
		"one loop": func(int) []goroutines.Goroutine { return []goroutines.Goroutine{printing(5)} },
		"sometimes seen running": func(n int) []goroutines.Goroutine {
			return []goroutines.Goroutine{printing(5), running(5, "0xc0005", false)}[n%2:][:1]
		},
		"several loops with one file":   takingTurns(5, "semacquire", "os.(*File).Write"),
		"several loops with one logger": takingTurns(5, "sync.Mutex.Lock", "log.(*Logger).output"),
	} {
		for _, share := range []float64{1, 0.5, 0.02} {
			n := 0
			w := watched(func() []goroutines.Goroutine { n++; return next(n) }, share)
			var f *result.Failure
			looks := 0
			for ; f == nil; looks++ {
				require.Less(t, float64(looks), 1.5*patience/share, "%s, with %v of the processors", name, share)
				f = w.look()
			}
			require.GreaterOrEqual(t, float64(looks), patience/share-1, name)
			require.Equal(t, result.BusyLoop, f.Rule, name)
			require.Contains(t, f.Text, "node.go:50", name)
		}
	}
}

// A goroutine that waits for a slow reader isn't blamed for the processor time that others use.
func TestASlowReaderMakesNoBusyLoop(t *testing.T) {
	checker := goroutines.Parse("goroutine 9 [running, synctest bubble 7]:\n" +
		"distlabs/lab4-raft_test.check()\n\t/course/lab4-raft/a_test.go:8\n")[0]
	for name, other := range map[string]func(n int) goroutines.Goroutine{
		"the test computes":             func(int) goroutines.Goroutine { return checker },
		"one goroutine after the other": func(n int) goroutines.Goroutine { return running(100+n, "0xc0001", false) },
	} {
		w := watched(func() []goroutines.Goroutine { return []goroutines.Goroutine{printing(5)} }, 0)
		for range 10 * patient {
			require.Nil(t, w.look(), name)
		}
		n := 0
		w.stacks = func() []goroutines.Goroutine { n++; return []goroutines.Goroutine{printing(5), other(n)} }
		w.used = watched(nil, 1).used
		for range patient {
			require.Nil(t, w.look(), name)
		}
	}
}
