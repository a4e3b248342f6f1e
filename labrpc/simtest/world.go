package simtest

import (
	"fmt"
	"io"
	"math/rand/v2"
	"runtime"
	"runtime/debug"
	"slices"
	"sync"
	"time"

	"distlabs/labrpc"
	"distlabs/labrpc/internal/diagnose"
	"distlabs/labrpc/internal/goroutines"
	"distlabs/labrpc/internal/say"
	"distlabs/labrpc/result"
	"distlabs/labrpc/trace"
)

// A World is the environment of a test: its network, virtual time and random numbers.
// Its methods may be called by the test and the goroutines that it starts. After the run
// has failed, methods that could wait end the calling goroutine.
//
// Methods of World and of its network first wait until all other goroutines wait. Do not
// hold a lock that another goroutine needs when you call them.
//
// A World implements the part of testing.TB that assertion libraries need:
// require.Equal(w, …) fails the run.
type World struct {
	run  *run
	net  *labrpc.Network
	rand *rand.Rand

	mu    sync.Mutex // protects the fields below
	atEnd []func()
	uses  map[use]bool // see Uses
}

// Net returns the run's network.
func (w *World) Net() *labrpc.Network { return w.net }

// Seed returns the run's seed.
func (w *World) Seed() uint64 { return w.run.result.Seed }

// NodeName returns the name of a node.
func (w *World) NodeName(id labrpc.NodeID) string {
	if names := w.run.names(); int(id) < len(names) {
		return names[id]
	}
	return fmt.Sprintf("node %d", id)
}

// Rand returns the test's random numbers, which depend on the seed. Only one goroutine
// may use it.
func (w *World) Rand() *rand.Rand { return w.rand }

// Now returns the virtual time since the run began. In a function of [World.AfterRun], it returns the time at which the
// test ended.
func (w *World) Now() time.Duration {
	if ended := w.run.live.finalTime.Load(); ended != nil {
		return *ended // the network would read the real clock now
	}
	w.run.guards.loops.active.Store(true)
	return w.net.Now()
}

// Sleep waits for d of virtual time.
func (w *World) Sleep(d time.Duration) {
	w.alive()
	w.net.Sleep(d)
	w.alive()
}

// WaitFor waits until cond returns true. If this takes longer than limit, in virtual
// time, the run has violated rule.
func (w *World) WaitFor(rule, what string, limit time.Duration, cond func() bool) {
	deadline := w.Now() + limit
	for pause := time.Millisecond; !cond(); pause = min(2*pause, 20*time.Millisecond) {
		if w.Now() >= deadline {
			b := w.run.opt.Rules.Broken(rule, "%s did not happen within %s", what, say.Span(limit))
			b.Late = true
			w.Fail(b)
		}
		w.Sleep(pause)
	}
}

// Failf fails the run with the violation of a rule of [Options.Rules]. It does not
// return.
func (w *World) Failf(rule, format string, args ...any) {
	w.Fail(w.run.opt.Rules.Broken(rule, format, args...))
}

// Fail fails the run. It does not return.
//
// When the test has ended and its nodes are being stopped, Fail only ends the calling
// goroutine. A request that was still in flight then has no reply, which is no violation.
func (w *World) Fail(b *trace.RuleError) {
	w.fail(w.run.failureOf(b))
	runtime.Goexit()
}

func (w *World) fail(f *result.Failure) {
	if !w.run.live.stopping.Load() {
		w.addWaitingHandler(f)
		w.run.fail(f)
	}
}

// Notef writes a line into the trace.
func (w *World) Notef(format string, args ...any) {
	w.alive()
	w.net.Note(format, args...)
}

// Check adds checkers, which observe every event from now on.
func (w *World) Check(checkers ...trace.Checker) { w.net.Watch(checkers...) }

// AtEnd calls f when the test ends, also after a failure, and before the network ends.
// The last function is called first.
func (w *World) AtEnd(f func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.atEnd = append(w.atEnd, f)
}

