package simtest

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
)

// A slowService needs some time to stop.
type slowService struct{ stop func() }

func (s *slowService) Kill() { s.stop() }

func (s *slowService) Ping(*int, *int) {}

func TestCallsHaveALimit(t *testing.T) {
	for _, tc := range []struct {
		name, rule string
		call       func(w *World, wait func())
	}{
		{"a method", result.VirtualBudget, func(w *World, wait func()) {
			defer w.Limit(Call{Method: "State"})()
			wait()
		}},
		{"a constructor after a restart", result.VirtualBudget, func(w *World, wait func()) {
			construct := func() {}
			w.Start(0, func(*labrpc.Env) { construct() })
			w.Net().Crash(0)
			construct = wait
			w.Net().Restart(0)
		}},
		{"Kill", "Stops", func(w *World, wait func()) {
			service := &slowService{stop: wait}
			w.Start(0, func(env *labrpc.Env) { env.Serve(service) })
			w.KillService("Stops", 0, service)
		}},
	} {
		failureAfter := func(d time.Duration) *result.Failure {
			body := func(w *World) {
				tc.call(w, func() { time.Sleep(d) })
				w.Sleep(2 * CallLimit)
			}
			r, ended := newProcess(order.Order{}).newTest(t, Options{Nodes: 1}, body).run(1, nil)
			require.True(t, ended, tc.name)
			return r.verdict.failure
		}
		require.Nil(t, failureAfter(CallLimit-time.Second), tc.name)
		f := failureAfter(CallLimit + time.Millisecond)
		require.NotNil(t, f, tc.name)
		require.Equal(t, tc.rule, f.Rule, tc.name)
		require.Equal(t, []int{0}, f.Nodes, tc.name)
	}
}
