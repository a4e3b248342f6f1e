package linear

import (
	"fmt"
	"io"
	"slices"
	"sort"
	"strings"

	"distlabs/labrpc"
	"distlabs/labrpc/about"
	"distlabs/labrpc/trace"
)

var whyOrder = trace.Explained(trace.Rule{
	Name:   Linearizable,
	Kind:   trace.Safety,
	Async:  true,
	Source: "Herlihy and Wing, 1990",
	Statement: "Client calls must be linearizable: each call must appear to take effect at a single instant between " +
		"when it starts and when it returns.",
})[Linearizable]

const (
	whyOpen  = "A call that has not returned may or may not have taken effect, so the checker has to try both."
	whyLimit = "This is a limitation of the checker and says nothing about the program being tested."
)

// violation returns the violation of an object that is not legal, and its picture if
// there is one.
func (o *object[S, I, O]) violation(faults []fault) (b *trace.RuleError, picture func(io.Writer) error) {
	switch {
	case o.verdict == Illegal:
		e, err := o.explain()
		if err == nil {
			b = &trace.RuleError{
				Rule:     Linearizable,
				Text:     e.text(),
				Why:      whyOrder,
				At:       e.call.returnedAt,
				Detail:   e.table(),
				Evidence: e.evidence(),
			}
			e.mark(b)
			return b, func(w io.Writer) error { return e.draw(w, faults) }
		}
		text := fmt.Sprintf("there is no valid order for the %d calls on %s. Too many of them overlap to tell which one is wrong.",
			len(o.calls), o.key)
		return &trace.RuleError{Rule: Linearizable, Why: whyOrder, Text: text}, nil
	case o.undecidedByOpen():
		text := fmt.Sprintf("%d of the %d calls on %s have not returned. That is too many for the checker to decide "+
			"whether the other results are correct.",
			o.open, len(o.calls), o.key)
		return &trace.RuleError{Rule: CallsReturn, Why: whyOpen, Undecided: true, Text: text}, nil
	}
	text := fmt.Sprintf("the checker cannot decide whether there is a valid order for the %d calls on %s: %v",
		len(o.calls), o.key, o.why)
	return &trace.RuleError{Rule: Linearizable, Why: whyLimit, Undecided: true, Text: text}, nil
}

const (
	maxTried = 16 // possible outputs that are tried instead of the wrong one
	maxNamed = 3  // right outputs in a message
	maxFreed = 8  // calls that findContrary tries to do without
)

// An explanation describes why the calls of an illegal object fit no order.
type explanation[S comparable, I any, O comparable] struct {
	*object[S, I, O]
	left int // the steps that the search may still take

	call     *record[I, O]          // whose return fits no order
	begun    int                    // the number of calls that had begun by then
	cuts     []cut[S, I, O]         // earlier points, in order, at which every running call outlasts the wrong one
	changes  map[*record[I, O]]bool // the calls that may have changed the object
	expected []string               // right outputs instead of the wrong one
	more     bool                   // there may be further right outputs
	contrary []*record[I, O]        // the calls whose results exclude the wrong one, as far as they are known
	from     cut[S, I, O]           // the last cut before these calls
	proof    proof[S, I, O]
}

