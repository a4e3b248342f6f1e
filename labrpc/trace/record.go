package trace

import (
	"errors"
	"slices"
	"sort"
	"sync"
)

// A Record keeps events of a run, so that a violation can name the events that led to it. It is
// a [Checker] that reports no violations.
type Record struct {
	Only func(e *Event) bool // reports whether to keep an event; nil keeps all events
	Keep int                 // the minimum number of newest events to keep; 0 keeps all events

	mu     sync.Mutex
	events []*Event // guarded by mu; the elements never change
}

// Observe implements [Checker].
func (r *Record) Observe(e *Event) error {
	if r.Only != nil && !r.Only(e) {
		return nil
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.Keep > 0 && len(r.events) == 2*r.Keep {
		r.events = slices.Clone(r.events[r.Keep:])
	}
	r.events = append(r.events, e)
	return nil
}

// Since returns the events after the one with this ID, in order. The caller must not change
// them.
func (r *Record) Since(id int64) []*Event {
	r.mu.Lock()
	defer r.mu.Unlock()
	i := sort.Search(len(r.events), func(i int) bool { return r.events[i].ID > id })
	return slices.Clip(r.events[i:])
}

// Latest returns the ID of the newest event, or 0 if there is none. Pass it to Calls or Since later to get what has
// happened in between.
func (r *Record) Latest() int64 {
	r.mu.Lock()
	defer r.mu.Unlock()
	if len(r.events) == 0 {
		return 0
	}
	return r.events[len(r.events)-1].ID
}

// Calls returns the calls whose requests were sent after the event with this ID, in the order of
// sending.
func (r *Record) Calls(after int64) Calls { return callsOf(r.Since(after)) }

// Unmarshal decodes the message that e sends or delivers.
func (r *Record) Unmarshal(e *Event, ptr any) error {
	if e.Kind != Send {
		sent := r.Since(e.Cause - 1)
		if len(sent) == 0 || sent[0].ID != e.Cause {
			return errors.New("the send event is not in the trace")
		}
		e = sent[0]
	}
	return e.Payload.Unmarshal(ptr)
}
