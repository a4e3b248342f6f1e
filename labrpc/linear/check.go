package linear

import (
	"io"
	"slices"

	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// The rules that a history can violate.
const (
	// Linearizable: each call takes effect at one instant between its beginning and
	// its return. (Herlihy and Wing)
	Linearizable = "Linearizable"
	// CallsReturn is reported instead of Linearizable if so many calls are open that
	// the history cannot be decided. The run is then undecided and not failed, because
	// a call may be open for a good reason: its client has crashed, or the run has
	// ended. A test must check separately that calls return in time.
	CallsReturn = "CallsReturn"
)

// A Verdict is the result of a check.
type Verdict int

const (
	Legal   Verdict = iota // there is a valid order
	Illegal                // there is no valid order
	Unknown                // there are too many orders to try
)

// String returns the verdict in lower case.
func (v Verdict) String() string { return [...]string{"legal", "illegal", "unknown"}[v] }

// A Report is the result of a check with its explanation.
type Report struct {
	Verdict Verdict
	Calls   int              // the number of checked calls
	Keys    int              // the number of objects that they use
	Breach  *trace.RuleError // the violation; nil if Legal

	// Picture writes an HTML page with the last calls before the violation. It is nil
	// unless the verdict is Illegal and the first wrong call is known.
	Picture func(io.Writer) error
}

// A check may call Model.Step effort times, and perCall times more for each call.
// The limit is a number of steps and not a time, so that the verdict does not depend
// on the speed and load of the computer. A linearizable history takes about two steps
// a call, and a step takes about a microsecond.
const (
	effort  = 1_500_000
	perCall = 50

	// recheck is how many times as many steps a check may take to confirm its rejections.
	// Without Model.ReadOnly, each read has to be tried as a change too.
	recheck = 4
)

// Check checks each object of the history. Open calls may or may not have taken
// effect. Check must not run at the same time as the clients. It takes no virtual
// time.
func (h *History[S, I, O]) Check() *Report {
	calls := h.calls()
	left := effort + perCall*len(calls)
	leftToConfirm := recheck * left
	report := &Report{Calls: len(calls)}
	objects := objectsOf(&h.model, calls)
	report.Keys = len(objects)
	var worst *object[S, I, O] // the object to report, if any is not legal
	for _, o := range objects {
		if certain := o.decide(&left, true); !certain {
			o.decide(&leftToConfirm, false)
		}
		if o.verdict != Legal && (worst == nil || o.before(worst)) {
			worst = o
		}
	}
	if worst != nil {
		report.Verdict = worst.verdict
		worst.name = h.name
		report.Breach, report.Picture = worst.violation(h.sortedFaults())
		if h.Explain != nil && worst.verdict == Illegal && !worst.stale {
			report.Breach.Detail = append(report.Breach.Detail, h.Explain(worst.key, report.Breach.At)...)
		}
		if h.Illustrate != nil && worst.verdict == Illegal {
			h.Illustrate(report.Breach, worst.key)
		}
		if h.ExplainStale != nil && worst.verdict == Illegal && worst.stale {
			report.Breach.Detail = append(h.ExplainStale(worst.key, report.Breach.At), report.Breach.Detail...)
		}
	}
	return report
}

// An object is one key with its calls.
type object[S comparable, I any, O comparable] struct {
	model  *Model[S, I, O]
	key    string
	calls  []*record[I, O] // in the order in which they began
	events []event[I, O]   // the events of these calls, in order
	open   int             // the number of open calls
	name   func(labrpc.NodeID) string

	verdict Verdict
	wrong   int   // if Illegal: the index of the first return that fits no order
	horizon int64 // if Illegal: returns after this event are not needed to see that
	stale   bool  // if Illegal: the wrong result was right before the call began; set by explain
	why     error // if Unknown: the reason
}

// An event is the beginning or the return of a call.
type event[I, O any] struct {
	number  int64
	returns bool
	record  *record[I, O]
}

// objectsOf groups calls by object, in the order of the objects' first calls.
func objectsOf[S comparable, I any, O comparable](m *Model[S, I, O], calls []*record[I, O]) []*object[S, I, O] {
	byKey := make(map[string]*object[S, I, O])
	var objects []*object[S, I, O]
	for _, r := range calls {
		o := byKey[r.key]
		if o == nil {
			o = &object[S, I, O]{model: m, key: r.key}
			byKey[r.key] = o
			objects = append(objects, o)
		}
		o.calls = append(o.calls, r)
		if r.open(atEnd) {
			o.open++
		}
	}
	for _, o := range objects {
		o.events = eventsOf(o.calls)
	}
	return objects
}

// eventsOf returns the events of calls in order.
func eventsOf[I, O any](calls []*record[I, O]) []event[I, O] {
	events := make([]event[I, O], 0, 2*len(calls))
	for _, r := range calls {
		events = append(events, event[I, O]{number: r.call, returns: false, record: r})
		if !r.open(atEnd) {
			events = append(events, event[I, O]{number: r.ret, returns: true, record: r})
		}
	}
	slices.SortFunc(events, func(a, b event[I, O]) int { return int(a.number - b.number) })
	return events
}

// before reports whether o is to be reported rather than p: an illegal object before
// an unknown one, then the object with the earliest wrong return, or among unknown
// ones an object with open calls.
func (o *object[S, I, O]) before(p *object[S, I, O]) bool {
	if o.verdict != p.verdict {
		return o.verdict == Illegal
	}
	if o.verdict == Unknown {
		return o.open > 0 && p.open == 0
	}
	return o.events[o.wrong].number < p.events[p.wrong].number
}

// decide sets the object's verdict, and takes the steps that it uses from left. A hasty search is faster, but if it
// finds no order, the verdict may remain uncertain.
//
// If calls are open, each of them might take effect at any time, so there may be too many orders to try all. But in
// most histories, hardly any return needs several of them. So the search tries orders with few of them first.
func (o *object[S, I, O]) decide(left *int, hasty bool) (certain bool) {
	perRound := effort/3 + perCall*len(o.calls)
	if !hasty {
		perRound *= recheck
	}
	for _, most := range []int{1, 2, maxSlots} {
		share := min(*left, perRound)
		*left -= share
		s := newSearch(o.model, atEnd, &share)
		s.hasty = hasty
		at, complete, err := s.order(o.events, most)
		ended := err == nil && complete
		rejected := ended && at < len(o.events)
		if rejected && !s.discardedSpare {
			o.verdict = Illegal
			o.wrong, o.horizon = o.firstWrong(at, &share)
		}
		*left += max(0, share)
		if ended {
			return !rejected || !s.discardedSpare
		}
		o.why = err
	}
	o.verdict = Unknown
	return true
}

// firstWrong returns the first return that fits no order even if the later returns
// are unknown, and its number as the horizon. known is the first one that fits no
// order if all returns are known; the result is this one or the return of a call that
// was open at that time. If the search takes too many steps, firstWrong returns known.
func (o *object[S, I, O]) firstWrong(known int, left *int) (wrong int, horizon int64) {
	for at, e := range o.events[known:] {
		if !e.returns {
			continue
		}
		events := o.events[:known+at+1]
		n, err := newSearch(o.model, e.number, left).run(events)
		if err != nil {
			break
		}
		if n < len(events) {
			return known + at, e.number
		}
	}
	return known, atEnd
}

// undecidedByOpen reports whether an Unknown object could be decided without its open
// calls.
func (o *object[S, I, O]) undecidedByOpen() bool {
	if o.open == 0 {
		return false
	}
	left := effort/3 + perCall*len(o.calls)
	s := newSearch(o.model, atEnd, &left)
	s.hasty = true
	_, err := s.run(eventsOf(o.returned()))
	return err == nil
}

// returned returns the calls that are not open.
func (o *object[S, I, O]) returned() []*record[I, O] {
	if o.open == 0 {
		return o.calls
	}
	var rs []*record[I, O]
	for _, r := range o.calls {
		if !r.open(atEnd) {
			rs = append(rs, r)
		}
	}
	return rs
}
