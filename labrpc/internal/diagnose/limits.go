package diagnose

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"distlabs/labrpc/internal/goroutines"
	"distlabs/labrpc/internal/say"
	"distlabs/labrpc/trace"
)

// VirtualTime explains a run that has exceeded its limit of virtual time. repeats is the result of [Repeats].
func VirtualTime(limit time.Duration, repeats []string, inside []goroutines.Goroutine) Explanation {
	return Explanation{
		Text:   fmt.Sprintf("the test did not finish within %s of virtual time.", say.Span(limit)),
		Detail: append(Waiting(inside), repeats...),
		Why: `Either the test is waiting for something that never happens while timers keep firing, ` +
			`or its own steps take longer than the limit. (handout "Reading a failure")`,
	}
}

// RealTime explains a run that has exceeded its limit of real time, at the virtual time now.
func RealTime(limit, now time.Duration, inside []goroutines.Goroutine) Explanation {
	return Explanation{
		Text: fmt.Sprintf("the run was still going after %s of real time (%s of virtual time).",
			say.Span(limit), trace.Seconds(now)),
		Detail: Waiting(inside),
		Why:    "Long computations and loops with very short sleeps use a lot of real time. " + whyPolling,
	}
}

// BusyMachine explains a run that has had too little processor time to reach its limit.
func BusyMachine(had, elapsed, limit time.Duration, inside []goroutines.Goroutine) Explanation {
	return Explanation{
		Text: fmt.Sprintf("this machine was too busy: the run got only %s of CPU time in %s (its limit is %s).",
			say.Span(had), say.Span(elapsed.Round(time.Second)), say.Span(limit)),
		Detail: Waiting(inside),
		Why: "Run the test again when the machine is less busy. If you get the same result, a goroutine is " +
			"probably waiting for something outside the test.",
	}
}

// Events explains a run that has exceeded its limit of events. It lists what the nodes did in the newest events, and
// doesn't count the consequences of a call.
func Events(limit int64, newest []*trace.Event) Explanation {
	acts := make(map[string]int)
	total := 0
	for _, e := range newest {
		act := ""
		switch {
		case e.Reply:
		case e.Kind == trace.Send:
			act = fmt.Sprintf("node %d calls %s", e.Node, e.Method)
		case e.Kind == trace.LogLine, e.Kind == trace.State, e.Kind == trace.Save, e.Kind == trace.Apply:
			act = fmt.Sprintf("node %d writes a %s", e.Node, e.Kind)
		}
		if act != "" {
			acts[act]++
			total++
		}
	}
	var lines []string
	for _, act := range slices.SortedFunc(maps.Keys(acts), func(a, b string) int {
		return cmp.Or(cmp.Compare(acts[b], acts[a]), strings.Compare(a, b))
	}) {
		percent := 100 * float64(acts[act]) / float64(total)
		lines = append(lines, fmt.Sprintf("%.0f%% of recent actions: %s.", percent, act))
	}
	return Explanation{
		Text:   fmt.Sprintf("the run produced more than %d events.", limit),
		Detail: atMost(lines),
		Why:    "A node keeps repeating the same action. " + whyPolling,
	}
}
