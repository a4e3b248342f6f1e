package electiontest

import (
	"slices"
	"time"

	"distlabs/lab2-election/electionapi"
	"distlabs/labrpc/trace"
)

// The values of the state "lock" of a process in the trace. Programs may record a state with
// this name too, for example that of the coordinator. Only the test's has the text byTheTest.
const (
	lockKey   = "lock"
	byTheTest = "seen by the test"
	lockFree  = "free"
	lockWants = "wants"
	lockHeld  = "held"
)

// isLock reports whether e is a change of the state "lock" that the test has recorded.
func isLock(e *trace.Event) bool {
	return e.Kind == trace.State && e.Key == lockKey && e.Text == byTheTest
}

// NewHolderChecker returns a checker of [AtMostOneHolder]. It uses the state "lock" of the
// processes. A process that crashes no longer holds the lock.
func NewHolderChecker() trace.Checker { return &holderChecker{} }

type holderChecker struct {
	record record
	holder *trace.Event // nil if the lock is free
}

// Observe checks [AtMostOneHolder]: a process may get the lock only if the last holder has released it or crashed.
func (c *holderChecker) Observe(e *trace.Event) error {
	c.record.Observe(e)
	ofHolder := c.holder != nil && c.holder.Node == e.Node
	gets := isLock(e) && e.Value == lockHeld
	loses := e.Kind == trace.Crash || isLock(e) && e.Value != lockHeld
	switch {
	case loses && ofHolder:
		c.holder = nil
	case gets && c.holder == nil:
		c.holder = e
	case gets && !ofHolder:
		return c.secondHolder(e)
	}
	return nil
}

// NewQueueChecker returns a checker of [FirstComeFirstServed] and [GrantAnswersRequest] for
// the coordinator of 2A. A GRANT may be sent several times, and only the first time counts.
// Requests that arrive at the same instant may be granted in any order.
func NewQueueChecker() trace.Checker {
	c := &queueChecker{granted: make(map[request]bool)}
	return trace.CheckerFunc(c.observe)
}

// A request is one use of the lock: a process and the number of its REQUEST.
type request struct {
	process int
	number  int64
}

// An arrival is the first time that a request has reached the coordinator.
type arrival struct {
	request
	at    time.Duration
	event int64
}

type queueChecker struct {
	record  record
	waiting []arrival // in the order of arrival
	granted map[request]bool
}

func (c *queueChecker) observe(e *trace.Event) (b *trace.RuleError) {
	c.record.Observe(e)
	switch {
	case e.Arrives("Coordinator.Request"):
		var args electionapi.RequestArgs
		if b = c.record.read(e, &args); b == nil {
			c.arrived(arrival{request: request{int(args.Process), args.Number}, at: e.At, event: e.ID})
		}
	case e.Sends("Client.Grant"):
		var args electionapi.GrantArgs
		if b = c.record.read(e, &args); b == nil {
			b = c.grant(e, request{e.To, args.Number})
		}
	}
	return b
}

// arrived adds a request to the queue, unless it has arrived before.
func (c *queueChecker) arrived(a arrival) {
	same := func(o arrival) bool { return o.request == a.request }
	if !c.granted[a.request] && !slices.ContainsFunc(c.waiting, same) {
		c.waiting = append(c.waiting, a)
	}
}

// grant checks the first GRANT for request w. The request must have arrived ([GrantAnswersRequest]), and no waiting
// request may have arrived earlier ([FirstComeFirstServed]).
func (c *queueChecker) grant(e *trace.Event, w request) *trace.RuleError {
	if c.granted[w] {
		return nil
	}
	i := slices.IndexFunc(c.waiting, func(a arrival) bool { return a.request == w })
	if i < 0 {
		return Rules.BrokenAt(GrantAnswersRequest, e,
			"the coordinator granted request %d from process %d, which had not arrived",
			w.number, w.process)
	}
	if first, this := c.waiting[0], c.waiting[i]; first.at < this.at {
		return overtaken(e, this, first)
	}
	c.granted[w] = true
	c.waiting = slices.Delete(c.waiting, i, i+1)
	return nil
}
