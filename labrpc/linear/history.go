package linear

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"distlabs/labrpc"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/trace"
)

// A History records when calls begin and return.
//
// Each of these events gets the next number of a counter, and the numbers define
// the order of the events. Virtual time is only recorded for messages, because many
// events can happen at the same virtual time.
//
// Recording takes less than a microsecond. It does not synchronize the clients for
// the race detector, which therefore still finds races between them.
type History[S comparable, I any, O comparable] struct {
	model Model[S, I, O] // immutable
	now   func() time.Duration

	// Explain, if not nil, returns further lines for the violation of an object at a time. It is not
	// called for a result that was right earlier.
	Explain func(key string, at time.Duration) []string

	// ExplainStale is like Explain, but is called only for a result that was right earlier. Its lines come first.
	ExplainStale func(key string, at time.Duration) []string

	// Illustrate, if not nil, adds what the picture of an object's violation should show; see [trace.RuleError.Mark].
	Illustrate func(b *trace.RuleError, key string)

	last atomic.Int64 // the number of the latest event

	name    func(labrpc.NodeID) string // returns a node's name; set by Watch
	replies replies                    // empty without Watch

	mu      sync.Mutex
	clients map[int]*Client[S, I, O] // guarded by mu

	marking sync.Mutex
	faults  []fault // guarded by marking
}

// NewHistory returns an empty history of objects that behave like m. now must
// return the virtual time.
func NewHistory[S comparable, I any, O comparable](m Model[S, I, O], now func() time.Duration) *History[S, I, O] {
	if m.Input == nil {
		m.Input = func(in I) string { return fmt.Sprint(in) }
	}
	if m.Output == nil {
		m.Output = func(_ I, out O) string { return fmt.Sprint(out) }
	}
	if m.State == nil {
		m.State = func(s S) string { return fmt.Sprint(s) }
	}
	return &History[S, I, O]{model: m, now: now, clients: make(map[int]*Client[S, I, O])}
}

// A Client records the calls of one client. Its methods may be called concurrently.
type Client[S comparable, I any, O comparable] struct {
	h      *History[S, I, O]
	number int

	mu      sync.Mutex
	records []*record[I, O] // guarded by mu
}

// A record is one call.
type record[I, O any] struct {
	client     int
	key        string
	in         I
	out        O
	call, ret  int64 // the numbers of its events; ret is 0 while the call is open
	calledAt   time.Duration
	returnedAt time.Duration
	reply      *reply // the latest reply when the call began, and later the one that made it return; may be nil
}

// atEnd is larger than the number of any event.
const atEnd = math.MaxInt64

// open reports whether the call has not returned up to the event with this number.
func (r *record[I, O]) open(number int64) bool { return r.ret == 0 || r.ret > number }

// A fault is an event other than a call, such as a crash. The picture shows it.
type fault struct {
	at         time.Duration
	lane, what string
}

// The lanes of faults that belong to no node.
const (
	networkLane = "network"
	testLane    = "test"
)

// Client returns the client with this number. Call it once for each client, before
// the clients start: it takes a lock, which would hide races between clients from
// the race detector.
func (h *History[S, I, O]) Client(number int) *Client[S, I, O] {
	h.mu.Lock()
	defer h.mu.Unlock()
	c := h.clients[number]
	if c == nil {
		c = &Client[S, I, O]{h: h, number: number}
		h.clients[number] = c
	}
	return c
}

// Mark adds an event at the present time to the picture of the history, such as a
// fault that the test causes. lane is the name of the line that shows it.
func (h *History[S, I, O]) Mark(lane, what string) {
	h.mark(fault{at: h.now(), lane: lane, what: what})
}

func (h *History[S, I, O]) mark(f fault) {
	h.marking.Lock()
	defer h.marking.Unlock()
	h.faults = append(h.faults, f)
}

// An Op is a call that has begun.
type Op[S comparable, I any, O comparable] struct {
	c *Client[S, I, O]
	r *record[I, O]
}

