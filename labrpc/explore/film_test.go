package explore_test

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	"distlabs/labrpc/explore"
)

// A film has a step for each message that arrives, although the schedule delivers none, and for a message that a node
// sends by itself. These steps repeat the run.
func TestFilmHasEveryMessage(t *testing.T) {
	play := func(steps []explore.Step) (*explore.Film, []explore.Step) {
		s := explore.New(&explore.Script{Steps: steps, Settle: 50 * time.Millisecond}, 1)
		s.Watch, s.Bound, s.Film = true, 10*time.Millisecond, new(explore.Film)
		synctest.Test(t, func(t *testing.T) {
			net := labrpc.New(labrpc.Config{Nodes: []string{"a", "b"}, Scheduler: s, Settle: synctest.Wait})
			defer net.Cleanup()
			counter := new(Counter)
			s.States = func() [][]explore.State {
				return [][]explore.State{{}, {{Key: "calls", Value: fmt.Sprint(counter.calls)}}}
			}
			s.Offer(explore.Option{Name: "crash", Node: 1, Do: func(string) { net.Crash(1) }})
			net.Start(1, func(env *labrpc.Env) { env.Serve(counter) })
			ends := net.Ends(0)
			go func() {
				time.Sleep(30 * time.Millisecond)
				ends[1].Call("Counter.Add", new(Nothing), new(Nothing))
			}()
			s.Play(net)
		})
		return s.Film, s.Steps()
	}
	film, steps := play(nil)
	var kinds []string
	for _, s := range steps {
		kinds = append(kinds, fmt.Sprintf("%s %d-%d %v", s.Kind, s.From, s.To, s.At.Round(time.Millisecond)))
	}
	require.Equal(t, []string{"wait 0-0 30ms", "deliver 0-1 40ms", "deliver 1-0 40ms", "wait -1--1 49ms"}, kinds)
	require.Len(t, film.Moments, 5)
	require.Equal(t, []explore.State{{Key: "calls", Value: "0"}}, film.Moments[0].States[1])
	require.Equal(t, []explore.State{{Key: "calls", Value: "1"}}, film.Moments[2].States[1])
	require.Empty(t, film.Moments[3].States, "nothing has changed")
	offers := make(map[string][2]int)
	for _, o := range film.Choices {
		offers[fmt.Sprintf("%s %s %v", o.Step.Kind, o.Step.Method, o.Step.Reply)] = [2]int{o.First, o.Last}
	}
	want := map[string][2]int{
		"act crash false":           {0, 4},
		"deliver Counter.Add false": {1, 1},
		"deliver Counter.Add true":  {2, 2},
	}
	require.Equal(t, want, offers)

	_, again := play(steps[:3])
	require.Equal(t, steps[:3], again[:3])
}
