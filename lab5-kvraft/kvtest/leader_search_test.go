package kvtest

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/lab5-kvraft/kvapi"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

func TestOnlyUnluckyClerksGetMoreTime(t *testing.T) {
	const leader, follower = 0, 1
	request := func(to labrpc.NodeID, second int) *exchange {
		sent := &trace.Event{At: time.Duration(second) * time.Second}
		return &exchange{Call: &trace.Call{Event: sent, Arrived: sent}, to: to}
	}
	lost := func(second int) *exchange {
		x := request(leader, second)
		x.Lost = x.Event
		return x
	}
	rejectedAfter := func(wait time.Duration) *exchange {
		x := request(leader, 1)
		x.status = kvapi.NotLeader
		x.Replied = &trace.Event{At: x.At + wait}
		x.Returned = x.Replied
		return x
	}
	retry := request(follower, 11)
	astray := slices.Repeat([]*exchange{retry}, manyMisses)
	idle, busy := executedBy{leader: 7}, executedBy{leader: 3}

	for _, tc := range []struct {
		name     string
		before   executedBy
		requests []*exchange
		want     bool
	}{
		{"never tried the leader", idle, []*exchange{retry}, true},
		{"always avoids the leader", idle, astray, false},
		{"has not yet missed it often", idle, astray[1:], true},
		{"the leader is new", executedBy{2: 7}, astray, true},
		{"missed it often after a lost attempt", idle, append([]*exchange{lost(1)}, astray...), true},
		{"gave up", nil, []*exchange{request(follower, 1)}, false},
		{"the leader never replied", nil, []*exchange{request(leader, 1), retry}, false},
		{"only just found the leader", nil, []*exchange{lost(1), request(leader, 11)}, true},
		{"its only attempt was lost", nil, []*exchange{lost(1), retry}, true},
		{"its last attempt was lost", nil, []*exchange{request(leader, 1), lost(2), retry}, true},
		{"an earlier attempt was lost", nil, []*exchange{lost(1), request(leader, 2), retry}, false},
		{"asked before the election", idle, []*exchange{rejectedAfter(0), retry}, true},
		{"a handler timed out in the first period", nil, []*exchange{rejectedAfter(100 * ms), retry}, true},
		{"a busy leader's handler timed out", busy, []*exchange{rejectedAfter(100 * ms), retry}, true},
		{"a stuck leader's handler timed out", idle, []*exchange{rejectedAfter(100 * ms), retry}, false},
	} {
		t.Run(tc.name, func(t *testing.T) {
			s := search{recent: 6 * time.Second, before: tc.before, leaders: idle}
			require.Equal(t, tc.want, s.continues(tc.requests))
		})
	}
}

// Every request is lost, so the clerk has no hints, and it sends just enough requests to reach the cutoff.
func TestRandomClerkIsNeverCutOff(t *testing.T) {
	const servers = 10 // more than any test has
	random := rand.New(rand.NewPCG(1, 2))
	sent := &trace.Event{At: time.Second}
	s := search{before: executedBy{0: 7}, leaders: executedBy{0: 7}}
	requests := make([]*exchange, manyMisses)
	for i := range requests {
		requests[i] = &exchange{Call: &trace.Call{Event: sent, Lost: sent}}
	}
	for range 10_000 {
		for _, x := range requests {
			x.to = labrpc.NodeID(random.IntN(servers))
		}
		require.True(t, s.continues(requests))
	}
}
