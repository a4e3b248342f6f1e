package search

import (
	"context"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/order"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/tool/testprocess"
	"distlabs/labrpc/trace"
)

// A Counter handles the requests of the other node.
type Counter struct{}

type Nothing struct{}

func (*Counter) Add(args, reply *Nothing) {}

// atMost allows a number of requests.
type atMost int

func (c *atMost) Observe(e *trace.Event) error {
	if e.Reply || e.Kind != trace.Deliver && e.Kind != trace.Duplicate {
		return nil
	}
	*c--
	if *c < 0 {
		return &trace.RuleError{Rule: "AtMost", Text: "too many requests arrived", Evidence: []int64{e.ID}}
	}
	return nil
}

// count runs a test whose nodes can follow schedules. At most this many requests may arrive,
// except in the first runs.
func count(t *testing.T, most atMost, first int) { countWith(t, 2, most, first) }

func countWith(t *testing.T, nodes int, most atMost, first int) {
	o := simtest.Options{Lab: "lab0-counter", Nodes: nodes}
	o.Explore = func(bool) (simtest.Options, func(*simtest.World, *explore.Scheduler)) {
		own, left := o, most
		first--
		if first >= 0 {
			left = anyNumber
		}
		own.Checkers = []trace.Checker{&left}
		return own, func(w *simtest.World, s *explore.Scheduler) {
			for id := range labrpc.NodeID(2) {
				w.Net().Start(id, func(env *labrpc.Env) { env.Serve(new(Counter)) })
			}
			s.Offer(explore.Option{Name: "add", Rate: 100, Do: func(string) {
				go w.Net().Ends(0)[1].Call("Counter.Add", new(Nothing), new(Nothing))
			}})
			s.Play(w.Net())
		}
	}
	simtest.Run(t, o, func(*simtest.World) {})
}

const anyNumber = 1 << 30

// The other tests explore these: the test binary starts itself.
func TestThreeRequests(t *testing.T) { count(t, 3, 0) }

func TestAnyRequests(t *testing.T) { count(t, anyNumber, 0) }

func TestThreeAfterAll(t *testing.T) { count(t, 3, 3) }

func TestThreeNodes(t *testing.T) { countWith(t, 3, anyNumber, 0) }

// processFor returns a process of this binary, which ends with the test.
func processFor(t *testing.T, test string) *testprocess.Process {
	binary, err := os.Executable()
	require.NoError(t, err)
	p := &testprocess.Process{Test: test, Binary: binary, Dir: t.TempDir()}
	t.Cleanup(p.Stop)
	return p
}

func TestTurns(t *testing.T) {
	start := func(test string) *testprocess.Process { return processFor(t, test) }
	turns, err := testprocess.Turns([]string{"TestThreeNodes", "TestLimit", "TestAnyRequests"}, start)
	require.NoError(t, err)
	require.Equal(t, []string{"TestAnyRequests", "TestAnyRequests", "TestAnyRequests", "TestThreeNodes"}, turns)
}

// On a busy machine, the process replies in time with the schedules that it has run.
func TestLimit(t *testing.T) {
	p := processFor(t, "TestAnyRequests")
	a, err := p.Ask(order.Request{Seed: 1, Runs: 1 << 30, Limit: 50 * time.Millisecond})
	require.NoError(t, err)
	require.Nil(t, a.Failure)
	require.Positive(t, a.Runs)
}

// A schedule that does not fail at first is run again, and then shortened.
func TestFailsLater(t *testing.T) {
	always := processFor(t, "TestThreeRequests")
	found, err := always.Ask(order.Request{Seed: 1, Runs: 100})
	require.NoError(t, err)
	require.NotNil(t, found.Failure)
	later := processFor(t, "TestThreeAfterAll")
	short, err := later.Ask(order.Request{Seed: found.Seed, Steps: found.Steps, Shrink: shrinkBudget})
	require.NoError(t, err)
	require.NotNil(t, short.Failure)
	require.LessOrEqual(t, len(short.Steps), 8, "four requests")
	require.Equal(t, short.Repeated, short.Failed)
}

