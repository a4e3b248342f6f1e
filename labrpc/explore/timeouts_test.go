package explore

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/trace"
)

// A recording builds the trace of a run in which node 0 calls others.
type recording struct {
	events []trace.Event
	now    time.Duration
}

func (r *recording) add(e trace.Event) trace.Event {
	e.ID, e.At = int64(len(r.events))+1, r.now
	r.events = append(r.events, e)
	return e
}

func (r *recording) send(to int, method string) trace.Event {
	call := int64(len(r.events)) + 1
	return r.add(trace.Event{Kind: trace.Send, To: to, Call: call, Method: "Node." + method, Payload: trace.Rendered("1")})
}

func (r *recording) arrive(sent trace.Event) {
	r.add(trace.Event{Kind: trace.Deliver, Node: sent.To, To: sent.To, Call: sent.Call, Method: sent.Method, Cause: sent.ID})
}

// fail lets some calls time out together.
func (r *recording) fail(sent ...trace.Event) {
	r.now += time.Second
	for _, e := range sent {
		r.add(trace.Event{Kind: trace.Timeout, To: e.To, Call: e.Call, Method: e.Method, Cause: e.ID})
	}
}

func TestStoryHasTheTimeoutsThatANodeActedOn(t *testing.T) {
	for _, c := range []struct {
		name string
		run  func(r *recording)
		want []string
	}{{
		name: "it gives up after three attempts",
		run: func(r *recording) {
			for range 3 {
				r.fail(r.send(1, "Grant"))
			}
			r.arrive(r.send(2, "Grant"))
		},
		want: []string{"a: its call to b timed out (3 times): Grant 1", "a → c: Grant 1"},
	}, {
		name: "it changes its state",
		run: func(r *recording) {
			r.fail(r.send(1, "Ping"))
			r.add(trace.Event{Kind: trace.State, Key: "successor", Value: "c"})
		},
		want: []string{"a: its call to b timed out: Ping 1; a: successor c"},
	}, {
		name: "it has waited for several calls",
		run: func(r *recording) {
			r.fail(r.send(1, "Prepare"), r.send(2, "Prepare"))
			r.arrive(r.send(1, "Commit"))
		},
		want: []string{"a: its calls to b and c timed out: Prepare 1", "a → b: Commit 1"},
	}, {
		name: "it sleeps before it acts",
		run: func(r *recording) {
			r.fail(r.send(1, "Prepare"))
			r.now += 100 * time.Millisecond
			r.arrive(r.send(2, "Commit"))
		},
		want: []string{"a: its call to b timed out: Prepare 1", "a → c: Commit 1"},
	}, {
		name: "it only retries a lost request",
		run: func(r *recording) {
			r.fail(r.send(1, "Grant"))
			r.arrive(r.send(1, "Grant"))
		},
		want: []string{"a → b: Grant 1"},
	}, {
		name: "its retry is executed a second time",
		run: func(r *recording) {
			first := r.send(1, "Add")
			r.arrive(first)
			r.fail(first)
			r.arrive(r.send(1, "Add"))
		},
		want: []string{"a → b: Add 1", "a: its call to b timed out: Add 1", "a → b: Add 1"},
	}, {
		name: "a timer sends heartbeats while earlier ones fail",
		run: func(r *recording) {
			sent := r.send(1, "Heartbeat")
			for range 10 {
				next := r.send(1, "Heartbeat")
				r.fail(sent)
				sent = next
				r.now += 50 * time.Millisecond
			}
			r.arrive(r.send(2, "Heartbeat"))
		},
		want: []string{"a → c: Heartbeat 1"},
	}} {
		t.Run(c.name, func(t *testing.T) {
			var r recording
			c.run(&r)
			whole := trace.Trace{Header: trace.Header{Nodes: []string{"a", "b", "c"}}, Events: r.events}
			short, _, _ := new(Scheduler).Trace(whole, nil, nil, nil)
			var got []string
			for _, step := range Story(short) {
				got = append(got, strings.Join(step.Sentences(), "; "))
			}
			require.Equal(t, c.want, got)
		})
	}
}
