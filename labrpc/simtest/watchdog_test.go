package simtest

import (
	"fmt"
	"runtime"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
	"distlabs/labrpc/stack"
)

// A dump of a node that holds its lock during a Call. The paths are of several systems.
const stacks = `goroutine 21 [running]:
distlabs/labrpc/simtest.dump()
	/course/labrpc/simtest/stacks.go:77 +0x4f

goroutine 34 [sync.Mutex.Lock, 2 minutes, synctest bubble 7] {node: 2}:
internal/sync.runtime_SemacquireMutex(0xc0001?, 0x0?, 0x1?)
	/usr/local/go/src/runtime/sema.go:95 +0x25
internal/sync.(*Mutex).lockSlow(0xc000116000)
	/usr/local/go/src/internal/sync/mutex.go:149 +0x15d
sync.(*Mutex).Lock(...)
	/usr/local/go/src/sync/mutex.go:46
distlabs/lab4-raft.(*Raft).AppendEntries(0xc000116000, 0xc00012e000, 0xc000014250)
	C:/Users/Ada/course/lab4-raft/append.go:88 +0x3d
distlabs/labrpc.(*Network).serve(0xc0001b2000)
	C:/Users/Ada/course/labrpc/server.go:138 +0x5a
created by distlabs/labrpc.(*Network).startHandler in goroutine 30
	C:/Users/Ada/course/labrpc/server.go:131 +0x9e

goroutine 35 [chan receive (durable), synctest bubble 7] {node: 2}:
distlabs/labrpc.(*call).wait(0xc000136000)
	/course/labrpc/call.go:85 +0x2f
distlabs/labrpc.(*ClientEnd).Call(0xc00010, {0x5, 0x6}, {0x1, 0x2}, {0x3, 0x4})
	/course/labrpc/call.go:43 +0x1ab
distlabs/lab4-raft.(*Raft).broadcast.func1()
	/course/lab4-raft/append.go:41 +0x6f
created by distlabs/lab4-raft.(*Raft).broadcast in goroutine 33
	/course/lab4-raft/append.go:39 +0x5e

goroutine 36 [select (durable), synctest bubble 7]:
internal/sync.runtime_SemacquireMutex(0xc000, 0x1)
	/usr/local/go/src/runtime/sema.go:95 +0x25
distlabs/lab4-raft/rafttest.(*Cluster).watch(0xc000)
	/course/lab4-raft/rafttest/cluster.go:12 +0x1
`

func TestParseStacks(t *testing.T) {
	all := parseStacks(stacks)
	require.Len(t, all, 4)
	require.True(t, all[0].Runs())
	require.Equal(t, "", all[0].bubble)

	waiter := all[1]
	require.Equal(t, "sync.Mutex.Lock", waiter.State)
	require.Equal(t, "7", waiter.bubble)
	require.Equal(t, 2, waiter.node)
	require.False(t, waiter.durable())
	require.Equal(t, "append.go:88, in (*Raft).AppendEntries", waiter.place())
	require.Equal(t, "0xc000116000", waiter.studentFrame().Arg)
	require.Equal(t, "", waiter.Frames[0].Arg, "the value may be stale")
	require.Equal(t, "distlabs/labrpc.(*Network).startHandler", waiter.Creator.Func)

	require.True(t, all[2].durable())
	require.Equal(t, "a Call", waitsIn(&all[2]))
	require.True(t, all[3].harness(), "a package below that of the lab belongs to the course")
	require.Equal(t, "rafttest/cluster.go:12", all[3].place())

	require.Equal(t, []string{
		"It may be held by a goroutine on node 2, which waits for a Call at append.go:41, in (*Raft).broadcast.func1.",
		"Otherwise, this goroutine has already locked it, or a function returned without unlocking it.",
	}, detail(holders(&waiter, all)))
}

// A function of the standard library that was inlined into a student's function still
// belongs to the standard library.
func TestInlinedLibraryIsNotTheStudents(t *testing.T) {
	all := parseStacks(`goroutine 7 [running, synctest bubble 7]:
distlabs/lab4-raft.quorums.servers.Values[...].func1(...)
	/usr/local/go/src/slices/iter.go:38
distlabs/lab4-raft.quorums.servers({0xc000, 0x1})
	/course/lab4-raft/members.go:144 +0x1
`)
	require.Equal(t, "members.go:144, in quorums.servers", all[0].place())
}

