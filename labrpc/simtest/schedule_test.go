package simtest

import (
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/order"
	"distlabs/labrpc/trace"
)

// An inbox is a program that must receive "first" before "second". Only a random schedule changes their order.
type inbox struct {
	w      *World
	second atomic.Bool
	fails  func() bool // whether the wrong order is a violation
}

type note struct{ Text string }

func (b *inbox) Take(n *note, _ *struct{}) {
	if n.Text == "second" {
		b.second.Store(true)
	} else if b.second.Load() && b.fails() {
		b.w.Failf("InOrder", "the second note arrived before the first one")
	}
}

// searched explores random schedules of an inbox. It returns the run that decides the result, and the number of runs.
func searched(t *testing.T, events int, fails func() bool) (decides *run, runs int) {
	x := bareTest(t)
	x.opt = Options{Nodes: 2, Explore: func(bool) (Options, func(*World, *explore.Scheduler)) {
		return Options{Nodes: 2}, func(w *World, s *explore.Scheduler) {
			runs++
			w.Net().Start(1, func(env *labrpc.Env) { env.Serve(&inbox{w: w, fails: fails}) })
			w.Net().Start(0, func(env *labrpc.Env) {
				for _, text := range []string{"first", "second"} {
					go env.Peer(1).Call("inbox.Take", &note{text}, new(struct{}))
				}
			})
			s.Play(w.Net())
		}
	}}
	passed := x.begin(1, nil)
	passed.newLog(trace.Options{})
	decides, ended := x.explore(passed, events)
	require.True(t, ended)
	if !decides.verdict.failed() {
		require.Same(t, passed, decides)
	}
	return decides, runs
}

func TestExplore(t *testing.T) {
	wrong, found := searched(t, 5000, func() bool { return true })
	require.True(t, wrong.verdict.failed())
	require.Equal(t, "InOrder", wrong.verdict.failure.Rule)

	// A failure that does not repeat does not count.
	var times atomic.Int64
	once, runs := searched(t, 5000, func() bool { return times.Add(1) == 1 })
	require.False(t, once.verdict.failed())
	require.Greater(t, runs, found, "the search continues")

	// Each run costs at least a hundred events.
	_, runs = searched(t, 1000, func() bool { return false })
	require.Positive(t, runs)
	require.LessOrEqual(t, runs, 10)
}

func TestAPlanAppliesOnlyToItsTestAndSubtests(t *testing.T) {
	p := newProcess(order.Order{})
	t.Run("explored", func(t *testing.T) {
		p.runWith(t, func(inner *testing.T) {
			inner.Run("a/b", func(t *testing.T) { require.Equal(t, 500, p.planFor(t).events) })
		}, func(p *plan) { p.events = 500 })
		require.Zero(t, p.planFor(t))
	})
}
