package explore

import (
	"slices"
	"time"

	"distlabs/labrpc/trace"
)

// Most calls of a short run time out, because its schedule delivers few messages. This file selects the timeouts that a
// node acted on.

// A route is the caller, the receiver and the method of a call.
type route struct {
	from, to int
	method   string
}

func routeOf(e *trace.Event) route { return route{e.From, e.To, e.Method} }

// A timeout is a call that returned false, and what its node did next.
type timeout struct {
	*trace.Event
	request *trace.Event
	next    []*trace.Event // the node's messages and changes of state, until it received another input
	isLast  bool           // the node had no other call in progress
}

// isRetry reports whether an event sends the same method to the same node.
func (t *timeout) isRetry(e *trace.Event) bool {
	return e.Kind == trace.Send && !e.Reply && routeOf(e) == routeOf(t.Event)
}

// isPrompt reports whether an event happened at the instant of the timeout.
func (t *timeout) isPrompt(e *trace.Event) bool { return e.At-t.At <= effect }

// mayCause reports whether the timeout can be the reason for the node's next event. A node may sleep after a failed
// call. But if it has other calls in progress, or waits for longer than the call took, a timer is the likelier reason.
func (t *timeout) mayCause(e *trace.Event) bool {
	return t.isPrompt(e) || t.isLast && e.At-t.At <= t.At-t.request.At
}

// timeoutsIn returns the timeouts of a run. changes holds the states and actions that are not among its events.
func timeoutsIn(events, changes []trace.Event) (all []*timeout) {
	requests := make(map[int64]*trace.Event) // by call
	waiting := make(map[int]int)             // the number of calls in progress, by node
	latest := make(map[int]*timeout)         // by node, unless it has received another input since
	reacts := func(e *trace.Event) {
		t := latest[e.Node]
		if t == nil {
			return
		}
		if follows := t.next == nil || e.At-t.next[0].At <= effect; follows && t.mayCause(e) {
			t.next = append(t.next, e)
		}
	}
	observe := func(e *trace.Event) {
		switch e.Kind {
		case trace.Send:
			if !e.Reply {
				requests[e.Call] = e
				waiting[e.Node]++
			}
			reacts(e)
		case trace.State, trace.Apply:
			reacts(e)
		case trace.Timeout:
			if request := requests[e.Call]; request != nil {
				waiting[e.Node]--
				latest[e.Node] = &timeout{Event: e, request: request, isLast: waiting[e.Node] <= 0}
				all = append(all, latest[e.Node])
			}
		case trace.Deliver, trace.Duplicate, trace.Crash, trace.Restart, trace.Note:
			if e.Reply {
				waiting[e.Node]--
			}
			delete(latest, e.Node)
		}
	}
	for i := range events {
		for ; len(changes) > 0 && changes[0].Cause < events[i].ID; changes = changes[1:] {
			observe(&changes[0])
		}
		observe(&events[i])
	}
	for i := range changes {
		observe(&changes[i])
	}
	return all
}

// decisiveTimeouts returns the timeouts that a short trace shows, by their IDs. Each stands for a number of calls with
// the same request. arrived holds the events that sent the messages in the trace, and cited holds other events in it.
//
// A timeout is shown if its node immediately changed its state or sent another kind of message. Calling another node
// instead, retrying, and acting after a sleep are routine in many protocols, so only the last such timeout of a route
// is shown.
func decisiveTimeouts(all []*timeout, events []trace.Event, arrived, cited map[int64]bool) map[int64]int64 {
	shown := make(map[int64]int64)
	hasRoute := make(map[route]bool)
	failed := make(map[int64]bool) // the requests of the timeouts in shown
	var later *timeout             // the timeout that follows t, if it is shown
	for _, t := range slices.Backward(all) {
		isDecisive := cited[t.ID]
		isRoutine := later != nil && t.next == nil && t.Node == later.Node && t.Method == later.Method &&
			t.isPrompt(later.Event) // the node may have waited for both calls
		for _, e := range t.next {
			switch {
			case e.Kind == trace.Send && !arrived[e.ID] && !failed[e.ID]:
			case t.isRetry(e) && !arrived[t.request.ID] && summary(e) == summary(t.request):
				// For the receiver, this is only a slow request.
			case !t.isPrompt(e), failed[e.ID] && !arrived[e.ID], !e.Reply && e.Method == t.Method:
				isRoutine = true
			default:
				isDecisive = true
			}
		}
		later = nil
		if isDecisive || isRoutine && !hasRoute[routeOf(t.Event)] {
			shown[t.ID] = 1
			hasRoute[routeOf(t.Event)] = true
			failed[t.request.ID] = true
			later = t
		}
	}
	countAttempts(shown, all, events)
	return shown
}

// countAttempts adds to each shown timeout the earlier ones with the same request, back to the last reply or shown
// timeout on its route.
func countAttempts(shown map[int64]int64, all []*timeout, events []trace.Event) {
	for i, t := range all {
		if shown[t.ID] == 0 {
			continue
		}
		since := time.Duration(-1)
		for j := range events {
			e := &events[j]
			isReply := isArrival(e) && e.Reply && (route{e.To, e.From, e.Method}) == routeOf(t.Event)
			if e.ID < t.ID && (isReply || e.Kind == trace.Restart && e.Node == t.Node) {
				since = e.At
			}
		}
		request := summary(t.request)
		for _, earlier := range slices.Backward(all[:i]) {
			if routeOf(earlier.Event) != routeOf(t.Event) {
				continue
			}
			if earlier.At <= since || shown[earlier.ID] > 0 || summary(earlier.request) != request {
				break
			}
			shown[t.ID]++
		}
	}
}
