package explore_test

import (
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	"distlabs/labrpc/explore"
)

// Of twenty nodes, two exchange messages. A schedule that opens one pair at a time must not
// wait for the others.
func TestPairsHaveMessages(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var calls sync.WaitGroup
		defer calls.Wait()
		s := explore.New(&explore.Walk{Steps: 100, Pairs: true, Nodes: 20, Pause: time.Second}, 1)
		net := labrpc.New(labrpc.Config{Nodes: make([]string, 20), Scheduler: s, Settle: synctest.Wait})
		defer net.Cleanup()
		net.Start(1, func(env *labrpc.Env) { env.Serve(new(Counter)) })
		calls.Go(func() {
			for range 200 {
				net.Ends(0)[1].Call("Counter.Add", new(Nothing), new(Nothing))
			}
		})
		s.Play(net)
		require.Len(t, s.Steps(), 100)
		require.Less(t, s.Now(), 20*time.Second, "only lost messages take time")
	})
}

// If the rates of the possible actions add up to a thousand or more, every action is still taken, and messages arrive.
func TestLargeRates(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := explore.New(&explore.Walk{Steps: 200, Nodes: 2, Pause: time.Second}, 1)
		net := labrpc.New(labrpc.Config{Nodes: make([]string, 2), Scheduler: s, Settle: synctest.Wait})
		defer net.Cleanup()
		net.Start(1, func(env *labrpc.Env) { env.Serve(new(Counter)) })
		end := net.Ends(0)[1]
		call := func(string) { go end.Call("Counter.Add", new(Nothing), new(Nothing)) }
		for _, name := range []string{"a", "b", "c"} {
			s.Offer(explore.Option{Name: name, Rate: 500, Do: call})
		}
		s.Play(net)
		methods := make(map[string]bool)
		for _, step := range s.Steps() {
			methods[step.Method] = true
		}
		require.Equal(t, map[string]bool{"a": true, "b": true, "c": true, "Counter.Add": true}, methods)
	})
}
