package simtest

import (
	"cmp"
	"slices"
	"strconv"

	"distlabs/labrpc"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/internal/midwork"
	"distlabs/labrpc/trace"
)

// withCrashPoints adds an action for each crash that a script caused with CrashAt, so that a schedule can crash the
// node at the same point. The schedule also gets a plain crash, which takes over if the point isn't offered or reached.
// hasAllPoints is [Options.AllCrashPoints].
func withCrashPoints(actions []explore.Action, events []trace.Event, hasAllPoints bool) []explore.Action {
	var all []explore.Action
	for i := range events {
		if e := &events[i]; e.Kind == trace.Crash && e.Text != "" { // only a crash point has a text
			all = append(all, crashPointFor(e, events[:i], hasAllPoints))
		}
	}
	all = append(all, actions...)
	slices.SortStableFunc(all, func(a, b explore.Action) int { return cmp.Compare(a.After, b.After) })
	return all
}

// crashPointFor returns the action that repeats a crash. Messages may arrive sooner in a schedule than in the script's
// run, so the action comes early: right after the node's previous save or request, or after the previous crash.
func crashPointFor(crash *trace.Event, before []trace.Event, hasAllPoints bool) explore.Action {
	isSave := func(e trace.Event) bool {
		return e.Node == crash.Node && (e.Kind == trace.Durable || e.Kind == trace.Save && e.Value != trace.Cached)
	}
	isRequest := func(e trace.Event) bool { return e.Node == crash.Node && e.Kind == trace.Send && !e.Reply }

	a := explore.Action{Name: midwork.BeforeRequest, Node: labrpc.NodeID(crash.Node)}
	isCounted, number := isRequest, 1
	if n := len(before); n > 0 && before[n-1].At == crash.At && isSave(before[n-1]) {
		a.Name = midwork.AfterSave
		isCounted, number = isSave, 0
	} else if hasAllPoints && n > 0 && before[n-1].Kind == trace.Send {
		isReply := before[n-1].Reply
		if a.Name = midwork.AfterRequest; isReply {
			a.Name = midwork.AfterReply
		}
		isCounted = func(e trace.Event) bool { return e.Node == crash.Node && e.Kind == trace.Send && e.Reply == isReply }
		number = 0
	}
	for _, e := range slices.Backward(before) {
		if e.Kind == trace.Crash || isCounted(e) && e.At < crash.At {
			a.After, a.At = e.ID, e.At
			break
		}
		if isCounted(e) {
			number++
		}
	}
	a.Arg = strconv.Itoa(number)
	return a
}