// TestHangsWithoutFirst is for the next test. Its second action hangs unless the first one was taken.
func TestHangsWithoutFirst(t *testing.T) {
	o := simtest.Options{Lab: "lab0-hangs", Nodes: 1}
	o.Explore = func(bool) (simtest.Options, func(*simtest.World, *explore.Scheduler)) {
		return o, func(w *simtest.World, s *explore.Scheduler) {
			var lock sync.Mutex
			lock.Lock()
			s.Offer(explore.Option{Name: "first", Do: func(string) { lock.Unlock() }})
			s.Offer(explore.Option{Name: "second", Do: func(string) {
				lock.Lock()
				w.Failf("AtMost", "the second action was taken")
			}})
			s.Play(w.Net())
		}
	}
	simtest.Run(t, o, func(*simtest.World) {})
}

// If a shorter schedule hangs, another process continues the search.
func TestHang(t *testing.T) {
	p := processFor(t, "TestHangsWithoutFirst")
	steps := []explore.Step{
		{Kind: explore.Act, Method: "first"},
		{Kind: explore.Act, Method: "second", At: time.Millisecond},
	}
	short, err := p.Ask(order.Request{Steps: steps, Shrink: 20_000})
	require.NoError(t, err)
	require.NotNil(t, short.Failure)
	require.Equal(t, "AtMost", short.Failure.Rule)
	require.Len(t, short.Steps, 2)
}

// TestPanicsOnce is for the next test. It panics only if its folder is empty.
func TestPanicsOnce(t *testing.T) {
	o := simtest.Options{Lab: "lab0-panics", Nodes: 1}
	o.Explore = func(bool) (simtest.Options, func(*simtest.World, *explore.Scheduler)) {
		return o, func(w *simtest.World, s *explore.Scheduler) {
			if os.Mkdir("panicked", 0o777) == nil {
				go panic("the folder is empty")
			}
			s.Play(w.Net())
		}
	}
	simtest.Run(t, o, func(*simtest.World) {})
}

func TestPanicWithoutRepetition(t *testing.T) {
	if testing.Short() && !labrpc.RaceEnabled {
		t.Skip("takes seconds; make test-all runs it")
	}
	p := processFor(t, "TestPanicsOnce")
	a, err := p.Ask(order.Request{Seed: 1, Runs: 3})
	require.NoError(t, err)
	require.Contains(t, a.Crash, "the folder is empty")
	f := &Finding{Lab: lab.Lab{Out: t.TempDir()}, Test: p.Test, Response: shorten(p, a)}
	require.NoError(t, f.complete(p))
	require.Contains(t, f.Message().Headline, "the folder is empty")
}

// The process that shortens a schedule ends before the search continues.
func TestProcessOfShorteningEnds(t *testing.T) {
	p := processFor(t, "TestThreeRequests")
	found, err := p.Ask(order.Request{Seed: 1, Runs: 100})
	require.NoError(t, err)
	s := &randomSearch{found: &failing{Response: found, test: p.Test}, start: func(string) *testprocess.Process { return p }}
	f, err := s.shorten(lab.Lab{Out: t.TempDir()})
	require.NoError(t, err)
	require.True(t, f.Repeats())
	_, err = p.Ask(order.Request{})
	require.ErrorContains(t, err, "stopped")
}

// Ctrl-C also ends the processes of the tests. This is no error.
func TestSearchIsInterrupted(t *testing.T) {
	s := &randomSearch{plan: Plan{Limit: time.Minute}, tests: []string{"TestA0A", "TestB0B"}}
	s.start = func(test string) *testprocess.Process {
		return &testprocess.Process{Test: test, Binary: filepath.Join(t.TempDir(), "none")}
	}
	require.Error(t, s.find(t.Context()))
	s.states = nil
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	require.NoError(t, s.find(ctx))
	require.Nil(t, s.found)
}