// Begin records that the client calls the object key. It must be called before the
// call itself.
func (c *Client[S, I, O]) Begin(key string, in I) Op[S, I, O] {
	r := &record[I, O]{client: c.number, key: key, in: in, calledAt: c.h.now(), reply: c.h.replies.latest()}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.records = append(c.records, r)
	r.call = c.h.number()
	return Op[S, I, O]{c, r}
}

// End records that the call has returned out. A call without End is open: it may
// have taken effect at any time after it began, or not at all.
func (o Op[S, I, O]) End(out O) {
	number := o.c.h.number()
	at := o.c.h.now()
	reply := o.c.h.replies.latest()
	o.c.mu.Lock()
	defer o.c.mu.Unlock()
	if !o.r.open(atEnd) {
		panic("linear: a call on " + o.r.key + " ended twice")
	}
	o.r.ret = number
	o.r.out = out
	o.r.returnedAt = at
	if reply == o.r.reply {
		reply = nil // it arrived before the call began
	}
	o.r.reply = reply
}

// number returns the next number. The race detector must not take the counter for a
// synchronization of the clients.
func (h *History[S, I, O]) number() int64 {
	hide()
	defer unhide()
	return h.last.Add(1)
}

// Len returns the number of calls that have begun.
func (h *History[S, I, O]) Len() int { return len(h.calls()) }

// Open describes the calls that have not returned, in the order in which they
// began, for example "client 3's Get(x), called at 1.204s".
func (h *History[S, I, O]) Open() []string {
	var open []string
	for _, r := range h.calls() {
		if r.open(atEnd) {
			input := h.model.Input(r.in)
			open = append(open, fmt.Sprintf("client %d's %s, called at %s", r.client, input, trace.Seconds(r.calledAt)))
		}
	}
	return open
}

// sortedFaults returns the faults in the order of time.
func (h *History[S, I, O]) sortedFaults() []fault {
	h.marking.Lock()
	defer h.marking.Unlock()
	return slices.SortedStableFunc(slices.Values(h.faults), func(a, b fault) int { return cmp.Compare(a.at, b.at) })
}

// calls returns copies of all records, in the order in which the calls began.
func (h *History[S, I, O]) calls() []*record[I, O] {
	h.mu.Lock()
	defer h.mu.Unlock()
	var all []*record[I, O]
	for _, c := range h.clients {
		c.mu.Lock()
		for _, r := range c.records {
			copied := *r
			all = append(all, &copied)
		}
		c.mu.Unlock()
	}
	slices.SortFunc(all, func(a, b *record[I, O]) int { return int(a.call - b.call) })
	return all
}

// PictureFile is the name of the picture of an illegal history, among the files of
// the failed run.
const PictureFile = "history.html"

// CallsChecked is the key in a run's counts for the number of checked calls.
const CallsChecked = "calls checked"

// Watch checks the history at the end of the run w, unless the run has already
// failed. An illegal history fails the run, and one that cannot be decided makes it
// undecided. The picture also shows the crashes, restarts, partitions and notes of
// the run from now on.
func (h *History[S, I, O]) Watch(w *simtest.World) {
	h.name = w.NodeName
	w.Check(trace.CheckerFunc(h.observe))
	w.AfterRun(func() error {
		report := h.Check()
		w.Count(CallsChecked, int64(report.Calls))
		if report.Picture != nil {
			w.Artifact(PictureFile, report.Picture)
		}
		if report.Breach != nil {
			return report.Breach
		}
		return nil
	})
}

// observe adds the faults and the replies of a run. It reports no violations.
func (h *History[S, I, O]) observe(e *trace.Event) *trace.RuleError {
	f := fault{at: e.At, lane: networkLane, what: e.Text}
	h.replies.observe(e)
	switch e.Kind {
	case trace.Note:
		f.lane = testLane
	case trace.Partition:
	case trace.Crash:
		f.lane, f.what = h.name(labrpc.NodeID(e.Node)), "crash"
	case trace.Restart:
		f.lane, f.what = h.name(labrpc.NodeID(e.Node)), "restart"
	default:
		return nil
	}
	h.mark(f)
	return nil
}
