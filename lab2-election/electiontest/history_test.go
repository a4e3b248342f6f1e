package electiontest_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/lab2-election/electionapi"
	"distlabs/labgob/wire"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
	"distlabs/labrpc/trace/tracetest"
)

const ms = time.Millisecond

// cfg configures three processes. Process 1 is the heaviest.
var cfg = electionapi.Config{Weights: []int{0, 5, 3}, Bound: 10 * ms}

// A story writes the events of a test into a trace.
type story struct {
	t         *testing.T
	log       *trace.Log
	now       time.Duration
	calls     int64
	violation error
}

// violated runs a checker on a story and returns the name of the violated rule, or "".
func violated(t *testing.T, c trace.Checker, f func(s *story)) string {
	s := &story{t: t, log: trace.NewLog(trace.Header{}, trace.Options{})}
	s.log.Watch(c)
	f(s)
	return tracetest.Rule(t, s.violation)
}

func (s *story) add(e trace.Event) int64 {
	e.At = s.now
	id, err := s.log.Add(e)
	s.violation = err
	return id
}

func (s *story) sleep(d time.Duration) { s.now += d }

func (s *story) crash(p int)   { s.add(trace.Event{Kind: trace.Crash, Node: p}) }
func (s *story) restart(p int) { s.add(trace.Event{Kind: trace.Restart, Node: p}) }

// lock sets the state "lock" of a process.
func (s *story) lock(p int, value string) {
	s.add(trace.Event{Kind: trace.State, Node: p, Key: "lock", Value: value, Text: "seen by the test"})
}

// send sends a message that does not arrive yet.
func (s *story) send(from, to int, method string, args any) trace.Event {
	m, err := wire.Marshal(args)
	require.NoError(s.t, err)
	s.calls++
	e := trace.Event{Kind: trace.Send, Node: from, From: from, To: to, Call: s.calls, Method: method, Payload: m}
	e.ID = s.add(e)
	return e
}

// arrive delivers a message of send.
func (s *story) arrive(e trace.Event) {
	s.add(trace.Event{
		Kind: trace.Deliver, Node: e.To, From: e.From, To: e.To, Call: e.Call, Method: e.Method, Cause: e.ID,
	})
}

// deliver sends a message that arrives 10 ms later.
func (s *story) deliver(from, to int, method string, args any) {
	e := s.send(from, to, method, args)
	s.sleep(10 * ms)
	s.arrive(e)
}

func list(p ...labrpc.NodeID) []labrpc.NodeID { return p }
