package linear

import (
	"fmt"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"distlabs/labrpc/trace"
)

const (
	minRows     = 4 // calls since the beginning of a table, if there are so many
	maxRows     = 6 // with its first line, the table then fits on a failure screen
	notReturned = "not returned"
)

// recent returns the last cut that is early enough for a table with the missed call, if
// there is one.
func (e *explanation[S, I, O]) recent(missed *record[I, O]) cut[S, I, O] {
	from := e.cuts[0]
	for _, c := range e.cuts {
		if e.length(c) >= minRows && (missed == nil || e.events[c.next].number <= missed.call) {
			from = c
		}
	}
	return from
}

// table shows the proof. If that has too many calls, the table says so, and shows the calls
// that the message names and the latest others.
func (e *explanation[S, I, O]) table() []string {
	lines := []string{e.beginning(e.proof.from)}
	calls := e.proof.calls
	if len(calls) > maxRows {
		calls = e.excerpt(calls, maxRows-1)
		lines = append(lines, fmt.Sprintf("%d more calls are missing from this table. See %s for all of them.",
			len(e.proof.calls)-len(calls), PictureFile))
	}
	order := e.orderOfTies(calls)
	if order != nil {
		lines[0] += " The numbers after # give the order of events."
	}
	var b strings.Builder
	out := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	for _, r := range calls {
		fmt.Fprintln(out, e.row(r, order))
	}
	out.Flush() // a strings.Builder returns no errors
	for line := range strings.Lines(b.String()) {
		lines = append(lines, strings.TrimRight(line, " \n"))
	}
	return lines
}

// excerpt returns a number of the calls. It leaves out the earliest ones, and keeps those that the message names
// if it can.
func (e *explanation[S, I, O]) excerpt(calls []*record[I, O], most int) []*record[I, O] {
	surplus := len(calls) - most
	var kept []*record[I, O]
	for _, r := range calls {
		if surplus > 0 && e.remark(r) == "" {
			surplus--
		} else {
			kept = append(kept, r)
		}
	}
	for len(kept) > most {
		i := slices.IndexFunc(kept, func(r *record[I, O]) bool { return r != e.call })
		kept = slices.Delete(kept, i, i+1)
	}
	return kept
}

// orderOfTies returns the sorted numbers of the calls' events if their times don't show which calls overlap, and nil
// otherwise. In a short run, most events happen in the same millisecond.
func (e *explanation[S, I, O]) orderOfTies(calls []*record[I, O]) (numbers []int64) {
	tied := false
	for _, r := range calls {
		numbers = append(numbers, r.call)
		if r.open(e.horizon) {
			continue
		}
		numbers = append(numbers, r.ret)
		for _, other := range calls {
			inTurn := other.client == r.client && (other.call > r.ret || !other.open(r.call))
			tied = tied || other != r && !inTurn && trace.Seconds(other.calledAt) == trace.Seconds(r.returnedAt)
		}
	}
	if !tied {
		return nil
	}
	slices.Sort(numbers)
	return numbers
}

// length returns the number of calls that since returns.
func (e *explanation[S, I, O]) length(c cut[S, I, O]) int {
	return len(c.running()) + e.begun - c.begun
}

// since returns the calls that were open at a cut or began after it, up to the wrong
// return, in the order in which they began.
func (e *explanation[S, I, O]) since(c cut[S, I, O]) []*record[I, O] {
	calls := c.running()
	for _, event := range e.events[c.next:e.wrong] {
		if !event.returns {
			calls = append(calls, event.record)
		}
	}
	return calls
}

// beginning describes the state of the object at a cut.
func (e *explanation[S, I, O]) beginning(c cut[S, I, O]) string {
	var states []string
	for _, s := range c.states() {
		states = append(states, short(e.model.State(s)))
	}
	when := "Initially"
	if c.next > 0 {
		when = "At " + trace.Seconds(e.events[c.next-1].at())
	}
	return fmt.Sprintf("%s, %s is %s.", when, e.key, strings.Join(states, " or "))
}

// row returns the row of a call. order is the result of orderOfTies.
func (e *explanation[S, I, O]) row(r *record[I, O], order []int64) string {
	when := func(at time.Duration, number int64) string {
		if order == nil {
			return trace.Seconds(at)
		}
		return fmt.Sprintf("%s #%d", trace.Seconds(at), 1+slices.Index(order, number))
	}
	end, out := "…", notReturned
	if !r.open(e.horizon) {
		end, out = when(r.returnedAt, r.ret), short(e.model.Output(r.in, r.out))
	}
	return fmt.Sprintf("client %d\t%s\t%s to %s\t%s%s",
		r.client, short(e.model.Input(r.in)), when(r.calledAt, r.call), end, out, e.remark(r))
}