// A program in a new folder belongs to the student. The folders of the course do not.
func TestWhoseCodeItIs(t *testing.T) {
	for _, c := range []struct {
		function, file string
		students       bool
	}{
		{"distlabs/lab4-raft.(*Raft).Start", "/course/lab4-raft/raft.go", true},
		{"distlabs/mine.(*Raft).Start", "/course/mine/raft.go", true},
		{"distlabs/mine/raft.(*Raft).Start", "/course/mine/raft/raft.go", true},
		{"distlabs/mine.servers.Values[...].func1", "/usr/local/go/src/slices/iter.go", false},
		{"distlabs/mine_test.TestStart", "/course/mine/raft_test.go", false},
		{"distlabs/lab4-raft/rafttest.Run", "/course/lab4-raft/rafttest/run.go", false},
		{"distlabs/labrpc.(*ClientEnd).Call", "/course/labrpc/call.go", false},
		{"distlabs/labgob.Register", "/course/labgob/gob.go", false},
		{"time.Sleep", "/usr/local/go/src/runtime/time.go", false},
	} {
		require.Equal(t, c.students, ofLab(&stack.Frame{Func: c.function, File: c.file}), c.function)
	}
}

// If a method only locks the mutex, its caller is reported.
func TestALockIsWantedByWhoCallsTheHelper(t *testing.T) {
	all := parseStacks(`goroutine 7 [sync.Mutex.Lock, synctest bubble 7]:
sync.(*Mutex).Lock(...)
	/usr/local/go/src/sync/mutex.go:46
distlabs/lab4-raft.(*Raft).lock(...)
	/course/lab4-raft/raft.go:9
distlabs/lab4-raft.(*Raft).GetState(0xc000116000)
	/course/lab4-raft/raft.go:30 +0x1
distlabs/lab4-raft.(*Raft).Start(0xc000116000, {0x1, 0x2})
	/course/lab4-raft/raft.go:40 +0x1
distlabs/lab4-raft/rafttest.(*Cluster).Propose(0xc000)
	/course/lab4-raft/rafttest/leaders.go:12 +0x1

goroutine 8 [select (durable), synctest bubble 7]:
distlabs/lab4-raft.(*Raft).apply(0xc000116000)
	/course/lab4-raft/apply.go:16 +0x1

goroutine 9 [select (durable), synctest bubble 7]:
distlabs/lab4-raft.(*Raft).handOver(0xc000116000)
	/course/lab4-raft/apply.go:24 +0x1
distlabs/lab4-raft.(*Raft).serve(0xc000116000)
	/course/lab4-raft/apply.go:9 +0x1
`)
	f := explainFreeze(all[:1], all)
	require.Contains(t, f.Text, "raft.go:30, in (*Raft).GetState, for a locked mutex")
	require.Equal(t, []string{
		"It may be held by a goroutine, which waits for a select at apply.go:24, in (*Raft).handOver, " +
			"called from apply.go:9, in (*Raft).serve.",
		"It may be held by this goroutine itself, if one of its callers locked it: raft.go:40, in (*Raft).Start.",
		"It may be held by a goroutine, which waits for a select at apply.go:16, in (*Raft).apply.",
		"Otherwise, a function returned without unlocking it.",
	}, f.Detail)
}

// A Call of a killed node sleeps.
func TestASleepInACallIsACall(t *testing.T) {
	sleep := "goroutine 7 [sleep (durable), synctest bubble 7]:\n" +
		"time.Sleep(0x1)\n\t/usr/local/go/src/runtime/time.go:300 +0x1\n"
	tick := "distlabs/lab2-election.(*Member).tick(0xc000116000)\n\t/course/lab2-election/member.go:139 +0x1\n"
	call := "distlabs/labrpc.(*ClientEnd).Call(0xc000, {0x1, 0x2})\n\t/course/labrpc/call.go:12 +0x1\n"
	require.Equal(t, "a Call", waitsIn(&parseStacks(sleep + call + tick)[0]))
	require.Equal(t, "a sleep", waitsIn(&parseStacks(sleep + tick + call)[0]))
}

