package txntest

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// An exchange is a request of the student's service, and what became of it.
type exchange struct {
	request  *trace.Event
	arrived  time.Duration
	reply    *trace.Event // the first one that was sent, or nil
	returned *trace.Event // its arrival, or nil
	timeout  *trace.Event // nil unless the call has timed out
}

// traffic holds the latest exchanges of a run, without Raft's.
type traffic struct {
	count     int         // of all requests so far
	exchanges []*exchange // the oldest first
	byCall    map[int64]*exchange
	late      []lateCopy
}

// A lateCopy is a request that has arrived after its call had timed out or returned.
type lateCopy struct {
	*exchange
	arrival *trace.Event
}

// mostExchanges is enough for the time in which a call must return, even if all clients keep asking all servers.
const mostExchanges = 20_000

func (t *traffic) observe(e *trace.Event) {
	if e.Kind == trace.Send && !e.Reply {
		t.add(&exchange{request: new(*e)})
		return
	}
	x := t.byCall[e.Call]
	switch {
	case x == nil:
	case e.Kind == trace.Timeout:
		x.timeout = new(*e)
	case e.Kind == trace.Send && x.reply == nil:
		x.reply = new(*e)
	case e.Kind == trace.Deliver && e.Reply:
		x.returned = new(*e)
	case e.Kind == trace.Deliver, e.Kind == trace.Duplicate:
		x.arrived = cmp.Or(x.arrived, e.At)
		if e.At-x.request.At > labrpc.DefaultCallTimeout {
			t.late = append(t.late, lateCopy{x, new(*e)})
		}
	}
}

func (t *traffic) add(x *exchange) {
	if t.byCall == nil {
		t.byCall = make(map[int64]*exchange)
	}
	if len(t.exchanges) == mostExchanges {
		for _, old := range t.exchanges[:mostExchanges/2] {
			delete(t.byCall, old.request.Call)
		}
		t.exchanges = slices.Delete(t.exchanges, 0, mostExchanges/2)
	}
	t.count++
	t.exchanges, t.byCall[x.request.Call] = append(t.exchanges, x), x
}

// since returns the exchanges that began at a time or later.
func (t *traffic) since(at time.Duration) []*exchange {
	first, _ := slices.BinarySearchFunc(t.exchanges, at, func(x *exchange, at time.Duration) int {
		return cmp.Compare(x.request.At, at)
	})
	return t.exchanges[first:]
}

// lastReplyTo returns the exchange whose reply a client received last during a call that has returned, or nil.
func (t *traffic) lastReplyTo(call *Call) (last *exchange) {
	for _, x := range t.since(call.began.At) {
		isOwn := x.request.From == int(call.node) && x.returned != nil && x.returned.ID < call.ended.ID
		if isOwn && !x.hasEmptyReply() && (last == nil || x.returned.ID > last.returned.ID) {
			last = x
		}
	}
	return last
}

// A series holds the exchanges in which one node has sent the same request, the oldest first.
type series []*exchange

func (s series) last() *exchange { return s[len(s)-1] }

func (s series) duration() time.Duration { return s.last().request.At - s[0].request.At }

// seriesOf divides exchanges into series. The one that has lasted longest comes first.
func seriesOf(exchanges []*exchange) (all []series) {
	type request struct {
		from int
		text string
	}
	positions := make(map[request]int)
	for _, x := range exchanges {
		key := request{x.request.From, x.request.Method + x.request.Brief(1000)}
		if _, isKnown := positions[key]; !isKnown {
			positions[key], all = len(all), append(all, nil)
		}
		all[positions[key]] = append(all[positions[key]], x)
	}
	slices.SortStableFunc(all, func(a, b series) int { return cmp.Compare(b.duration(), a.duration()) })
	return all
}

// The lengths of a request and a reply in a failure, in bytes.
const longestRequest, longestReply = 110, 60

// String returns the request's method and contents.
func (x *exchange) String() string {
	method := x.request.Method
	return method[strings.LastIndexByte(method, '.')+1:] + " " + x.request.Brief(longestRequest)
}

func (x *exchange) hasEmptyReply() bool { return x.reply.Brief(longestReply) == "{}" }

// isOver reports whether the caller has got a reply or given up.
func (x *exchange) isOver() bool { return x.returned != nil || x.timeout != nil }

// isUnheard reports whether the call has timed out while its handler was running.
func (x *exchange) isUnheard() bool {
	return x.reply == nil && x.timeout != nil && x.timeout.Text == trace.HandlerRunning
}

// outcome returns a text such as "{Err:1} after 0.8s".
func (x *exchange) outcome() string {
	switch {
	case x.isUnheard():
		return "no reply (the handler doesn't return)"
	case x.reply == nil:
		return "no reply"
	}
	text := x.reply.Brief(longestReply)
	if x.hasEmptyReply() {
		text = "an empty reply"
	}
	if took := x.reply.At - x.arrived; took >= 100*ms {
		text += fmt.Sprintf(" after %.1fs", took.Seconds())
	}
	if x.returned == nil && x.timeout != nil {
		text += " (which doesn't arrive in time)"
	}
	return text
}
