package simtest_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
)

type echo struct{ env *labrpc.Env }

type text struct{ S string }

func (e *echo) Say(args *text, reply *text) { reply.S = args.S + "!" }

func TestVirtualTimePasses(t *testing.T) {
	began := time.Now()
	link := labrpc.Link{Delay: labrpc.Uniform(time.Millisecond, 9*time.Millisecond)}
	simtest.Run(t, simtest.Options{Nodes: 2, Link: link}, func(w *simtest.World) {
		for id := range labrpc.NodeID(2) {
			w.Net().Start(id, func(env *labrpc.Env) { env.Serve(&echo{env}) })
		}
		end := w.Net().Ends(0)[1]
		for range 700 {
			var reply text
			require.True(w, end.Call("echo.Say", &text{"hi"}, &reply))
			require.Equal(w, "hi!", reply.S)
			w.Sleep(100 * time.Millisecond)
		}
		require.Greater(w, w.Now(), 70*time.Second)
	})
	t.Logf("real time: %v", time.Since(began))
}

// A request is in flight when the test ends, so it has no reply. This is no violation.
func TestRequestUnderWayAtTheEnd(t *testing.T) {
	for name, fail := range map[string]func(w *simtest.World){
		"violation": func(w *simtest.World) { w.Failf("Answered", "the request has no reply") },
		"assertion": func(w *simtest.World) { require.Fail(w, "the request has no reply") },
	} {
		t.Run(name, func(t *testing.T) {
			returned := false
			link := labrpc.Link{Delay: labrpc.Fixed(time.Second)}
			simtest.Run(t, simtest.Options{Nodes: 2, Link: link}, func(w *simtest.World) {
				go func() {
					if returned = true; !w.Net().Ends(0)[1].Call("echo.Say", &text{"hi"}, new(text)) {
						fail(w)
					}
				}()
				w.Sleep(time.Millisecond)
			})
			require.True(t, returned)
		})
	}
}
