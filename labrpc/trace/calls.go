package trace

import (
	"cmp"
	"slices"
	"strings"
)

// A Call holds a request and the events that followed it. An event that has not happened is nil.
type Call struct {
	*Event          // the request is sent
	Arrived  *Event // the request arrives, for the first time
	Replied  *Event // the first reply is sent
	Returned *Event // the reply arrives
	Lost     *Event // the request or a reply is lost, for the first time
	Expired  *Event // the call times out
}

// callsOf returns the calls whose requests are among the events.
func callsOf(events []*Event) (calls Calls) {
	byNumber := make(map[int64]*Call)
	for _, e := range events {
		if e.Kind == Send && !e.Reply {
			byNumber[e.Call] = &Call{Event: e}
			calls = append(calls, byNumber[e.Call])
			continue
		}
		c := byNumber[e.Call]
		if c == nil {
			continue
		}
		switch {
		case e.Kind == Send:
			c.Replied = cmp.Or(c.Replied, e)
		case e.Kind == Deliver && e.Reply:
			c.Returned = cmp.Or(c.Returned, e)
		case e.Kind == Deliver || e.Kind == Duplicate:
			c.Arrived = cmp.Or(c.Arrived, e)
		case e.Kind == Drop:
			c.Lost = cmp.Or(c.Lost, e)
		case e.Kind == Timeout:
			c.Expired = e
		}
	}
	return calls
}

// HandlerWasRunning reports whether the call has timed out because the handler of the
// request had not returned.
func (c *Call) HandlerWasRunning() bool { return c.Expired != nil && c.Expired.Text == HandlerRunning }

// String returns the times of the events, such as "sent at 0.020s, arrived at 0.030s".
func (c *Call) String() string {
	text := "sent at " + c.Time()
	switch {
	case c.Arrived != nil:
		text += ", arrived at " + c.Arrived.Time()
	case c.Lost != nil:
		text += ", lost at " + c.Lost.Time()
	}
	switch {
	case c.Returned != nil:
		text += ", the reply arrived at " + c.Returned.Time()
	case c.HandlerWasRunning():
		text += "; the handler had not returned when the Call timed out at " + c.Expired.Time()
	case c.Expired != nil:
		text += "; the Call timed out at " + c.Expired.Time()
	}
	return text
}

// Calls is a list of calls in the order in which they were sent. Its methods find the messages that led to an event:
//
//	sent := record.Calls(0).Of("Bully.Election").From(1)
//	if last := sent.Last(); last != nil {
//		violation.Show(last.Event, "the last ELECTION of process 1: %v", last)
//	}
type Calls []*Call

// Of returns the calls of these methods, or all calls if none are named.
func (calls Calls) Of(methods ...string) Calls {
	return calls.Where(func(c *Call) bool { return len(methods) == 0 || slices.Contains(methods, c.Method) })
}

// From returns the calls of a node.
func (calls Calls) From(node int) Calls {
	return calls.Where(func(c *Call) bool { return c.Event.From == node })
}

// To returns the calls that were sent to a node.
func (calls Calls) To(node int) Calls {
	return calls.Where(func(c *Call) bool { return c.Event.To == node })
}

// Arrived returns the calls whose requests have arrived.
func (calls Calls) Arrived() Calls {
	return calls.Where(func(c *Call) bool { return c.Arrived != nil })
}

// Where returns the calls for which match returns true.
func (calls Calls) Where(match func(c *Call) bool) (some Calls) {
	for _, c := range calls {
		if match(c) {
			some = append(some, c)
		}
	}
	return some
}

// First returns the first call, or nil if there is none.
func (calls Calls) First() *Call {
	if len(calls) == 0 {
		return nil
	}
	return calls[0]
}

// Last returns the last call, or nil if there is none.
func (calls Calls) Last() *Call {
	if len(calls) == 0 {
		return nil
	}
	return calls[len(calls)-1]
}

// LedTo returns the chain of at most n calls that led to an event, oldest first. The last call carried the last message
// that the event's node received before the event. The call before it carried the last message that the sender of that
// message had received, and so on. Replies without contents do not count.
func (calls Calls) LedTo(e *Event, n int) (chain Calls) {
	for node, before := e.Node, e.ID; len(chain) < n; {
		var from *Call
		var last *Event
		for _, c := range calls {
			for _, arrived := range []*Event{c.Arrived, c.Returned} {
				if arrived == nil || arrived.Node != node || arrived.ID >= before {
					continue
				}
				older := last != nil && arrived.ID < last.ID
				if older || arrived == c.Returned && c.isAck() {
					continue
				}
				from, last = c, arrived
			}
		}
		if from == nil {
			break
		}
		if !slices.Contains(chain, from) { // its reply led to the event, too
			chain = append(chain, from)
		}
		node, before = last.From, last.Cause
	}
	slices.Reverse(chain)
	return chain
}

// isAck reports whether the reply has no contents.
func (c *Call) isAck() bool {
	return c.Replied == nil || c.Replied.Payload == nil || strings.Trim(c.Replied.Payload.Text(10), "&{}") == ""
}
