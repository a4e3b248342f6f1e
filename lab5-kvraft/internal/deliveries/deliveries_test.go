package deliveries

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/lab4-raft/raftapi"
)

func asText(m *raftapi.ApplyMsg) (any, string) { return m.Command, m.Command.(string) }

func TestDeliveriesAreCompared(t *testing.T) {
	type messages = []raftapi.ApplyMsg
	put := func(index raftapi.Index, value string) raftapi.ApplyMsg {
		return raftapi.ApplyMsg{CommandValid: true, CommandIndex: index, Command: value}
	}
	snapshot := func(index raftapi.Index) raftapi.ApplyMsg {
		return raftapi.ApplyMsg{SnapshotValid: true, SnapshotIndex: index}
	}
	log := messages{put(2, "a"), put(3, "b"), put(5, "c")} // indexes 1 and 4 have no command
	for _, tc := range []struct {
		name    string
		service int
		second  messages // of another server
		want    string   // in the description of the last message; "" if it is correct
	}{
		{name: "the same", second: log},
		{name: "after its own snapshot", second: log[2:]},
		{name: "a snapshot of the leader", second: messages{log[0], snapshot(3), log[2]}},
		{name: "another service", service: 1, second: messages{put(2, "other")}},
		{name: "another command", second: messages{log[0], put(3, "other")}, want: "index 3"},
		{name: "skipped", second: messages{log[0], log[2]}, want: "index 3"},
		{name: "skipped by the first", second: messages{put(4, "other")}, want: "index 4"},
		{name: "twice", second: messages{log[0], log[0]}, want: "index 2"},
		{name: "an old snapshot", second: messages{log[2], snapshot(3)}, want: "index 3"},
	} {
		t.Run(tc.name, func(t *testing.T) {
			d := newComparison(asText)
			first, second := d.start("server 0", 0), d.start("server 1", tc.service)
			for _, m := range log {
				require.Empty(t, d.add(first, &m))
			}
			wrong := ""
			for _, m := range tc.second {
				require.Empty(t, wrong)
				wrong = d.add(second, &m)
			}
			require.Equal(t, tc.want == "", wrong == "", wrong)
			require.Contains(t, wrong, tc.want)
		})
	}
}

func TestDeliveriesOfAnOldIncarnationAreIgnored(t *testing.T) {
	d := newComparison(asText)
	m := raftapi.ApplyMsg{CommandValid: true, CommandIndex: 1, Command: "a"}
	old := d.start("server 0", 0)
	require.Empty(t, d.add(old, &m))
	require.Empty(t, d.add(d.start("server 0", 0), &m), "a new incarnation receives the log again")
	require.Empty(t, d.add(old, &m))
}
