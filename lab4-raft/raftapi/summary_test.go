package raftapi_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labrpc"
)

func TestMessagesInWords(t *testing.T) {
	entries := func(terms ...raftapi.Term) (all []raftapi.Entry) {
		for i, term := range terms {
			all = append(all, raftapi.Entry{Index: 4 + i, Term: term})
		}
		return all
	}
	joint := entries(2)
	joint[0].Config = &raftapi.Config{Old: []labrpc.NodeID{0, 1}, New: []labrpc.NodeID{1, 2}}
	for _, c := range []struct {
		message fmt.Stringer
		want    string
	}{
		{
			raftapi.AppendEntriesArgs{Term: 2, PrevLogIndex: 3, PrevLogTerm: 2, Entries: entries(2, 2)},
			"append 4–5 after 3 (term 2)",
		},
		{
			raftapi.AppendEntriesArgs{Term: 3, PrevLogIndex: 3, PrevLogTerm: 1, Entries: entries(2), LeaderCommit: 2},
			"append 4 of term 2 after 3 of term 1 (term 3), commit index 2",
		},
		{
			raftapi.AppendEntriesArgs{Term: 3, PrevLogIndex: 3, PrevLogTerm: 1, Entries: entries(1, 2, 2)},
			"append 4–6 of terms 1–2 after 3 of term 1 (term 3)",
		},
		{
			raftapi.AppendEntriesArgs{Term: 2, PrevLogIndex: 3, PrevLogTerm: 2, Entries: joint},
			"append 4 after 3 (term 2), 4: servers [0 1] and [1 2]",
		},
		{raftapi.AppendEntriesArgs{Term: 1}, "heartbeat after 0 (term 1)"},
		{raftapi.AppendEntriesReply{Term: 4}, "refused, term 4"},
		{
			raftapi.RequestVoteArgs{Term: 2, LastLogIndex: 3, LastLogTerm: 1},
			"request vote (term 2), last entry 3 of term 1",
		},
		{raftapi.RequestVoteReply{Term: 2, VoteGranted: true}, "granted, term 2"},
		{
			raftapi.InstallSnapshotArgs{Term: 2, LastIncludedIndex: 7, LastIncludedTerm: 1, Data: make([]byte, 30)},
			"install snapshot up to 7 of term 1 (term 2), 30 bytes",
		},
	} {
		require.Equal(t, c.want, c.message.String())
	}
}