// Every node has loops that sleep between two rounds, and few of them hold a lock. So a
// goroutine in a Call is the more likely holder.
func TestACallComesBeforeASleep(t *testing.T) {
	all := parseStacks(`goroutine 7 [sync.Mutex.Lock, synctest bubble 7]:
sync.(*Mutex).Lock(...)
	/usr/local/go/src/sync/mutex.go:46
distlabs/lab3-chord.(*Servent).Connect(0xc000116000)
	/course/lab3-chord/gnutella.go:9 +0x1

goroutine 8 [sleep (durable), synctest bubble 7]:
time.Sleep(0x1)
	/usr/local/go/src/runtime/time.go:300 +0x1
distlabs/lab3-chord.(*Servent).Start.func1()
	/course/lab3-chord/gnutella.go:16 +0x1

goroutine 9 [chan receive (durable), synctest bubble 7]:
distlabs/labrpc.(*ClientEnd).Call(0xc000, {0x1, 0x2})
	/course/labrpc/call.go:12 +0x1
distlabs/lab3-chord.(*Servent).Join(0xc000116000, 0x1)
	/course/lab3-chord/gnutella.go:24 +0x1
`)
	require.Equal(t, []string{
		"It may be held by a goroutine, which waits for a Call at gnutella.go:24, in (*Servent).Join.",
		"It may be held by a goroutine, which waits for a sleep at gnutella.go:16, in (*Servent).Start.func1.",
		"Otherwise, this goroutine has already locked it, or a function returned without unlocking it.",
	}, detail(holders(&all[0], all)))
}

func detail(lines []string, _ string) []string { return lines }

// Cond.Wait releases the mutex, so it must not replace the advice for a mutex that is locked twice.
func TestAGoroutineInCondWaitHoldsNoLock(t *testing.T) {
	all := parseStacks(`goroutine 7 [sync.Mutex.Lock, synctest bubble 7]:
sync.(*Mutex).Lock(...)
	/usr/local/go/src/sync/mutex.go:46
distlabs/lab4-raft.(*Raft).GetState(0xc000116000)
	/course/lab4-raft/raft.go:30 +0x1
distlabs/lab4-raft.(*Raft).Start(0xc000116000, {0x1, 0x2})
	/course/lab4-raft/raft.go:40 +0x1

goroutine 8 [sync.Cond.Wait (durable), synctest bubble 7]:
distlabs/lab4-raft.(*Raft).apply(0xc000116000)
	/course/lab4-raft/apply.go:16 +0x1
`)
	lines, why := holders(&all[0], all)
	require.NotContains(t, strings.Join(lines, "\n"), "apply.go")
	require.Equal(t, whyTwice, why)
}

// A goroutine that is in no method of the lock's type can hardly hold the lock, even if it
// waits for a Call.
func TestHoldersHaveTheSameType(t *testing.T) {
	all := parseStacks(`goroutine 7 [sync.Mutex.Lock, synctest bubble 7] {node: 0}:
sync.(*Mutex).Lock(...)
	/usr/local/go/src/sync/mutex.go:46
distlabs/lab2-election.(*Coordinator).Request(0xc000116000, 0xc00012e000, 0xc000014250)
	/course/lab2-election/coordinator.go:42 +0x1

goroutine 8 [chan receive (durable), synctest bubble 7]:
distlabs/labrpc.(*ClientEnd).Call(0xc000, {0x1, 0x2})
	/course/labrpc/call.go:12 +0x1
distlabs/lab2-election.(*Client).send(0xc000118000, {0x1, 0x2})
	/course/lab2-election/coordinator.go:124 +0x1

goroutine 9 [sleep (durable), synctest bubble 7] {node: 0}:
time.Sleep(0x1)
	/usr/local/go/src/runtime/time.go:300 +0x1
distlabs/lab2-election.(*Coordinator).grantNext(0xc000116000)
	/course/lab2-election/coordinator.go:60 +0x1
`)
	lines, why := holders(&all[0], all)
	require.Len(t, lines, 2)
	require.Contains(t, lines[0], "coordinator.go:60")
	require.Equal(t, whyLocks, why)

	lines, why = holders(&all[0], all[:2])
	want := []string{"No waiting goroutine seems to hold it. Perhaps " +
		"this goroutine has already locked it, or a function returned without unlocking it."}
	require.Equal(t, want, lines)
	require.Equal(t, whyUnlock, why)
}

// patient is more looks than the watchdog needs for a failure.
const patient = 3 * patience