// explain goes through the object's events once more, up to the wrong return.
func (o *object[S, I, O]) explain() (*explanation[S, I, O], error) {
	e := &explanation[S, I, O]{
		object:  o,
		call:    o.events[o.wrong].record,
		left:    effort + perCall*len(o.calls),
		changes: make(map[*record[I, O]]bool),
	}
	if o.model.ReadOnly == nil {
		e.left *= recheck
	}
	s := newSearch(o.model, o.horizon, &e.left)
	s.blank = e.call
	running := 0 // calls that have begun and return before the wrong one
	var outputs []O
	var beforeCall cut[S, I, O]
	for i, event := range o.events[:o.wrong] {
		if running == 0 {
			e.cuts = append(e.cuts, s.cut(i, e.begun))
		}
		if event.record == e.call {
			beforeCall = s.cut(i, e.begun)
		}
		e.changes[event.record] = e.changes[event.record] || s.changes(event.record)
		if _, err := s.next(event); err != nil {
			return nil, err
		}
		if event.returns {
			running--
		} else if e.begun++; !event.record.open(e.call.ret) {
			running++
		}
		if event.number >= e.call.call {
			outputs = s.outputs(e.call, outputs)
		}
	}
	for _, out := range outputs {
		text := short(o.model.Output(e.call.in, out))
		if e.right(beforeCall, out) && !slices.Contains(e.expected, text) {
			e.expected = append(e.expected, text)
		}
	}
	e.more = len(e.expected) > maxNamed || len(outputs) == maxTried
	missed := e.findMissed()
	e.from = e.recent(missed)
	if missed != nil {
		o.stale = true
		e.contrary = []*record[I, O]{missed}
	} else {
		e.contrary = e.findContrary()
	}
	e.proof = e.prove()
	return e, nil
}

// changes reports whether a call could change the object now.
func (s *search[S, I, O]) changes(r *record[I, O]) bool {
	const some = 8
	return slices.ContainsFunc(s.configs[:min(some, len(s.configs))], func(c config[S]) bool {
		next, _ := s.model.Step(c.state, r.in)
		return next != c.state
	})
}

// outputs appends to outputs what r would return now in each possible configuration.
func (s *search[S, I, O]) outputs(r *record[I, O], outputs []O) []O {
	s.explore(s.configs, func(c config[S]) bool {
		_, out := s.model.Step(c.state, r.in)
		if len(outputs) < maxTried && !slices.Contains(outputs, out) {
			outputs = append(outputs, out)
		}
		return len(outputs) < maxTried
	})
	return outputs
}

// right reports whether there would be a valid order if the wrong call had returned
// out. The search resumes at from, which is before the call begins.
func (e *explanation[S, I, O]) right(from cut[S, I, O], out O) bool {
	better := *e.call
	better.out = out
	events := slices.Clone(e.events[from.next : e.wrong+1])
	for i := range events {
		if events[i].record == e.call {
			events[i].record = &better
		}
	}
	return e.fit(from, events)
}

// findContrary returns calls without whose results the wrong one would fit. It goes
// through the latest calls from the earliest on, and treats each of them as open unless
// the wrong one would then fit.
func (e *explanation[S, I, O]) findContrary() (contrary []*record[I, O]) {
	events := slices.Clone(e.events[e.from.next : e.wrong+1])
	var returned []*record[I, O]
	for _, event := range events[:len(events)-1] {
		if event.returns {
			returned = append(returned, event.record)
		}
	}
	for _, r := range returned[max(0, len(returned)-maxFreed):] {
		open := *r
		open.ret = 0
		var without []event[I, O]
		for _, event := range events {
			if event.record == r && event.returns {
				continue
			}
			if event.record == r {
				event.record = &open
			}
			without = append(without, event)
		}
		if e.fit(e.from, without) {
			contrary = append(contrary, r)
		} else if e.left > 0 {
			events = without
		}
	}
	return contrary
}

// findMissed returns the latest call before whose return the wrong call would have had
// to begin in order to fit. It returns nil if the wrong call never fits.
func (e *explanation[S, I, O]) findMissed() *record[I, O] {
	var returns []int // the indexes of the returns before the wrong call
	for i, event := range e.events {
		if event.number > e.call.call {
			break
		}
		if event.returns {
			returns = append(returns, i)
		}
	}
	// An earlier beginning allows more orders. So search backwards in growing steps,
	// then with a binary search.
	for back, late := 1, len(returns); late > 0; back *= 2 {
		i := max(0, len(returns)-back)
		if e.fitsFrom(returns[i]) {
			n := sort.Search(late-i-1, func(n int) bool { return !e.fitsFrom(returns[i+1+n]) })
			return e.events[returns[i+n]].record
		}
		late = i
	}
	return nil
}

