package paxostest_test

import (
	"bytes"
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/lab4-raft/paxosapi"
	"distlabs/lab4-raft/paxostest"
	"distlabs/labgob"
	"distlabs/labgob/wire"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
	"distlabs/labrpc/trace/tracetest"
)

// Nodes 0 and 1 are proposers, 2, 3 and 4 are acceptors, and 9 is a scripted proposer.
var bench = paxostest.Bench{Acceptors: []labrpc.NodeID{2, 3, 4}, Played: []labrpc.NodeID{9}}

// A history is a sequence of events that a test creates by hand.
type history struct {
	t         *testing.T
	log       *trace.Log
	calls     int64
	lives     map[int]int // incarnations of the proposers, counted from 0
	violation error
}

// violatedRule returns the rule that a history violates, or "".
func violatedRule(t *testing.T, b paxostest.Bench, f func(s *history)) string {
	s := &history{t: t, log: trace.NewLog(trace.Header{}, trace.Options{}), lives: make(map[int]int)}
	s.log.Watch(paxostest.NewChecker(b))
	f(s)
	return tracetest.Rule(t, s.violation)
}

func (s *history) add(e trace.Event) int64 {
	e.At = time.Duration(s.log.Len()) * time.Millisecond
	id, err := s.log.Add(e)
	if s.violation == nil {
		s.violation = err
	}
	return id
}

func (s *history) message(m any) trace.Payload {
	payload, err := wire.Marshal(m)
	require.NoError(s.t, err)
	return payload
}

// proposes records a call of Propose.
func (s *history) proposes(p int, value string) {
	s.add(trace.Event{Kind: trace.State, Node: p, Key: "proposes", Value: value, Text: "called by the test"})
}

// returns records the result of a Propose.
func (s *history) returns(p int, value string) {
	s.add(trace.Event{Kind: trace.State, Node: p, Key: "returns", Value: value, Text: "called by the test"})
}

// A call is a request that has been sent.
type call struct {
	s    *history
	send trace.Event
}

func (s *history) request(p, a int, method string, args any) call {
	s.calls++
	e := trace.Event{
		Kind:    trace.Send,
		Node:    p,
		Life:    s.lives[p] + 1,
		From:    p,
		To:      a,
		Call:    s.calls,
		Method:  method,
		Payload: s.message(args),
	}
	e.ID = s.add(e)
	return call{s, e}
}

// prepare sends a Prepare.
func (s *history) prepare(p, a int, n paxosapi.Number) call {
	return s.request(p, a, "Acceptor.Prepare", &paxosapi.PrepareArgs{Number: n})
}

// accept sends an Accept.
func (s *history) accept(p, a int, n paxosapi.Number, value string) call {
	return s.request(p, a, "Acceptor.Accept", &paxosapi.AcceptArgs{Number: n, Value: value})
}

// deliver delivers the request.
func (c call) deliver() call {
	e := c.send
	c.s.add(trace.Event{
		Kind:   trace.Deliver,
		Node:   e.To,
		Cause:  e.ID,
		From:   e.From,
		To:     e.To,
		Call:   e.Call,
		Method: e.Method,
	})
	return c
}

// reply sends the reply of the acceptor.
func (c call) reply(reply any) trace.Event {
	e := c.send
	answer := trace.Event{
		Kind:    trace.Send,
		Node:    e.To,
		From:    e.To,
		To:      e.From,
		Call:    e.Call,
		Reply:   true,
		Method:  e.Method,
		Payload: c.s.message(reply),
	}
	answer.ID = c.s.add(answer)
	return answer
}

// deliverReply delivers a reply to the proposer.
func (s *history) deliverReply(e trace.Event) {
	s.add(trace.Event{
		Kind:   trace.Deliver,
		Node:   e.To,
		Cause:  e.ID,
		From:   e.From,
		To:     e.To,
		Call:   e.Call,
		Reply:  true,
		Method: e.Method,
	})
}

// save saves the state of an acceptor.
func (s *history) save(a int, state any) {
	s.writes(trace.Event{Kind: trace.Save, Node: a}, state)
}

func (s *history) writes(e trace.Event, state any) {
	var b bytes.Buffer
	require.NoError(s.t, labgob.NewEncoder(&b).Encode(state))
	e.Payload = image(b.Bytes())
	s.add(e)
}

// An image is the payload of a Save.
type image []byte

func (i image) State() []byte       { return i }
func (i image) Text(int) string     { return "an image" }
func (i image) Unmarshal(any) error { return errors.New("bytes of the lab's own") }

// promises sends a Prepare to an acceptor, which saves and sends its promise with
// the accepted proposal.
func (s *history) promises(p, a int, n, accepted paxosapi.Number, value string) {
	c := s.prepare(p, a, n).deliver()
	s.save(a, paxosapi.Saved{Promised: n, AcceptedNumber: accepted, AcceptedValue: value})
	s.deliverReply(c.reply(&paxosapi.PrepareReply{
		Promised:       true,
		Highest:        n,
		AcceptedNumber: accepted,
		AcceptedValue:  value,
	}))
}

// accepts sends an Accept to an acceptor, which accepts it.
func (s *history) accepts(p, a int, n paxosapi.Number, value string) {
	c := s.accept(p, a, n, value).deliver()
	s.save(a, paxosapi.Saved{Promised: n, AcceptedNumber: n, AcceptedValue: value})
	s.deliverReply(c.reply(&paxosapi.AcceptReply{Accepted: true, Highest: n}))
}

// chooses makes acceptors 2 and 3 accept a proposal of p.
func (s *history) chooses(p int, n paxosapi.Number, value string) {
	s.proposes(p, value)
	s.promises(p, 2, n, 0, "")
	s.promises(p, 3, n, 0, "")
	s.accepts(p, 2, n, value)
	s.accepts(p, 3, n, value)
}