// watched returns a watchdog of a run without progress, in bubble 7. share is the share
// of the processors that the process gets.
func watched(stacks func() []goroutine, share float64) *watchdog {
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
func running(id int, object string, byTest bool) goroutine {
	text := fmt.Sprintf("goroutine %d [running, synctest bubble 7] {node: 1}:\n"+
		"distlabs/lab3-chord.(*Node).fill(%s)\n\t/course/lab3-chord/node.go:50 +0x1\n", id, object)
	if byTest {
		text += "distlabs/lab3-chord/chordtest.(*Ring).set(0xc0001)\n\t/course/lab3-chord/chordtest/ring.go:9 +0x1\n"
	}
	return parseStacks(text)[0]
}

// A busy loop is detected by its processor time, even if the machine is busy.
func TestABusyLoopIsToldByItsProcessorTime(t *testing.T) {
	loop := func() []goroutine { return []goroutine{running(5, "0xc0005", false)} }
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
	sleeper := parseStacks("goroutine 8 [sleep (durable), synctest bubble 7]:\ntime.Sleep(0x1)\n\t/go/time.go:1\n" +
		"distlabs/lab3-chord.(*Node).stabilise(0xc000116000)\n\t/course/lab3-chord/node.go:88\n")[0]
	for name, next := range map[string]func(n int) goroutine{
		"one goroutine after the other": func(n int) goroutine { return running(100+n, "0xc0001", false) },
		"one call after the other":      func(n int) goroutine { return running(5, fmt.Sprintf("0xc%04d", n), true) },
	} {
		t.Run(name, func(t *testing.T) {
			n := 0
			w := watched(func() []goroutine { n++; return []goroutine{sleeper, next(n)} }, 1)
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
		w := watched(func() []goroutine { return parseStacks(text) }, 0)
		for range patient {
			require.Nil(t, w.look())
		}
	}
}

// Only the time counts in which the machine worked for the run. A run that got hardly
// any has no verdict, and the grader repeats it.
func TestAStarvedRunIsNobodysFault(t *testing.T) {
	r := &run{order: new(order.Order), limits: Limits{Real: time.Minute}}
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
		w := watched(dump, 1)
		w.bubble = bubbleOf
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
		w := watched(dump, 1)
		w.bubble = bubbleOf
		for range patient {
			require.Nil(t, w.look())
		}
		time.Sleep(time.Hour)
	})
}

// If the test computes for long, a sleeping goroutine of the student must not look as if
// it woke up all the time.
func TestASleeperIsNotAccusedOfWhatTheTestComputes(t *testing.T) {
	sleeper := parseStacks("goroutine 8 [sleep (durable), synctest bubble 7]:\ntime.Sleep(0x1)\n\t/go/time.go:1\n" +
		"distlabs/lab4-raft.(*Raft).ticker(0xc000116000)\n\t/course/lab4-raft/raft.go:88\n")[0]
	checker := parseStacks("goroutine 9 [running, synctest bubble 7]:\n" +
		"distlabs/lab4-raft_test.check()\n\t/course/lab4-raft/a_test.go:8\n")[0]

	w := watchdog{stacks: func() []goroutine { return []goroutine{sleeper} }}
	for range 9 {
		w.sight([]goroutine{sleeper})
	}
	require.Equal(t, result.TinySleeps, w.explainSpin([]goroutine{sleeper}, time.Second).Rule)
	w = watchdog{}
	for range 9 {
		w.sight([]goroutine{sleeper, checker})
	}
	require.Nil(t, w.explainSpin([]goroutine{sleeper, checker}, time.Second))
}

func TestAssertionsAreToldInASentence(t *testing.T) {
	for text, want := range map[string]result.Failure{
		"\n\tError Trace:\t/course/lab1/clock_test.go:12\n\tError:      \tNot equal: \n" +
			"\t            \texpected: 1\n\t            \tactual  : 2\n\tMessages:   \tskew of node 2\n": {
			Text: "clock_test.go:12: skew of node 2: Not equal:", Detail: []string{"expected: 1", "actual  : 2"}},
		"\n\tError Trace:\t/a_test.go:3\n\t            \t/b.go:9\n\tError:      \tShould be true\n": {
			Text: "a_test.go:3: Should be true",
		},
		"the skew is 3s\n  node 1\n": {Text: "the skew is 3s", Detail: []string{"node 1"}},
		"":                           {Text: "the test failed without a message"},
	} {
		got := assertion(text)
		require.Equal(t, want.Text, got.Text)
		require.ElementsMatch(t, want.Detail, got.Detail)
		require.Equal(t, result.Assertion, got.Rule)
	}
}

func TestARealTimeRunIsShort(t *testing.T) {
	l := limitsOf(new(order.Order), Limits{Virtual: time.Second})
	require.Equal(t, Limits{Virtual: time.Second, Real: time.Minute, Events: 5_000_000}, l)

	o := &order.Order{RealTime: true}
	require.Equal(t, 10*time.Second, limitsOf(o, Limits{}).Real)
	require.Equal(t, time.Second, limitsOf(o, Limits{Real: time.Second}).Real)
}

// A handler that waits in a function of the course is no leak: the student's code cannot end this wait.
func TestWaitInTheCourseIsNoLeak(t *testing.T) {
	all := parseStacks(`goroutine 7 [sleep (durable), synctest bubble 7]:
time.Sleep(0x1)
	/go/time.go:1
distlabs/labrpc.(*Clock).Sleep(0x1)
	/course/labrpc/clock.go:20
distlabs/lab3-chord/chordapi.(*Uplink).Carry(0x1)
	/course/lab3-chord/chordapi/uplink.go:31
distlabs/lab3-chord.(*Torrent).Chunk(0x1)
	/course/lab3-chord/torrent.go:90

goroutine 8 [sleep (durable), synctest bubble 7]:
time.Sleep(0x1)
	/go/time.go:1
distlabs/lab3-chord.(*Torrent).run(0x1)
	/course/lab3-chord/torrent.go:100`)
	require.True(t, all[0].waitsInCourse())
	require.False(t, all[1].waitsInCourse())
}

// blocked returns a goroutine of node 1 that waits in a function of the standard library.
func blocked(id int, state, function string) goroutine {
	return parseStacks(fmt.Sprintf("goroutine %d [%s, synctest bubble 7] {node: 1}:\n"+
		"%s(0xc0001)\n\t/go/library.go:9 +0x1\n"+
		"distlabs/lab3-chord.(*Node).fill(0xc0005)\n\t/course/lab3-chord/node.go:50 +0x1\n", id, state, function))[0]
}

func printing(id int) goroutine { return blocked(id, "syscall", "os.(*File).Write") }

// A loop that prints is detected after as much processor time as a silent one, however fast its output is read.
func TestABusyLoopMayPrint(t *testing.T) {
	// takingTurns returns the dumps of several loops, of which one prints while the others wait.
	takingTurns := func(loops int, state, function string) func(int) []goroutine {
		return func(n int) (all []goroutine) {
			for id := range loops {
				all = append(all, blocked(id+1, state, function))
			}
			all[n%loops] = printing(n%loops + 1)
			return all
		}
	}
	for name, next := range map[string]func(n int) []goroutine{
		"one loop": func(int) []goroutine { return []goroutine{printing(5)} },
		"sometimes seen running": func(n int) []goroutine {
			return []goroutine{printing(5), running(5, "0xc0005", false)}[n%2:][:1]
		},
		"several loops with one file":   takingTurns(5, "semacquire", "os.(*File).Write"),
		"several loops with one logger": takingTurns(5, "sync.Mutex.Lock", "log.(*Logger).output"),
	} {
		for _, share := range []float64{1, 0.5, 0.02} {
			n := 0
			w := watched(func() []goroutine { n++; return next(n) }, share)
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
	checker := parseStacks("goroutine 9 [running, synctest bubble 7]:\n" +
		"distlabs/lab4-raft_test.check()\n\t/course/lab4-raft/a_test.go:8\n")[0]
	for name, other := range map[string]func(n int) goroutine{
		"the test computes":             func(int) goroutine { return checker },
		"one goroutine after the other": func(n int) goroutine { return running(100+n, "0xc0001", false) },
	} {
		w := watched(func() []goroutine { return []goroutine{printing(5)} }, 0)
		for range 10 * patient {
			require.Nil(t, w.look(), name)
		}
		n := 0
		w.stacks = func() []goroutine { n++; return []goroutine{printing(5), other(n)} }
		w.used = watched(nil, 1).used
		for range patient {
			require.Nil(t, w.look(), name)
		}
	}
}
