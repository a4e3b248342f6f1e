package simtest

import (
	"fmt"
	"slices"
	"strings"

	"distlabs/labrpc/stack"
)

// leak describes the goroutines of the code under test that an earlier run of this row
// left. Later runs do not read the stacks again: this takes longer than a run, because
// the runtime returns the goroutines of all runs together.
var leak string

// leftovers handles goroutines that remain in the bubble, which synctest reports by a
// panic. They are a note, or a failure in labs that forbid them.
func (r *run) leftovers() {
	p := recover()
	if p == nil {
		return
	}
	if !strings.Contains(fmt.Sprint(p), "blocked goroutines remain") {
		e := stack.ExplainCaught(p)
		r.fail(&Failure{Cause: Panicked, Rule: BodyPanic, Text: "the test panicked: " + e.Text, Why: e.Why})
		return
	}
	if r.schedule != nil || r.generated {
		return // one of thousands of runs
	}
	if r.flooded.Load() {
		return // the nodes had no time to stop
	}
	if leak != "" && !r.opt.LeaksFail {
		if !r.failed() {
			r.note(LeakedGoroutines, "goroutines were still waiting after the test ended, "+leak)
		}
		return
	}
	places := make(map[string]int)
	var left []goroutine
	for _, g := range r.mine() {
		s := g.studentFrame()
		if s == nil || g.waitsInCourse() {
			continue
		}
		if interruptedTest := g.body() && r.failed(); !interruptedTest {
			left = append(left, g)
			places[fmt.Sprintf("%s waits for %s at %s", subject(&g), waitsIn(&g), s)]++
		}
	}
	if left == nil {
		return // all remaining goroutines belong to the test
	}
	if *rowFlag != "" {
		leak = fmt.Sprintf("as they were after %s: %s %s",
			r.t.Name(), strings.Join(counted(places), " "), whyLeaked(left))
	}
	text := fmt.Sprintf("%d goroutines were still waiting", len(left))
	if len(left) == 1 {
		text = "a goroutine was still waiting"
	}
	text += fmt.Sprintf(" %s after the test ended and Kill was called on every node", span(drain))
	detail := counted(places)
	f := &Failure{Cause: Leaked, Rule: LeakedGoroutines, Text: text + ".", Nodes: nodesOf(left...), Detail: detail,
		Why: whyLeaked(left)}
	switch {
	case !r.opt.LeaksFail && r.failed(): // an interrupted run leaves many goroutines
	case !r.opt.LeaksFail, !r.fail(f):
		r.note(LeakedGoroutines, text+": "+strings.Join(detail, " ")+" "+f.Why)
	}
}

// The ways to end a goroutine, for what it may wait for.
const (
	endSleep   = "In a loop, use env.Sleep, which returns false after Kill: for env.Sleep(interval) { … }"
	endLoop    = "A loop that makes calls must stop after Kill, for example when env.Sleep returns false."
	endReceive = "Close a channel in Kill, and wait on that channel in the same select."
	endSend    = "Close a channel in Kill, and put the send in a select that also waits on that channel. For a " +
		"single reply, a buffered channel is enough."
	endCond  = "Have Kill set a flag and call Broadcast, then check the flag in the loop around Wait."
	endGroup = "Every goroutine in a sync.WaitGroup must finish and call Done."
)

// whyLeaked returns the advice that fits what the goroutines wait for.
func whyLeaked(left []goroutine) string {
	var advice []string
	for i := range left {
		switch waitsIn(&left[i]) {
		case "a sleep":
			advice = append(advice, endSleep)
		case "a Call":
			advice = append(advice, endLoop)
		case "a channel", "a select":
			advice = append(advice, endReceive)
		case "a channel send":
			advice = append(advice, endSend)
		case "a sync.Cond":
			advice = append(advice, endCond)
		case "a sync.WaitGroup":
			advice = append(advice, endGroup)
		}
	}
	slices.Sort(advice)
	advice = slices.Insert(slices.Compact(advice), 0, "After Kill, all of the node's goroutines must return.")
	return strings.Join(advice, " ") + ` (handout "Virtual time")`
}
