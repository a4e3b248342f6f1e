package kvtest

import (
	"bytes"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/lab4-raft/raftapi"
	"distlabs/lab4-raft/rafttest"
	"distlabs/labgob"
	"distlabs/labgob/wire"
	"distlabs/labrpc/trace"
)

// If the Raft below a service has violated a rule, the failure names this rule and not that of the
// service.
func TestRaftIsBlamedFirst(t *testing.T) {
	for _, c := range []struct {
		name string
		sent []any // by servers 0, 1 and so on
		rule string
	}{
		{"no message", nil, SameLogSameState},
		{"a candidate", []any{&raftapi.RequestVoteArgs{Term: 1}}, SameLogSameState},
		{
			name: "a follower replicates a log",
			sent: []any{&raftapi.AppendEntriesArgs{Term: 1, LeaderId: 0}},
			rule: rafttest.FollowersArePassive,
		},
		{"messages of another Raft", []any{&struct{ Epoch string }{"x"}}, SameLogSameState},
	} {
		t.Run(c.name, func(t *testing.T) {
			x := &explored{Cluster: &Cluster{o: Options{Servers: 3}, nodes: make([]*node, 3)}}
			for i, message := range c.sent {
				payload, err := wire.Marshal(message)
				require.NoError(t, err)
				method := "Raft.AppendEntries"
				if _, ok := message.(*raftapi.RequestVoteArgs); ok {
					method = "Raft.RequestVote"
				}
				x.events = append(x.events, &trace.Event{
					ID:      int64(i + 1),
					At:      time.Second,
					Kind:    trace.Send,
					Node:    i,
					From:    i,
					To:      2,
					Life:    1,
					Call:    int64(i + 1),
					Method:  method,
					Payload: payload,
				})
			}
			b := x.orRaft(Rules.Broken(SameLogSameState, "two states differ"))
			require.Equal(t, c.rule, b.Rule)
			if c.rule != SameLogSameState {
				require.Equal(t, time.Second, b.At)
				require.Contains(t, b.Detail, "As a result, the service violated SameLogSameState: two states differ")
			}
		})
	}
}

// A savedSnapshot is the payload of a Save with a snapshot.
type savedSnapshot struct {
	trace.Payload
	state []byte
}

func (s savedSnapshot) State() []byte    { return s.state }
func (s savedSnapshot) Snapshot() []byte { return []byte("the keys") }

// The trace does not show what a service has executed. So its snapshot is no reason to blame the Raft.
func TestRaftIsNotBlamedForASnapshot(t *testing.T) {
	x := &explored{Cluster: &Cluster{o: Options{Servers: 3}, nodes: make([]*node, 3)}}
	var state bytes.Buffer
	require.NoError(t, labgob.NewEncoder(&state).Encode(raftapi.Saved{
		CurrentTerm:       1,
		LastIncludedIndex: 1,
		LastIncludedTerm:  1,
	}))
	x.events = []*trace.Event{{ID: 1, Kind: trace.Save, Life: 1, N: 1, Payload: savedSnapshot{state: state.Bytes()}}}
	require.Equal(t, SameLogSameState, x.orRaft(Rules.Broken(SameLogSameState, "two states differ")).Rule)
}
