package explore

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/trace"
)

// The node reports its states, and the test observes them and uses other words.
func TestStoryHasEachStateOnce(t *testing.T) {
	state := func(key, value string) trace.Event { return trace.Event{Kind: trace.State, Key: key, Value: value} }
	run := trace.Trace{Header: trace.Header{Nodes: []string{"process 0"}}, Events: []trace.Event{
		{Kind: trace.Note, Text: "start an election"}, state("election", ""), state("coordinator", "4"),
		state("election", "none"), state("coordinator", "process 4"),
		{Kind: trace.Note, Text: "start an election"}, state("election", ""),
	}}
	require.Equal(t, []string{
		" 1   0.000s  process 0: start an election",
		"               process 0: election none, coordinator process 4",
		" 2   0.000s  process 0: start an election",
		"               process 0: election none",
	}, Lines(Story(run)))
}

// A node that reports the same state again has not changed it, although the test has described it in other words.
func TestTraceHasOnlyChangedStates(t *testing.T) {
	run := trace.Trace{Header: trace.Header{Nodes: []string{"process 0"}}, Events: []trace.Event{
		{ID: 1, Kind: trace.State, Key: "coordinator", Value: "4"},
		{ID: 2, Kind: trace.Note, Text: "start an election"},
		{ID: 3, Kind: trace.State, Key: "coordinator", Value: "4"},
		{ID: 4, Kind: trace.State, Key: "coordinator", Value: "3"},
	}}
	s := Scheduler{changes: []trace.Event{{Cause: 1, Kind: trace.State, Key: "coordinator", Value: "process 4"}}}
	short, _, _ := s.Trace(run, nil, nil, nil)
	var values []string
	for _, e := range short.Events {
		if e.Kind == trace.State {
			values = append(values, e.Value)
		}
	}
	require.Equal(t, []string{"4", "process 4", "3"}, values)
}

// A reply that arrives immediately follows its request. The time of a later one may explain a failure.
func TestStoryHasTheTimesOfReplies(t *testing.T) {
	var events []trace.Event
	call := func(number int64, at, replied time.Duration) {
		e := trace.Event{
			Kind: trace.Send, At: at, From: 0, To: 1, Call: number, Method: "Raft.RequestVote",
			Payload: trace.Rendered("vote"),
		}
		add := func(e trace.Event) int64 {
			e.ID = int64(len(events)) + 1
			events = append(events, e)
			return e.ID
		}
		e.Cause = add(e)
		e.Kind, e.Payload = trace.Deliver, nil
		add(e)
		if replied > 0 {
			r := trace.Event{
				Kind: trace.Send, At: at, From: 1, To: 0, Call: number, Method: e.Method, Reply: true,
				Payload: trace.Rendered("granted"),
			}
			r.Cause = add(r)
			r.Kind, r.At, r.Payload = trace.Deliver, replied, nil
			add(r)
		}
	}
	call(1, 10*time.Millisecond, 10*time.Millisecond)
	call(2, 20*time.Millisecond, 70*time.Millisecond)
	call(3, 80*time.Millisecond, 0)
	require.Equal(t, []string{
		" 1   0.010s  a → b: RequestVote vote",
		"               reply: granted",
		" 2   0.020s  a → b: RequestVote vote",
		"               reply at 0.070s: granted",
		" 3   0.080s  a → b: RequestVote vote (no reply has arrived)",
	}, Lines(Story(trace.Trace{Header: trace.Header{Nodes: []string{"a", "b"}}, Events: events})))
}
