package pitfalls_test

import (
	"testing"
	"time"

	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
	flood "distlabs/labrpc/simtest/testdata/pitfalls/lab0-flood"
)

func flooding(env *labrpc.Env) { go flood.Lead(env, 50) }

func TestFlood(t *testing.T) { started(t, flooding) }

func TestFloodAfterCrash(t *testing.T) {
	world(t, func(w *simtest.World) {
		w.Net().Start(1, flooding)
		w.Net().Crash(1)
		w.Sleep(time.Minute)
	})
}

func TestFloodAtEnd(t *testing.T) {
	world(t, func(w *simtest.World) { w.Net().Start(1, flooding) })
}
