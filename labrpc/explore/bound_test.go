package explore_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	"distlabs/labrpc/explore"
)

// A Counter counts its calls.
type Counter struct{ calls int }

type Nothing struct{}

func (c *Counter) Add(args, reply *Nothing) { c.calls++ }

// With a bound, a message arrives in time even if the schedule loses or ignores it.
func TestBound(t *testing.T) {
	const bound = 10 * time.Millisecond
	lose := explore.Step{Kind: explore.Drop, From: 0, To: 1, Method: "Counter.Add"}
	twice := lose
	twice.Kind = explore.Duplicate
	for name, tc := range map[string]struct {
		steps []explore.Step
		took  time.Duration
		calls int
	}{
		"ignored": {nil, bound, 1},
		"lost":    {[]explore.Step{lose}, 0, 1},
		"twice":   {[]explore.Step{twice}, 0, 1},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := explore.New(&explore.Script{Steps: tc.steps, Settle: time.Second}, 1)
				s.Bound, s.Once = bound, true
				net := labrpc.New(labrpc.Config{Nodes: []string{"a", "b"}, Scheduler: s, Settle: synctest.Wait})
				defer net.Cleanup()
				counter := new(Counter)
				net.Start(1, func(env *labrpc.Env) { env.Serve(counter) })
				began, took := time.Now(), time.Duration(0)
				go func() {
					if net.Ends(0)[1].Call("Counter.Add", new(Nothing), new(Nothing)) {
						took = time.Since(began)
					}
				}()
				s.Play(net)
				require.InDelta(t, tc.took, took, float64(time.Microsecond))
				require.Equal(t, tc.calls, counter.calls)
			})
		})
	}
}

// With Least, a request and its reply take at least this time, even if the schedule delivers them as soon as possible.
func TestLeast(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const least = 10 * time.Millisecond
		deliver := explore.Step{Kind: explore.Deliver, At: explore.Soon, From: 0, To: 1, Method: "Counter.Add"}
		reply := explore.Step{
			Kind:   explore.Deliver,
			At:     explore.Soon,
			From:   1,
			To:     0,
			Method: "Counter.Add",
			Reply:  true,
		}
		s := explore.New(&explore.Script{Steps: []explore.Step{deliver, reply}, Settle: time.Second}, 1)
		s.Least = least
		net := labrpc.New(labrpc.Config{Nodes: []string{"a", "b"}, Scheduler: s, Settle: synctest.Wait})
		defer net.Cleanup()
		net.Start(1, func(env *labrpc.Env) { env.Serve(new(Counter)) })
		began, took := time.Now(), time.Duration(0)
		go func() {
			if net.Ends(0)[1].Call("Counter.Add", new(Nothing), new(Nothing)) {
				took = time.Since(began)
			}
		}()
		s.Play(net)
		require.InDelta(t, 2*least, took, float64(time.Millisecond))
	})
}

// Messages between some nodes can arrive by themselves. Before the schedule begins, all do.
func TestAside(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := explore.New(&explore.Script{Settle: 100 * time.Millisecond}, 1)
		s.Aside = func(from, to labrpc.NodeID) bool { return from < 2 && to < 2 }
		net := labrpc.New(labrpc.Config{Nodes: []string{"a", "b", "c"}, Scheduler: s, Settle: synctest.Wait})
		defer net.Cleanup()
		counters := make([]Counter, 3)
		for id := range labrpc.NodeID(3) {
			net.Start(id, func(env *labrpc.Env) { env.Serve(&counters[id]) })
		}
		ends := net.Ends(0)
		began := time.Now()
		for _, end := range ends[1:] {
			require.True(t, end.Call("Counter.Add", new(Nothing), new(Nothing)))
		}
		require.Equal(t, 800*time.Microsecond, time.Since(began))
		for to := range labrpc.NodeID(3) {
			go ends[to].Call("Counter.Add", new(Nothing), new(Nothing))
		}
		s.Play(net)
		require.Equal(t, []Counter{{1}, {2}, {1}}, counters)
		require.Empty(t, s.Steps())
		require.Len(t, s.Choices(), 1)
	})
}
