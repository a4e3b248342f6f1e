package trace_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/trace"
)

func TestCalls(t *testing.T) {
	record, log := new(trace.Record), trace.NewLog(trace.Header{}, trace.Options{})
	log.Watch(record)
	add := func(ms int, e trace.Event) int64 {
		e.At = time.Duration(ms) * time.Millisecond
		id, err := log.Add(e)
		require.NoError(t, err)
		return id
	}
	answered := add(1, trace.Event{Kind: trace.Send, Call: 1})
	lost := add(2, trace.Event{Kind: trace.Send, Call: 2})
	arrived := add(3, trace.Event{Kind: trace.Deliver, Call: 1, Cause: answered})
	add(4, trace.Event{Kind: trace.Duplicate, Call: 1, Cause: answered})
	add(5, trace.Event{Kind: trace.Drop, Call: 2, Cause: lost})
	replied := add(6, trace.Event{Kind: trace.Send, Call: 1, Reply: true})
	returned := add(7, trace.Event{Kind: trace.Deliver, Call: 1, Reply: true, Cause: replied})
	add(8, trace.Event{Kind: trace.Timeout, Call: 2, Cause: lost})
	running := add(9, trace.Event{Kind: trace.Send, Call: 3})
	add(10, trace.Event{Kind: trace.Timeout, Call: 3, Cause: running, Text: trace.HandlerRunning})

	calls := record.Calls(0)
	require.Len(t, calls, 3)
	require.Equal(t, []int64{answered, arrived, replied, returned},
		[]int64{calls[0].ID, calls[0].Arrived.ID, calls[0].Replied.ID, calls[0].Returned.ID})
	require.Nil(t, calls[0].Expired)
	require.NotNil(t, calls[1].Lost)
	require.Nil(t, calls[1].Arrived)
	require.Contains(t, calls[1].String(), "0.005s")
	require.False(t, calls[1].HandlerWasRunning())
	require.True(t, calls[2].HandlerWasRunning())

	// The arrival of a request that was sent before is no call of its own.
	require.Len(t, record.Calls(answered), 2)
}

// A story records messages.
type story struct {
	t      *testing.T
	log    *trace.Log
	record trace.Record
	calls  int64
}

func newStory(t *testing.T) *story {
	s := &story{t: t, log: trace.NewLog(trace.Header{}, trace.Options{})}
	s.log.Watch(&s.record)
	return s
}

func (s *story) add(e trace.Event) *trace.Event {
	s.t.Helper()
	id, err := s.log.Add(e)
	require.NoError(s.t, err)
	return s.log.Event(id)
}

// call sends a request that arrives at once, and an empty reply, or another one.
func (s *story) call(from, to int, method, reply string) {
	s.t.Helper()
	s.calls++
	m := trace.Event{Node: from, From: from, To: to, Call: s.calls, Method: method}
	back := trace.Event{
		Node: to, From: to, To: from, Call: s.calls, Method: method, Reply: true,
		Payload: trace.Rendered(reply),
	}
	for _, m := range []trace.Event{m, back} {
		m.Kind = trace.Send
		sent := s.add(m)
		m.Kind, m.Node, m.Cause = trace.Deliver, m.To, sent.ID
		s.add(m)
	}
}

func TestSelectCalls(t *testing.T) {
	s := newStory(t)
	require.Zero(t, s.record.Latest())
	require.Nil(t, s.record.Calls(0).First())
	require.Nil(t, s.record.Calls(0).Last())
	s.call(1, 2, "A.B", "{}")
	latest := s.record.Latest()
	s.call(2, 1, "A.C", "{}")
	s.add(trace.Event{Kind: trace.Send, Node: 1, From: 1, To: 3, Call: 3, Method: "A.B"})
	numbers := func(calls trace.Calls) (numbers []int64) {
		for _, c := range calls {
			numbers = append(numbers, c.Event.Call)
		}
		return numbers
	}
	all := s.record.Calls(0)
	require.Equal(t, []int64{1, 2, 3}, numbers(all.Of()))
	require.Equal(t, []int64{1, 3}, numbers(all.Of("A.B")))
	require.Equal(t, []int64{1, 3}, numbers(all.From(1)))
	require.Equal(t, []int64{2}, numbers(all.To(1)))
	require.Equal(t, []int64{1, 2}, numbers(all.Arrived()))
	require.EqualValues(t, 1, all.First().Event.Call)
	require.EqualValues(t, 3, all.Last().Event.Call)
	require.Equal(t, []int64{2, 3}, numbers(s.record.Calls(latest)))
}

// The messages that led to an event form a chain, in which replies without contents are omitted.
func TestLedTo(t *testing.T) {
	s := newStory(t)
	s.call(4, 1, "Begin", "{}")
	s.call(1, 2, "Prepare", "{Yes:true}")
	s.call(3, 4, "Unrelated", "{}")
	s.call(1, 4, "Ack", "{}")
	decides := s.add(trace.Event{Kind: trace.State, Node: 1, Key: "decision", Value: "commit"})
	s.call(2, 1, "Late", "{}")

	var methods []string
	for _, c := range s.record.Calls(0).LedTo(decides, 3) {
		methods = append(methods, c.Method)
	}
	// The reply to Prepare led to the decision, and Begin to Prepare.
	require.Equal(t, []string{"Begin", "Prepare"}, methods)
	require.Len(t, s.record.Calls(0).LedTo(decides, 1), 1)
	require.Empty(t, s.record.Calls(0).LedTo(&trace.Event{Node: 3, ID: decides.ID}, 9))
}
