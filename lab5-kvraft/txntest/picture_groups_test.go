package txntest

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// valueAfter returns a node's state after an event.
func valueAfter(changes []trace.Event, event int64, node int, key string) string {
	for _, e := range slices.Backward(changes) {
		if e.Cause <= event && e.Node == node && e.Key == key {
			return e.Value
		}
	}
	return ""
}

func TestThePictureFollowsTheMoves(t *testing.T) {
	event := func(id int64, node int) *trace.Event {
		return &trace.Event{ID: id, At: time.Duration(id) * time.Second, Node: node}
	}
	txn, _ := parse("T1 a1* c1")
	calls := []*Call{
		{Txn: txn, began: event(1, 12), ended: event(4, 12)},
		{Name: "M2", move: &move{shard: 0, group: 1}, began: event(2, 13), ended: event(3, 13)},
		{Name: "M3", move: &move{shard: 0, group: 3}, began: event(5, 13)},
	}
	crashes := []outage{{node: 13, kind: down, crash: event(6, 13)}, {node: 12, kind: down, crash: event(7, 12)}}
	changes := replicated.recallCalls(calls, crashes)
	for _, want := range []struct {
		after      int64
		node       int
		key, value string
	}{
		{0, 2, trace.ShardsKey, "a"},
		{1, 12, trace.NeedsKey, "group 0, group 2"},
		{2, 0, trace.ShardsKey, "a (leaving)"},
		{2, 0, trace.MovesKey, "group 1 (a)"},
		{2, 3, trace.ShardsKey, "a (arriving), b"},
		{2, 12, trace.NeedsKey, "group 0, group 1, group 2"},
		{3, 0, trace.ShardsKey, "none"},
		{3, 0, trace.MovesKey, ""},
		{3, 5, trace.ShardsKey, "a, b"},
		{3, 5, trace.LastMoveKey, "M2: shard a, 2.000s to 3.000s"},
		{3, 12, trace.NeedsKey, "group 1, group 2"},
		{3, 12, trace.OpenCallKey, "T1"},
		{4, 12, trace.OpenCallKey, ""},
		{6, 3, trace.ShardsKey, "a (perhaps), b"},
		{6, 3, trace.MovesKey, ""},
		{6, 9, trace.ShardsKey, "a (perhaps), d"},
		{6, 9, trace.LastMoveKey, "M3: shard a, since 5.000s, but its client crashed"},
		{6, 13, trace.OpenCallKey, ""},
	} {
		require.Equal(t, want.value, valueAfter(changes, want.after, want.node, want.key), "%+v", want)
	}
}

func TestThePictureFollowsTheCuts(t *testing.T) {
	var events []trace.Event // a message and a cut in each second
	for i := range 8 {
		kind := []trace.Kind{trace.Deliver, trace.Partition}[i%2]
		events = append(events, trace.Event{ID: int64(i + 1), At: time.Duration(i/2+1) * time.Second, Kind: kind})
	}
	changes := replicated.recallCuts([]outage{
		{node: 4, kind: apart, from: time.Second},
		{node: replicated.nodeOf(labrpc.NodeID(1)), kind: cutOff, from: 2 * time.Second, until: 3 * time.Second, isOver: true},
	}, 13, events)
	for after, want := range map[int64][3]string{
		1: {"", "", ""},
		2: {"", trace.Deposed, ""},
		4: {trace.CutOff, trace.CutOff, ""},
		6: {trace.Connected, trace.Deposed, ""},
	} {
		value := func(node int) string { return valueAfter(changes, after, node, trace.NetworkKey) }
		require.Equal(t, want, [3]string{value(3), value(4), value(6)}, "after event %d", after)
	}
}
