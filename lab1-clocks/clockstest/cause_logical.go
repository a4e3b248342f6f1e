package clockstest

import (
	"distlabs/lab1-clocks/clocksapi"
	"distlabs/labrpc/about"
	"distlabs/labrpc/trace"
)

// notLater explains why event b, which happened after a, must have a larger time. The rule is [ProcessOrder] if both
// are events of one process, and [MessageOrder] otherwise.
func notLater(a, b Event[clocksapi.Stamp]) *trace.RuleError {
	rule := MessageOrder
	if a.Process == b.Process {
		rule = ProcessOrder
	}
	out := broken(rule,
		"%s at Lamport time %d, and then %s at Lamport time %d; the later event must have the larger time",
		a.what(), a.stating("earlier event", a.Stamp.Time), b.what(), b.stating("later event", b.Stamp.Time))
	out.Nodes = []int{a.Process, b.Process}
	out.Evidence = []int64{a.Trace, b.Trace}
	return out
}

// wrongRelation explains that the vectors of the events a and b have the relation got, and not want.
func wrongRelation(a, b Event[clocksapi.Vector], got, want clocksapi.Order) *trace.RuleError {
	out := broken(HappensBefore, "%s with the timestamp %s, and %s with the timestamp %s; the true relation between "+
		"these events is %q, but their vectors say %q",
		a.what(), a.stating("first event", stampText(a.Stamp, b.Stamp)),
		b.what(), b.stating("second event", stampText(b.Stamp, a.Stamp)), want, got)
	out.Nodes = []int{a.Process, b.Process}
	out.Evidence = []int64{a.Trace, b.Trace}
	return out
}

// Miscounted returns the violation of [EveryEventCounts] in which the events are sorted by
// their numbers, and got is in the place of want.
func Miscounted(events int, want, got uint64) error {
	switch {
	case got == 0:
		return broken(EveryEventCounts, "a process had %d events at the same time, and one of them is numbered 0; "+
			"numbering starts at 1",
			about.With(events, about.Item(0, numbersState, 0)))
	case got < want:
		return broken(EveryEventCounts, "a process had %d events at the same time, and two of them are numbered %d",
			events, about.Item(0, numbersState, got))
	}
	return broken(EveryEventCounts,
		"a process had %d events at the same time, and none of them is numbered %d; the next number is %d",
		events, about.Missing(0, numbersState, want), got)
}
