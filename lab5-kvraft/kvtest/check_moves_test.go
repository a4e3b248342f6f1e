package kvtest

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/lab5-kvraft/kvapi"
	"distlabs/labgob/wire"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
	"distlabs/labrpc/trace/tracetest"
)

func TestServersOfGroupsHaveNames(t *testing.T) {
	require.Equal(t, []string{"server 0", "server 1"}, Options{Servers: 1, More: 1}.names())
	want := []string{"placement, server 0", "placement, server 1", "group 1, server 0", "group 1, server 1"}
	require.Equal(t, want, Options{Servers: 2, Groups: 1}.names())
}

// Node 0 is the placement service, and nodes 1 and 2 are groups.
func TestMoversKeepTheOrder(t *testing.T) {
	place, swap := Put(kvapi.PlaceKey(3), "1>2"), Swap(kvapi.PlaceKey(3), 2, "1>2")
	step := func(op kvapi.Op, move kvapi.Version) kvapi.Command { return Step(op, 3, move, "") }
	type message struct {
		to      int
		command kvapi.Command
		reply   kvapi.Status // "" if there is none
	}
	for _, tc := range []struct {
		name   string
		sent   []message
		breaks string
	}{
		{
			name: "a whole move",
			sent: []message{
				{0, swap, kvapi.Done},
				{1, step(kvapi.Freeze, 3), kvapi.Done},
				{2, step(kvapi.Take, 3), kvapi.Done},
				{1, step(kvapi.Forget, 3), ""},
			},
		},
		{
			name: "Take of another client",
			sent: []message{
				{2, step(kvapi.Take, 3), kvapi.Done},
				{2, step(kvapi.Take, 3), ""},
				{1, step(kvapi.Forget, 3), ""},
			},
		},
		{
			name:   "Forget without Take",
			sent:   []message{{1, step(kvapi.Freeze, 3), kvapi.Done}, {1, step(kvapi.Forget, 3), ""}},
			breaks: ForgetComesLast,
		},
		{
			name:   "Take has no reply",
			sent:   []message{{2, step(kvapi.Take, 3), ""}, {1, step(kvapi.Forget, 3), ""}},
			breaks: ForgetComesLast,
		},
		{
			name:   "a server is not the leader",
			sent:   []message{{2, step(kvapi.Take, 3), kvapi.NotLeader}, {1, step(kvapi.Forget, 3), ""}},
			breaks: ForgetComesLast,
		},
		{
			name:   "Take of an earlier move",
			sent:   []message{{2, step(kvapi.Take, 1), kvapi.Done}, {1, step(kvapi.Forget, 3), ""}},
			breaks: ForgetComesLast,
		},
		{
			name:   "a Put of a place",
			sent:   []message{{0, place, ""}},
			breaks: PlacesAreSwapped,
		},
		{
			name: "the same key in a group",
			sent: []message{{1, place, ""}},
		},
		{
			name: "another key of the placement service",
			sent: []message{{0, Put("x", "a"), ""}},
		},
	} {
		t.Run(tc.name, func(t *testing.T) {
			log := trace.NewLog(trace.Header{}, trace.Options{})
			name := func(id labrpc.NodeID) string { return fmt.Sprint("node ", id) }
			service := func(id labrpc.NodeID) int { return int(id) }
			log.Watch(newMoves(name, service))
			var violation error
			add := func(e trace.Event, payload any) {
				var err error
				e.Payload, err = wire.Marshal(payload)
				require.NoError(t, err)
				e.Kind, e.Method = trace.Send, "KV.Do"
				if _, err = log.Add(e); violation == nil {
					violation = err
				}
			}
			for i, m := range tc.sent {
				call := int64(i + 1)
				add(trace.Event{Node: 5, From: 5, To: m.to, Call: call}, &kvapi.DoArgs{Command: m.command})
				if m.reply != "" {
					reply := trace.Event{Node: m.to, From: m.to, To: 5, Call: call, Reply: true}
					add(reply, &kvapi.DoReply{Status: m.reply})
				}
			}
			require.Equal(t, tc.breaks, tracetest.Rule(t, violation))
		})
	}
}
