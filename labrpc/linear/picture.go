package linear

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"time"

	"distlabs/labrpc/trace"
)

const (
	pictureCalls  = 60 // a picture shows at most this many calls if possible
	earlierFaults = 5  // faults shown from before the first call
)

// draw writes a diagram of the last calls before the wrong return and of the faults at that
// time. Each client has a lane with a bar for each call, from its beginning to its return. The
// same history always gives the same picture.
func (e *explanation[S, I, O]) draw(w io.Writer, faults []fault) error {
	from := e.window()
	shown := make(map[*record[I, O]]bool)
	for _, r := range e.since(from) {
		shown[r] = !r.open(e.horizon) || e.changes[r] // other calls have neither a result nor an effect
	}
	for _, r := range e.proof.calls {
		shown[r] = true
	}
	var p picture
	running := make(map[*record[I, O]]lane)
	for _, event := range e.events[:e.wrong+1] {
		r := event.record
		switch {
		case !shown[r]:
		case event.returns:
			label := "→ " + short(e.model.Output(r.in, r.out))
			proves := e.remark(r) != ""
			p.add(running[r], proves, trace.Event{At: event.at(), Kind: trace.State, Key: "call", Label: label})
			delete(running, r)
		default:
			l := lane{r.client, fmt.Sprintf("client %d", r.client)}
			for n := 2; slices.Contains(slices.Collect(maps.Values(running)), l); n++ {
				l.name = fmt.Sprintf("client %d (%d)", r.client, n) // a client with several calls at a time
			}
			running[r] = l
			label := short(e.model.Input(r.in))
			p.add(l, false, trace.Event{At: event.at(), Kind: trace.State, Key: "call", Value: e.role(r), Label: label})
		}
	}
	begin, end := p[0].At, e.call.returnedAt
	byTime := func(f fault, t time.Duration) int { return cmp.Compare(f.at, t) }
	first, _ := slices.BinarySearchFunc(faults, begin, byTime)
	for _, f := range faults[max(0, first-earlierFaults):] {
		if f.at <= end {
			p.add(lane{noClient, f.lane}, false, f.event())
		}
	}
	violation := trace.Event{At: end, Kind: trace.Violation, Node: trace.Nobody, Key: Linearizable, Text: e.text()}
	return trace.WriteHTML(w, p.trace(violation), trace.HTMLOptions{
		Title: "Calls on " + e.key,
		About: e.beginning(from) + " Each bar shows one client call, from when it started to when it returned."})
}

// window returns the cut at which the picture begins. This is the first one that leaves at most pictureCalls calls,
// unless the picture would then not prove the violation.
func (e *explanation[S, I, O]) window() cut[S, I, O] {
	for _, c := range e.cuts {
		if c.next < e.proof.from.next && e.length(c) <= pictureCalls && e.newProver().isStart(c) {
			return c
		}
	}
	return e.proof.from
}

// role describes a call in the legend.
func (e *explanation[S, I, O]) role(r *record[I, O]) string {
	switch {
	case r == e.call:
		return "fits no order"
	case slices.Contains(e.contrary, r):
		return "contradicts it"
	case r.open(e.horizon):
		return notReturned
	}
	return "another call"
}

// at returns the virtual time of an event.
func (e event[I, O]) at() time.Duration {
	if e.returns {
		return e.record.returnedAt
	}
	return e.record.calledAt
}

// event returns the event that shows a fault.
func (f fault) event() trace.Event {
	e := trace.Event{At: f.at, Kind: trace.Note, Text: f.what}
	switch {
	case f.lane == networkLane:
		e.Kind = trace.Partition
	case f.what == string(trace.Crash), f.what == string(trace.Restart):
		e.Kind, e.Text = trace.Kind(f.what), ""
	}
	return e
}

// A lane is a column of a picture.
type lane struct {
	client int // or noClient for a node
	name   string
}

const noClient = -1

// A sign is an event in a lane.
type sign struct {
	trace.Event
	lane   lane
	proves bool // it is evidence of the violation
}

type picture []sign

func (p *picture) add(l lane, proves bool, e trace.Event) {
	*p = append(*p, sign{
		Event:  e,
		lane:   l,
		proves: proves,
	})
}

// trace returns the events in the order of time, with the violation at the end. Nodes come first,
// and then the clients. Events of the network and the test have no lane.
func (p picture) trace(violation trace.Event) (t trace.Trace) {
	var lanes []lane
	for _, e := range p {
		if !slices.Contains(lanes, e.lane) && e.lane.name != networkLane && e.lane.name != testLane {
			lanes = append(lanes, e.lane)
		}
	}
	slices.SortFunc(lanes, func(a, b lane) int {
		return cmp.Or(cmp.Compare(a.client, b.client), cmp.Compare(a.name, b.name))
	})
	for _, l := range lanes {
		t.Header.Nodes = append(t.Header.Nodes, l.name)
	}
	slices.SortStableFunc(p, func(a, b sign) int { return cmp.Compare(a.At, b.At) })
	for _, e := range p {
		e.ID = int64(len(t.Events) + 1)
		e.Node = slices.Index(lanes, e.lane)
		if e.proves {
			t.Header.Evidence = append(t.Header.Evidence, e.ID)
		}
		t.Events = append(t.Events, e.Event)
	}
	violation.ID = int64(len(t.Events) + 1)
	t.Events = append(t.Events, violation)
	return t
}
