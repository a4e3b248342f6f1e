package electiontest

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"distlabs/labrpc/simtest"
	"distlabs/labrpc/trace"
)

// names are the names of the messages in the handout, by method.
var names = map[string]string{
	"Coordinator.Request": "REQUEST", "Client.Grant": "GRANT", "Coordinator.Release": "RELEASE",
	"Bully.Election": "ELECTION", "Bully.TakeOver": "TAKE-OVER", "Bully.Victory": "VICTORY",
	"Ring.Election": "ELECTION", "Ring.Coordinator": "COORDINATOR",
}

// A route is a kind of message between two processes.
type route struct {
	method   string
	from, to int
}

// String returns a text such as "ELECTION from process 1 to process 2".
func (r route) String() string {
	from, to := fmt.Sprintf("process %d", r.from), fmt.Sprintf("process %d", r.to)
	switch {
	case strings.HasPrefix(r.method, "Client."):
		from = "the coordinator"
	case strings.HasPrefix(r.method, "Coordinator."):
		to = "the coordinator"
	}
	return fmt.Sprintf("%s from %s to %s", nameOf(r.method), from, to)
}

func routeOf(m *trace.Call) route { return route{method: m.Method, from: m.From, to: m.To} }

// nameOf returns the name of a message in the handout.
func nameOf(method string) string { return cmp.Or(names[method], method) }

// A record contains the events of a run. Checkers and tests find in it which event led to a
// violation.
type record struct {
	trace.Record
	begin int64 // messages ignores what was sent up to this event
}

func (r *record) messages() trace.Calls { return r.Calls(r.begin) }

// since returns " since 1.200s" for a sentence about the messages after an event, or "" if there were none before.
func (r *record) since(begin int64) string {
	if first := r.Calls(0).First(); first == nil || first.ID > begin {
		return ""
	}
	var at time.Duration
	for _, e := range r.Since(0) {
		if e.ID <= begin {
			at = e.At
		}
	}
	return " since " + trace.Seconds(at)
}

// read decodes the arguments of the message that e sends or delivers.
func (r *record) read(e *trace.Event, args any) *trace.RuleError {
	if err := r.Unmarshal(e, args); err != nil {
		return simtest.Unreadable(e, err)
	}
	return nil
}

// crash returns the last crash of a process if it has not restarted since then, and restart the last
// restart if it has not crashed since then. Otherwise they return nil.
func (r *record) crash(p int) *trace.Event   { return r.turningPoint(p, trace.Crash) }
func (r *record) restart(p int) *trace.Event { return r.turningPoint(p, trace.Restart) }

func (r *record) turningPoint(p int, kind trace.Kind) *trace.Event {
	for _, e := range slices.Backward(r.Since(0)) {
		switch {
		case e.Node != p || e.Kind != trace.Crash && e.Kind != trace.Restart:
		case e.Kind == kind:
			return e
		default:
			return nil
		}
	}
	return nil
}

// lastOn returns the last message on a route, or nil.
func lastOn(all trace.Calls, r route) *trace.Call {
	return all.Of(r.method).From(r.from).To(r.to).Last()
}

// lastToArrive returns the message that has arrived last, or nil. It need not be the one that was sent last.
func lastToArrive(all trace.Calls) (last *trace.Call) {
	for _, m := range all.Arrived() {
		if last == nil || m.Arrived.ID > last.Arrived.ID {
			last = m
		}
	}
	return last
}
