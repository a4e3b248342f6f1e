package simtest

import (
	"fmt"
	"strings"

	"distlabs/labrpc"
	"distlabs/labrpc/internal/diagnose"
	"distlabs/labrpc/internal/goroutines"
	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
)

// leftovers handles goroutines that remain in the bubble, which synctest reports by a
// panic. They are a note, or a failure in labs that forbid them.
func (r *run) leftovers() {
	p := recover()
	if p == nil {
		return
	}
	if !strings.Contains(fmt.Sprint(p), "blocked goroutines remain") {
		r.fail(failure(result.Panicked, result.BodyPanic, diagnose.Panic(p, nil, r.mine)))
		return
	}
	if r.schedule != nil || r.plot != nil {
		return // one of thousands of runs
	}
	if r.live.flooded.Load() {
		return // the nodes had no time to stop
	}
	if r.process.leak != "" && !r.opt.LeaksFail {
		if !r.verdict.failed() {
			r.verdict.note(result.LeakedGoroutines, "goroutines were still waiting after the test ended, "+r.process.leak)
		}
		return
	}
	var left []goroutines.Goroutine
	for _, g := range r.mine() {
		if interruptedTest := g.RunsTest() && r.verdict.failed(); !g.OfHarness() && !g.WaitsInCourse() && !interruptedTest {
			left = append(left, g)
		}
	}
	if left == nil {
		return // all remaining goroutines belong to the test
	}
	serves := func(node int, typeName string) bool { return r.net.Load().Serves(labrpc.NodeID(node), typeName) }
	e := diagnose.Leak(left, drain, serves)
	places := strings.Join(e.Detail, " ") + " " + e.Why
	if r.order.Mode == order.Row {
		r.process.leak = fmt.Sprintf("as they were after %s: %s", r.t.Name(), places)
	}
	switch {
	case !r.opt.LeaksFail && r.verdict.failed(): // an interrupted run leaves many goroutines
	case !r.opt.LeaksFail, !r.fail(failure(result.Leaked, result.LeakedGoroutines, e)):
		r.verdict.note(result.LeakedGoroutines, strings.TrimSuffix(e.Text, ".")+": "+places)
	}
}