// fitsFrom reports whether there would be a valid order if the wrong call had begun
// just before the event with this index.
func (e *explanation[S, I, O]) fitsFrom(moved int) bool {
	next := sort.Search(len(e.cuts), func(i int) bool { return e.cuts[i].next > moved })
	from := e.cuts[next-1]
	begins := func(event event[I, O]) bool { return event.record == e.call && !event.returns }
	events := slices.DeleteFunc(slices.Clone(e.events[from.next:e.wrong+1]), begins)
	return e.fit(from, slices.Insert(events, moved-from.next, event[I, O]{record: e.call}))
}

// fit reports whether events fit an order after a cut.
func (e *explanation[S, I, O]) fit(from cut[S, I, O], events []event[I, O]) bool {
	s := newSearch(e.model, e.horizon, &e.left)
	s.resume(from)
	at, err := s.run(events)
	return err == nil && at == len(events)
}

// text describes the wrong call and those that exclude its result.
func (e *explanation[S, I, O]) text() string {
	text := e.described(e.call, "returned")
	if len(e.contrary) > 0 {
		var others []string
		for _, r := range e.contrary[:min(maxNamed, len(e.contrary))] {
			others = append(others, e.described(r, "had returned"))
		}
		text += ", although " + strings.Join(others, " and ") + "."
	} else {
		text += ". No ordering of the calls gives this result."
	}
	if len(e.expected) > 0 {
		text += " Expected " + strings.Join(e.expected[:min(maxNamed, len(e.expected))], " or ")
		if e.more {
			text += " or another result"
		}
		text += "."
	}
	return text
}

// described returns a call and its result, such as "client 3's Get(x) returned 7 from
// server 1 at 1.204s".
func (e *explanation[S, I, O]) described(r *record[I, O], returned string) string {
	from := ""
	if reply := r.source(); reply != nil {
		from = " from " + e.name(labrpc.NodeID(reply.From))
	}
	input, output := short(e.model.Input(r.in)), short(e.model.Output(r.in, r.out))
	return fmt.Sprintf("client %d's %s %s %s%s at %s",
		r.client, input, returned, output, from, trace.Seconds(r.returnedAt))
}

// mark shows the wrong result in the row of the node that has received it, and marks the calls that exclude each other
// in the nodes' logs.
func (e *explanation[S, I, O]) mark(b *trace.RuleError) {
	if reply := e.call.source(); reply != nil {
		call := fmt.Sprintf("client %d's %s", e.call.client, short(e.model.Input(e.call.in)))
		b.Mark(about.Value(reply.To, call, short(e.model.Output(e.call.in, e.call.out))))
		if len(e.expected) > 0 {
			b.Mark(about.Value(reply.To, "expected", strings.Join(e.expected[:min(maxNamed, len(e.expected))], " or ")))
		}
	}
	for _, r := range e.contrary[:min(maxNamed, len(e.contrary))] {
		b.Mark(about.Command(about.EveryNode, e.model.Input(r.in)))
	}
}

// evidence returns the IDs of the replies with the results that exclude each other. The last ID belongs to the wrong
// call.
func (e *explanation[S, I, O]) evidence() (ids []int64) {
	for _, r := range append(slices.Clone(e.contrary), e.call) {
		if reply := r.source(); reply != nil {
			ids = append(ids, reply.ID)
		}
	}
	return ids
}

// remark returns the mark of a call in the table and the picture, or "".
func (e *explanation[S, I, O]) remark(r *record[I, O]) string {
	switch {
	case r == e.call:
		return "  ← fits no order"
	case slices.Contains(e.contrary, r):
		return "  ← contradicts it"
	}
	return ""
}

// short shortens a text in the middle, because appended values are at the end.
func short(s string) string {
	const most = 60
	runes := []rune(s)
	if len(runes) <= most {
		return s
	}
	return string(runes[:most/3]) + "…" + string(runes[len(runes)-most*2/3+1:])
}
