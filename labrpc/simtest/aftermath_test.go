package simtest

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/order"
	"distlabs/labrpc/trace"
)

// pingThenTell pings node 1 many times in half a second, and then tells it the news.
func pingThenTell(env *labrpc.Env) {
	go func() {
		for i := 0; i < 50 && env.Sleep(10*time.Millisecond); i++ {
			callSink(env, 1, "Ping")
		}
		callSink(env, 1, "News")
	}()
}

// If a safety rule breaks after Play, the short run leaves out the pings.
func TestShortRunAfterPlay(t *testing.T) {
	const news = "node 0 → node 1: News"
	secrecy := trace.CheckerFunc(func(e *trace.Event) *trace.RuleError {
		if e.Arrives("sink.News") {
			return &trace.RuleError{Rule: "Secrecy", Text: "node 1 got the news"}
		}
		return nil
	})
	wait := []explore.Step{{Kind: explore.Wait, At: 600 * time.Millisecond}}

	t.Run("after a restart that isn't offered", func(t *testing.T) {
		x := projectTest(t, func(w *World, s *explore.Scheduler) {
			w.Check(secrecy)
			w.Start(1, func(env *labrpc.Env) { env.Serve(new(sink)) })
			w.Start(0, func(env *labrpc.Env) {
				if env.Life() > 1 {
					pingThenTell(env)
				}
			})
			s.Offer(crashOption(w, 0))
			if s.Play(w.Net()); !w.Net().Up(0) {
				w.Net().Restart(0)
			}
			w.Sleep(time.Second)
		})
		require.Equal(t, []string{"node 0: crash", "node 0: restart", news}, shortRun(t, x, order.Request{Runs: 50}))
	})

	t.Run("after an action", func(t *testing.T) {
		x := projectTest(t, func(w *World, s *explore.Scheduler) {
			w.Check(secrecy)
			w.Start(1, func(env *labrpc.Env) { env.Serve(new(sink)) })
			begin := func(string) {
				w.Acted("begin", 0, "")
				w.Start(0, pingThenTell)
			}
			s.Offer(explore.Option{Name: "begin", Do: begin})
			if s.Play(w.Net()); !w.Net().Up(0) {
				begin("")
			}
			w.Sleep(time.Second)
		})
		require.Equal(t, []string{"node 0: begin", news}, shortRun(t, x, order.Request{Steps: wait}))
	})

	t.Run("found by the test itself", func(t *testing.T) {
		x := projectTest(t, func(w *World, s *explore.Scheduler) {
			var receiver sink
			w.Start(1, func(env *labrpc.Env) { env.Serve(&receiver) })
			w.Start(0, pingThenTell)
			s.Play(w.Net())
			if w.Sleep(time.Microsecond); receiver.got.Load() {
				w.Failf("Secrecy", "node 1 got the news")
			}
		})
		story := shortRun(t, x, order.Request{Steps: wait})
		require.Len(t, story, 2)
		require.Equal(t, news, story[1])
	})
}
