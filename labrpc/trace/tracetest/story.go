package tracetest

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labgob/wire"
	"distlabs/labrpc/trace"
)

// A Story is a sequence of events that a test creates for a checker.
type Story struct {
	Now       time.Duration // the time of the next event
	Violation error         // what the checker has returned for the last event

	t   *testing.T
	log *trace.Log
}

// NewStory returns an empty story that c observes.
func NewStory(t *testing.T, c trace.Checker) Story {
	s := Story{t: t, log: trace.NewLog(trace.Header{}, trace.Options{})}
	s.log.Watch(c)
	return s
}

// Add adds an event and returns its ID.
func (s *Story) Add(e trace.Event) (id int64) {
	e.At = s.Now
	id, s.Violation = s.log.Add(e)
	return id
}

// Payload encodes a message in the same way as a node that sends it.
func (s *Story) Payload(message any) trace.Payload {
	m, err := wire.Marshal(message)
	require.NoError(s.t, err)
	return m
}
