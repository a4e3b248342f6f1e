package simtest

import (
	"fmt"
	"hash/fnv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/trace"
)

// twoKinds returns the events of 60 random schedules in which node 0 sends node 1 eight requests of each of two kinds.
func twoKinds(t *testing.T, lab string, bound time.Duration) (runs [][]trace.Event) {
	x := projectTest(t, func(w *World, s *explore.Scheduler) {
		w.Start(1, func(env *labrpc.Env) { env.Serve(new(sink)) })
		w.Start(0, func(env *labrpc.Env) {
			go func() {
				for i := 0; i < 8 && env.Sleep(time.Millisecond); i++ {
					callSink(env, 1, "Ping")
					callSink(env, 1, "News")
				}
			}()
		})
		s.Bound, s.Once, s.Longest = bound, true, 5*time.Second
		s.Play(w.Net())
		w.Sleep(time.Second)
	})
	x.result.Lab = lab
	for seed := range uint64(60) {
		r, _ := x.run(seed, explore.New(x.explorable().Random(seed), seed))
		require.Nil(t, r.verdict.failure)
		runs = append(runs, r.log.Trace().Events)
	}
	return runs
}

// overtaken counts the runs in which five News arrive before any Ping.
func overtaken(runs [][]trace.Event) (count int) {
	for _, events := range runs {
		news := 0
		for i := 0; i < len(events) && !events[i].Arrives("sink.Ping"); i++ {
			if events[i].Arrives("sink.News") {
				news++
			}
		}
		if news >= 5 {
			count++
		}
	}
	return count
}

func TestProjectHoldsBackOneMethod(t *testing.T) {
	require.GreaterOrEqual(t, overtaken(twoKinds(t, "", 0)), 4)
}

func TestNothingIsHeldBeyondBound(t *testing.T) {
	const bound = 50 * time.Millisecond
	runs := twoKinds(t, "", bound)
	require.GreaterOrEqual(t, overtaken(runs), 4)
	for _, events := range runs {
		arrived := 0
		for _, e := range events {
			if e.Kind == trace.Deliver {
				arrived++
				require.LessOrEqual(t, e.At-events[e.Cause-1].At, bound)
			}
		}
		require.Equal(t, 32, arrived, "requests and replies")
	}
}

// Scores depend on a lab's random schedules, so a change to the search must leave them alone.
func TestLabKeepsItsSchedules(t *testing.T) {
	runs := twoKinds(t, "lab6-added", 0)
	require.Zero(t, overtaken(runs))
	hash := fnv.New32()
	for _, events := range runs {
		for _, e := range events {
			fmt.Fprintln(hash, e.At, e.Kind, e.Call)
		}
	}
	require.Equal(t, uint32(0xa29a5893), hash.Sum32())
}
