package pitfalls_test

import (
	"testing"
	"time"

	"distlabs/labrpc/simtest"
	causes "distlabs/labrpc/simtest/testdata/pitfalls/lab0-hidden-causes"
)

// callThenFail calls some methods of node 1. After a pause it fails with a text, unless the text is empty.
func callThenFail(t *testing.T, pause time.Duration, text string, methods ...string) {
	world(t, func(w *simtest.World) {
		w.Net().Start(1, causes.Serve)
		for _, method := range methods {
			w.Net().Ends(0)[1].Call("Node."+method, new(int), new(int))
		}
		w.Sleep(pause)
		if text != "" {
			w.Failf("Works", "%s", text)
		}
	})
}

func TestIgnoredErrorAlone(t *testing.T) { callThenFail(t, 0, "", "Restore") }

func TestIgnoredErrorBeforeFailure(t *testing.T) {
	callThenFail(t, 0, "a vote was lost", "Restore", "Restore")
}

func TestIgnoredErrorBeforePanic(t *testing.T) { callThenFail(t, time.Second, "", "Restore", "Vote") }

func TestNoReply(t *testing.T) { callThenFail(t, 0, "there was no reply", "Post", "Post") }

func TestNoReplyEarlier(t *testing.T) { callThenFail(t, time.Second, "node 1 has no event", "Post") }

func TestNoReplyElsewhere(t *testing.T) { callThenFail(t, time.Second, "node 0 is wrong", "Post") }