// AfterRun calls f after the end of the run, unless the run has failed. It is for checks
// that take long: the network and virtual time have ended, and f runs in real time. An
// error fails the run, like a checker's error.
func (w *World) AfterRun(f func() error) {
	w.run.verdict.mu.Lock()
	defer w.run.verdict.mu.Unlock()
	w.run.verdict.finalChecks = append(w.run.verdict.finalChecks, f)
}

// Count adds n to a counter in the result of the run.
func (w *World) Count(name string, n int64) {
	w.run.verdict.mu.Lock()
	defer w.run.verdict.mu.Unlock()
	if w.run.result.Counts == nil {
		w.run.result.Counts = make(map[string]int64)
	}
	w.run.result.Counts[name] += n
}

// Artifact adds a file that is written next to the trace if the run fails. A file larger
// than [MaxArtifact] is not kept. Of two files with the same name, the first is kept.
// Functions of AfterRun may call it as well.
func (w *World) Artifact(name string, write func(io.Writer) error) {
	w.run.verdict.mu.Lock()
	defer w.run.verdict.mu.Unlock()
	w.run.artifacts = append(w.run.artifacts, artifact{name, write})
}

// Errorf fails the run and returns. Assertion libraries call it.
func (w *World) Errorf(format string, args ...any) {
	w.fail(failure(result.Asserted, result.Assertion, diagnose.Assertion(fmt.Sprintf(format, args...))))
}

// FailNow ends the test.
func (w *World) FailNow() {
	w.fail(&result.Failure{Cause: result.Asserted, Rule: result.Assertion, Text: "the test called FailNow."})
	runtime.Goexit()
}

// Helper does nothing. Assertion libraries call it.
func (w *World) Helper() {}

// Recover turns a panic of the calling goroutine into the failure of the run. Defer it in a goroutine
// of a test that calls the student's code. Otherwise a panic there ends the process, and there is no
// short run.
func (w *World) Recover() {
	if p := recover(); p != nil {
		e := diagnose.Panic(p, goroutines.Parse(string(debug.Stack())), w.run.mine)
		w.run.fail(failure(result.Panicked, result.BodyPanic, e))
	}
}

// alive ends the calling goroutine if the run has failed.
func (w *World) alive() {
	w.run.guards.loops.active.Store(true)
	w.run.guards.floods.TestActed()
	if w.run.verdict.failed() {
		runtime.Goexit()
	}
}

// Drain returns the virtual time in which nodes must stop after the end of the test.
func (w *World) Drain() time.Duration { return w.run.drains() }

// end calls the functions of AtEnd. It does not wait for them longer than a drain,
// because they may call code that never returns.
func (w *World) end() {
	w.mu.Lock()
	fs := w.atEnd
	w.mu.Unlock()
	done := make(chan struct{})
	go func() {
		defer close(done)
		for _, f := range slices.Backward(fs) {
			f()
		}
	}()
	select {
	case <-done:
	case <-time.After(drain):
	}
}

// Where returns the positions in the code under test at which the goroutines of a node
// wait: "client.go:84, in (*Clerk).do, waits: chan receive". Goroutines that only wait for their next
// task come last.
func (w *World) Where(id labrpc.NodeID) []string {
	return diagnose.Where(int(id), w.run.mine(), false)
}

// Stuck is like [World.Where], but leaves out the goroutines that sleep, wait for a Call, or wait for their next task.
// These are what a healthy node looks like, so they would only distract from a failure. It keeps all handlers,
// because each of them still owes a reply.
func (w *World) Stuck(id labrpc.NodeID) []string {
	return diagnose.Where(int(id), w.run.mine(), true)
}

// Measured records a few lines of measurements that earn no points. If the run passes, "lab test" and the student's
// report show them.
func (w *World) Measured(lines []string) {
	w.run.verdict.mu.Lock()
	defer w.run.verdict.mu.Unlock()
	w.run.result.Measured = lines
}

// CompareCosts is like [World.Measured] for what a design costs. The class page also compares everybody's numbers.
func (w *World) CompareCosts(costs result.Costs) {
	w.run.verdict.mu.Lock()
	defer w.run.verdict.mu.Unlock()
	w.run.result.Costs = &costs
}
