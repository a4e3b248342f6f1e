package blackbox_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	"distlabs/labrpc/blackbox"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/trace"
)

// A call that returns after its node has crashed must not count, or a test would expect a write that was never saved.
func TestRecordsEndAtACrash(t *testing.T) {
	simtest.Run(t, simtest.Options{Nodes: 1}, func(base *simtest.World) {
		w := blackbox.New(base)
		var env *labrpc.Env
		w.Start(0, func(e *labrpc.Env) { env = e })
		checked := make(chan string, 3)
		record := func(value string) {
			w.Record(env, "call", value, func(e *trace.Event) *trace.RuleError {
				checked <- e.Value
				return nil
			})
		}

		w.Net().CrashAt(0, labrpc.AfterSave(1))
		record("begins")
		env.State("call", "a student's own state")
		env.Persister().Save([]byte("four"), nil)
		record("returns")
		w.Sleep(time.Second)
		w.Revive(0)
		record("after the restart")
		w.Sleep(time.Second)

		require.Len(w, checked, 2)
		require.Equal(w, []string{"begins", "after the restart"}, []string{<-checked, <-checked})
		require.Equal(w, 4, w.SavedBytes())
	})
}

func TestIdleWorkIsLeftOut(t *testing.T) {
	idle := blackbox.Work{Duration: 10 * time.Second, Requests: 100, Bytes: 1000, Saves: 50}
	busy := blackbox.Work{Duration: 2 * time.Second, Requests: 25, Bytes: 700, Saves: 3}
	require.Equal(t, blackbox.Work{Duration: 2 * time.Second, Requests: 5, Bytes: 500}, busy.Beyond(idle))
}

// A stuck call returns when its node is stopped. The diagram would then show a result just above "did not return".
func TestRecordsEndWithTheTest(t *testing.T) {
	hasReturned, isRecorded := false, false
	simtest.Run(t, simtest.Options{Nodes: 1}, func(base *simtest.World) {
		w := blackbox.New(base)
		w.Start(0, func(env *labrpc.Env) {
			go func() {
				env.Sleep(time.Hour)
				hasReturned = true
				w.Record(env, "call", "returns", func(*trace.Event) *trace.RuleError {
					isRecorded = true
					return nil
				})
			}()
		})
		w.Sleep(time.Second)
	})
	require.True(t, hasReturned)
	require.False(t, isRecorded)
}
