package paxostest

import (
	"slices"
	"sync"
	"time"

	"distlabs/lab4-raft/paxosapi"
	"distlabs/labrpc/trace"
)

// sent has the messages of a run, and the times at which proposals began.
type sent struct {
	trace.Record

	mu      sync.Mutex // protects the fields below
	count   map[request]int
	begun   map[int][]time.Duration // by proposer: when it sent the first Prepare of each number
	known   map[[2]int64]bool       // by proposer and number
	largest paxosapi.Number         // of all Prepares
}

// A request is a kind of request of a proposer.
type request struct {
	proposer int
	method   string
}

// Observe records an event.
func (s *sent) Observe(e *trace.Event) error {
	s.Record.Observe(e)
	if e.Kind != trace.Send || e.Reply {
		return nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.known == nil {
		s.count = make(map[request]int)
		s.begun = make(map[int][]time.Duration)
		s.known = make(map[[2]int64]bool)
	}
	s.count[request{e.From, e.Method}]++
	var args paxosapi.PrepareArgs
	if e.Method != prepareMethod || e.Payload.Unmarshal(&args) != nil {
		return nil // the checker reports requests that cannot be decoded
	}
	s.largest = max(s.largest, args.Number)
	if n := [2]int64{int64(e.From), args.Number}; !s.known[n] {
		s.known[n] = true
		s.begun[e.From] = append(s.begun[e.From], e.At)
	}
	return nil
}

func (s *sent) requests(proposer int, method string) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.count[request{proposer, method}]
}

func (s *sent) proposals(proposer int) []time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Clone(s.begun[proposer])
}

func (s *sent) largestNumber() paxosapi.Number {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.largest
}
