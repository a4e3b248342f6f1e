package rafttest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/trace"
)

// The text about a refused vote names another candidate only if there was one.
func TestRefusedVotes(t *testing.T) {
	var event int64
	request := func(kind requestKind, from, term, index, indexOf int, yes bool) *call {
		event += 2
		r := &request{kind: kind, event: event - 1, from: from, to: 1, term: term, index: index, indexOf: indexOf}
		return &call{
			Call:    &trace.Call{Event: &trace.Event{ID: event - 1}},
			request: r,
			reply:   &reply{event: event, to: r, term: term, yes: yes},
		}
	}
	logs := "the last entry in the voter's messages has index 3 and term 2, while the candidate's has index 3 and term 2"
	for _, c := range []struct {
		name  string
		calls []*call // the last one is the refused vote
		want  string
	}{
		{
			name:  "nothing else",
			calls: []*call{request(voteRequest, 0, 2, 0, 0, false)},
			want:  "",
		},
		{
			name:  "another candidate",
			calls: []*call{request(voteRequest, 2, 2, 0, 0, false), request(voteRequest, 0, 2, 0, 0, false)},
			want:  ", because it had not voted for another candidate in term 2",
		},
		{
			name:  "a candidate of another term",
			calls: []*call{request(voteRequest, 2, 1, 0, 0, true), request(voteRequest, 0, 2, 0, 0, false)},
			want:  "",
		},
		{
			name:  "equal logs",
			calls: []*call{request(appendRequest, 2, 2, 3, 2, true), request(voteRequest, 0, 3, 3, 2, false)},
			want:  ", because " + logs,
		},
		{
			name:  "the voter has a newer log",
			calls: []*call{request(appendRequest, 2, 2, 4, 2, true), request(voteRequest, 0, 3, 3, 2, false)},
			want:  "",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			require.Equal(t, c.want, whyVote(c.calls, c.calls[len(c.calls)-1]))
		})
	}
}

// A command that one cannot see is quoted.
func TestBareText(t *testing.T) {
	for command, want := range map[any]string{"": `""`, " \n": `" \n"`, "a": "a", 7: "7"} {
		require.Equal(t, want, bareText(command))
	}
	require.Contains(t, Proposal{Command: ""}.String(), `command "", which server 0 accepted`)
}
