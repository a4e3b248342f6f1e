package simtest_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/trace"
)

type Awaited struct{}

func (*Awaited) Echo(args, reply *int) { *reply = *args }

func TestAwaitReturnsWhileTheMessageIsOnItsWay(t *testing.T) {
	const sentAt, delay = 333_333 * time.Microsecond, 50 * time.Microsecond
	o := simtest.Options{Nodes: 2, Link: labrpc.Link{Delay: labrpc.Fixed(delay)}}
	simtest.Run(t, o, func(w *simtest.World) {
		var record trace.Record
		w.Check(&record)
		w.Start(1, func(env *labrpc.Env) { env.Serve(new(Awaited)) })
		w.Start(0, func(env *labrpc.Env) {
			go func() {
				env.Sleep(sentAt)
				env.Peer(1).Call("Awaited.Echo", new(1), new(int))
			}()
		})
		require.True(w, w.Await(time.Second, func() bool { return len(record.Calls(0)) > 0 }))
		require.InDelta(w, sentAt, w.Now(), float64(time.Microsecond))
		require.Nil(w, record.Calls(0).First().Arrived)

		require.True(w, w.Await(time.Second, func() bool { return record.Calls(0).First().Arrived != nil }))
		require.Nil(w, record.Calls(0).First().Returned)

		began := w.Now()
		require.False(w, w.Await(time.Second, func() bool { return false }))
		require.InDelta(w, time.Second, w.Now()-began, float64(time.Microsecond))
	})
}
