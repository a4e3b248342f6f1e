package linear

import (
	"fmt"
	"strings"
	"text/tabwriter"

	"distlabs/labrpc/trace"
)

const (
	minRows     = 4 // calls since the beginning of a table, if there are so many
	recentRows  = 6 // the latest calls that a table may show; earlier ones appear only if the message names them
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

// table shows the calls that the message names, and recent ones that may have changed the
// object.
func (e *explanation[S, I, O]) table() []string {
	calls := e.since(e.from)
	var b strings.Builder
	out := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	for i, r := range calls {
		if e.remark(r) != "" || e.changes[r] && i >= len(calls)-recentRows {
			fmt.Fprintln(out, e.row(r))
		}
	}
	out.Flush() // a strings.Builder returns no errors
	lines := []string{e.beginning(e.from)}
	for line := range strings.Lines(b.String()) {
		lines = append(lines, strings.TrimRight(line, " \n"))
	}
	return lines
}

// length returns the number of calls that since returns.
func (e *explanation[S, I, O]) length(c cut[S, I, O]) int {
	return len(c.pending()) + e.begun - c.begun
}

// since returns the calls that were open at a cut or began after it, up to the wrong
// return, in the order in which they began.
func (e *explanation[S, I, O]) since(c cut[S, I, O]) []*record[I, O] {
	calls := c.pending()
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
	if len(states) > 3 {
		states = []string{fmt.Sprintf("in one of %d states", len(states))}
	}
	when := "Initially"
	if c.next > 0 {
		when = "At " + trace.Seconds(e.events[c.next-1].at())
	}
	return fmt.Sprintf("%s, %s is %s.", when, e.key, strings.Join(states, " or "))
}

func (e *explanation[S, I, O]) row(r *record[I, O]) string {
	end := trace.Seconds(r.returnedAt)
	out := short(e.model.Output(r.in, r.out))
	if r.open(e.horizon) {
		end, out = "…", notReturned
	}
	return fmt.Sprintf("client %d\t%s\t%s to %s\t%s%s",
		r.client, short(e.model.Input(r.in)), trace.Seconds(r.calledAt), end, out, e.remark(r))
}
