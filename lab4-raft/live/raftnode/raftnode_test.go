package raftnode

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/lab4-raft/raftapi"
	"distlabs/labgob"
	"distlabs/labgob/wire"
	"distlabs/labrpc/cluster/control"
	"distlabs/labrpc/trace"
)

type put struct{ Key string }

func init() { labgob.Register(put{}) }

// A saved is the state of a program of lab 4. It has more fields than the page needs.
type (
	saved struct {
		CurrentTerm, LastIncludedIndex int
		Log                            []logEntry
		Config                         *servers
		Own                            map[string]int
	}
	logEntry struct {
		Index, Term int
		Command     any
		Config      *servers
	}
	servers struct{ Old, New []int }
)

func encode(t *testing.T, state any) []byte {
	t.Helper()
	var b bytes.Buffer
	require.NoError(t, labgob.NewEncoder(&b).Encode(state))
	return b.Bytes()
}

func TestLogOfStudents(t *testing.T) {
	entries := []logEntry{
		{Index: 4, Term: 1},
		{Index: 5, Term: 1, Command: put{"x"}},
		{Index: 6, Term: 2, Config: &servers{Old: []int{0, 1}, New: []int{1, 2}}},
	}
	log := func(text string, servers ...int) *control.Saved {
		return &control.Saved{Name: "log", Text: text, Servers: servers}
	}
	changing := log("6 entries, 4 of them in the snapshot", 1, 2)
	changing.Former = []int{0, 1}
	for _, c := range []struct {
		state any
		want  *control.Saved
	}{
		{saved{CurrentTerm: 1}, log("0 entries")},
		{saved{Log: entries[:2]}, log("5 entries")},
		{saved{LastIncludedIndex: 4, Log: entries}, changing},
		{saved{LastIncludedIndex: 9, Config: &servers{Old: []int{0}}}, log("9 entries, 9 of them in the snapshot", 0)},
		{struct{ Log string }{"x"}, nil},
		{7, nil},
	} {
		got := new(Node).describe(encode(t, c.state))
		if got != nil {
			got.Log = nil // see TestPictureOfALog
		}
		require.Equal(t, c.want, got)
	}
	require.Nil(t, new(Node).describe(nil))
}

// The picture shows the last entries, and as committed those of which the latest AppendEntries shows it.
func TestPictureOfALog(t *testing.T) {
	var n Node
	log := []logEntry{
		{Index: 1, Term: 1},
		{Index: 2, Term: 1, Command: put{"x"}},
		{Index: 3, Term: 2, Config: &servers{}},
		{Index: 4, Term: 2},
	}
	state := encode(t, saved{LastIncludedIndex: 1, Log: log})
	commit := func(prev raftapi.Index, term raftapi.Term, commit raftapi.Index, entries ...raftapi.Entry) int {
		m, err := wire.Marshal(&raftapi.AppendEntriesArgs{
			PrevLogIndex: prev,
			PrevLogTerm:  term,
			LeaderCommit: commit,
			Entries:      entries,
		})
		require.NoError(t, err)
		n.Watch(trace.Event{Kind: trace.Send, Method: "Raft.AppendEntries", Payload: m})
		return n.describe(state).Log.Commit
	}
	want := &control.Log{Base: 1, From: 1, Terms: []int{1, 2, 2}, Commands: []string{"{x}", "servers", ""}, Commit: 1}
	require.Equal(t, want, n.describe(state).Log)
	require.Equal(t, 1, commit(4, 1, 4), "the log of the leader differs")
	require.Equal(t, 2, commit(2, 1, 4), "the rest could differ")
	require.Equal(t, 3, commit(2, 1, 4, raftapi.Entry{Index: 3, Term: 2}))
	require.Equal(t, 3, commit(3, 2, 1), "a late message")
	require.Equal(t, 4, commit(4, 2, 9))

	encoded := encode(t, struct {
		Log []struct{ Index, Term, Command int }
	}{[]struct{ Index, Term, Command int }{{1, 1, 7}}})
	require.Equal(t, []string{""}, new(Node).describe(encoded).Log.Commands, "commands of another type")
}
