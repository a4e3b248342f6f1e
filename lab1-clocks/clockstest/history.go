package clockstest

import (
	"fmt"

	"distlabs/labrpc/about"
	"distlabs/labrpc/trace"
)

// A Deed is the kind of an event.
type Deed string

const (
	Tick    Deed = trace.ClockTick    // inside a process
	Send    Deed = trace.ClockSend    // of a message
	Receive Deed = trace.ClockReceive // of a message, which may be received twice or never
)

// An Event is an event of a process with its timestamp.
type Event[S any] struct {
	Process int
	Deed    Deed
	Message int64 // the message that was sent or received
	Stamp   S
	Trace   int64 // the number of the event in the run's trace, 0 if unknown
}

// String describes an event, such as "process 1 sent message 3 with the timestamp (0,5,2)".
func (e Event[S]) String() string {
	return fmt.Sprintf("%s with the timestamp %s", e.what(), stampText(e.Stamp, nil))
}

// stating prints the event's timestamp, or a part of it. The picture shows it in the process's row, under a key.
func (e Event[S]) stating(key string, stamp any) *about.Arg {
	return about.Value(e.Process, key, stamp)
}

func (e Event[S]) what() string {
	what := "had an event"
	switch e.Deed {
	case Send:
		what = fmt.Sprintf("sent message %d", e.Message)
	case Receive:
		what = fmt.Sprintf("received message %d", e.Message)
	}
	return fmt.Sprintf("process %d %s", e.Process, what)
}

// A History is a list of events. The events of each process are in their order, and
// the sending of a message comes before its receiving. History finds out what
// happened before what by following every chain of messages. It does not use the
// timestamps.
type History[S any] struct {
	Events []Event[S]

	past   [][]bool      // past[b][a] is true if event a happened before event b
	latest map[int]int   // the last event of each process
	sent   map[int64]int // the event that sent each message
}

// Add appends an event and returns its index. It returns an error if the event
// receives a message that has not been sent.
func (h *History[S]) Add(e Event[S]) (int, error) {
	if h.latest == nil {
		h.latest = make(map[int]int)
		h.sent = make(map[int64]int)
	}
	n := len(h.Events)
	past := make([]bool, n)
	if previous, ok := h.latest[e.Process]; ok {
		h.follow(past, previous)
	}
	if e.Deed == Receive {
		sending, ok := h.sent[e.Message]
		if !ok {
			return 0, fmt.Errorf("process %d received message %d, which has not been sent", e.Process, e.Message)
		}
		h.follow(past, sending)
	}
	if e.Deed == Send {
		h.sent[e.Message] = n
	}
	h.latest[e.Process] = n
	h.Events = append(h.Events, e)
	h.past = append(h.past, past)
	return n, nil
}

// follow adds event n and its past to past.
func (h *History[S]) follow(past []bool, n int) {
	past[n] = true
	for i, before := range h.past[n] {
		if before {
			past[i] = true
		}
	}
}

// HappensBefore reports whether event a happened before event b.
func (h *History[S]) HappensBefore(a, b int) bool { return a < b && h.past[b][a] }

// Concurrent reports whether a and b are different events and neither of them
// happened before the other.
func (h *History[S]) Concurrent(a, b int) bool {
	return a != b && !h.HappensBefore(a, b) && !h.HappensBefore(b, a)
}

// Past returns the events that happened before event n, in order.
func (h *History[S]) Past(n int) []int {
	var out []int
	for i, before := range h.past[n] {
		if before {
			out = append(out, i)
		}
	}
	return out
}
