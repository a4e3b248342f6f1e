package simtest

import (
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/order"
	"distlabs/labrpc/trace"
)

// A listener is node 1 of a gossip test. Node 0 tells it the news ten times a second.
type listener struct {
	env   *labrpc.Env
	heard atomic.Int64
}

func (l *listener) Tell(news *int64, _ *struct{}) {
	if *news > l.heard.Load() {
		l.heard.Store(*news)
		l.env.State("heard", "yes")
	}
}

// gossip describes a test whose schedules publish news, crash and restart node 1, and then wait until it has the news.
type gossip struct {
	givesUp   bool              // node 0 stops repeating the news once node 1 has acknowledged them
	isWrong   bool              // hearing the news violates a safety rule
	afterPlay func(l *listener) // may be nil
}

func (g gossip) test(t *testing.T) *test {
	nodes := func(w *World, s *explore.Scheduler) {
		var news atomic.Int64
		var l *listener
		w.Check(trace.CheckerFunc(func(e *trace.Event) *trace.RuleError {
			if g.isWrong && e.Kind == trace.State {
				return &trace.RuleError{Rule: "Secrecy", Text: "node 1 heard the news"}
			}
			return nil
		}))
		w.Start(1, func(env *labrpc.Env) { l = &listener{env: env}; env.Serve(l) })
		w.Start(0, func(env *labrpc.Env) {
			go func() {
				for told := int64(0); env.Sleep(100 * time.Millisecond); {
					if n := news.Load(); n > told && env.Peer(1).Call("listener.Tell", &n, new(struct{})) && g.givesUp {
						told = n
					}
				}
			}()
		})
		s.Offer(explore.Option{
			Name: "publish", Rate: 200,
			If: func() bool { return news.Load() == 0 },
			Do: func(string) { news.Add(1) },
		})
		s.Offer(explore.Option{Name: "crash", Node: 1, Rate: 30, Do: func(string) { w.Net().Crash(1) }})
		s.Offer(explore.Option{Name: "restart", Node: 1, Down: true, Rate: 30, Do: func(string) { w.Net().Restart(1) }})
		s.Play(w.Net())
		w.Net().Heal()
		if !w.Net().Up(1) {
			w.Net().Restart(1)
		}
		if g.afterPlay != nil {
			g.afterPlay(l)
		}
		w.WaitFor("Convergence", "agreement", 3*time.Second, func() bool { return l.heard.Load() == news.Load() })
	}
	o := Options{Names: []string{"speaker", "listener"}}
	x := bareTest(t)
	x.opt = o
	x.opt.Explore = func(bool) (Options, func(*World, *explore.Scheduler)) { return o, nodes }
	return x
}

var (
	publish = explore.Step{Kind: explore.Act, Method: "publish"}
	tell    = explore.Step{Kind: explore.Deliver, At: 150 * time.Millisecond, To: 1, Method: "listener.Tell"}
	pass    = explore.Step{Kind: explore.Wait, At: 150 * time.Millisecond}
)

func TestCorrectProtocolConvergesAfterPlay(t *testing.T) {
	a, _ := gossip{}.test(t).answer(order.Request{Seed: 1, Runs: 8}, nil)
	require.Nil(t, a.Failure)
	require.Equal(t, 8, a.Runs)
}

// A test that doesn't let time pass sees the nodes as the schedule left them, even if it calls the network.
func TestNothingArrivesAtTheEnd(t *testing.T) {
	heard := int64(-1)
	g := gossip{afterPlay: func(l *listener) { heard = l.heard.Load() }}
	a, _ := g.test(t).answer(order.Request{Seed: 1, Steps: []explore.Step{publish, pass}}, nil)
	require.Nil(t, a.Failure)
	require.Zero(t, heard)
	require.Equal(t, 151*time.Millisecond, a.Now)
}

// The short run of a liveness failure leaves out the wait, and fails at the same time when it is repeated.
func TestLivenessFailureHasShortRun(t *testing.T) {
	x := gossip{givesUp: true}.test(t)
	a, _ := x.answer(order.Request{Seed: 1, Runs: 50, Shrink: 30_000}, nil)
	require.NotNil(t, a.Failure)
	require.Equal(t, "Convergence", a.Failure.Rule)
	require.True(t, a.IsShort())
	require.Equal(t, a.Repeated, a.Failed)
	require.LessOrEqual(t, len(a.Steps), 5, a.Story)
	require.True(t, a.Nodes[1].Down, "the nodes are described as the schedule left them")

	again, _ := x.answer(order.Request{Seed: a.Seed, Steps: a.Steps}, nil)
	require.Equal(t, a.Failure.At, again.Failure.At)
	require.Equal(t, a.Story, again.Story)
}

// A message that violates a safety rule is shown even if it arrives after the schedule. But if it was a step, it stays
// one.
func TestSafetyFailureAfterPlay(t *testing.T) {
	x := gossip{isWrong: true}.test(t)
	a, _ := x.answer(order.Request{Seed: 1, Steps: []explore.Step{publish}}, nil)
	require.Equal(t, "Secrecy", a.Failure.Rule)
	require.Contains(t, strings.Join(a.Story, "\n"), "speaker → listener")

	a, _ = x.answer(order.Request{Seed: 1, Steps: []explore.Step{publish, tell}, Shrink: 5000}, nil)
	require.Len(t, a.Steps, 2)
	require.Equal(t, tell.Method, a.Steps[1].Method)
}

// Without Scheduler.States, goals and the debugger use the values of Env.State. A restart clears them.
func TestReportedStates(t *testing.T) {
	x := gossip{}.test(t)
	goal := &explore.Goal{Until: map[int]string{1: "heard yes"}, Senders: []int{0}, Receivers: []int{1}}
	steps := []explore.Step{publish, {Kind: explore.Wait, At: explore.Soon, Goal: goal}}
	heard := []explore.State{{Key: "heard", Value: "yes", Known: true}}
	a, _ := x.answer(order.Request{Seed: 1, Steps: steps, Film: true}, nil)
	require.Empty(t, a.Misfit)
	require.Equal(t, heard, a.Nodes[1].States)
	showsHeard := func(m explore.Moment) bool { return slices.Equal(heard, m.States[1]) }
	require.True(t, slices.ContainsFunc(a.Film.Moments, showsHeard))

	for _, action := range []string{"crash", "restart"} {
		steps = append(steps, explore.Step{Kind: explore.Act, At: explore.Soon, From: 1, To: 1, Method: action})
	}
	a, _ = x.answer(order.Request{Seed: 1, Steps: steps}, nil)
	require.Empty(t, a.Misfit)
	require.Empty(t, a.Nodes[1].States)
}
