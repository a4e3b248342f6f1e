package simtest

import (
	"fmt"
	"slices"
	"strings"

	"distlabs/labrpc"
	"distlabs/labrpc/internal/say"
	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
	"distlabs/labrpc/stack"
)

// leftovers handles goroutines that remain in the bubble, which synctest reports by a
// panic. They are a note, or a failure in labs that forbid them.
func (r *run) leftovers() {
	p := recover()
	if p == nil {
		return
	}
	if !strings.Contains(fmt.Sprint(p), "blocked goroutines remain") {
		e := stack.ExplainCaught(p)
		r.fail(&result.Failure{Cause: result.Panicked, Rule: result.BodyPanic, Text: "the test panicked: " + e.Text, Why: e.Why})
		return
	}
	if r.schedule != nil || r.generated {
		return // one of thousands of runs
	}
	if r.flooded.Load() {
		return // the nodes had no time to stop
	}
	if r.process.leak != "" && !r.opt.LeaksFail {
		if !r.failed() {
			r.note(result.LeakedGoroutines, "goroutines were still waiting after the test ended, "+r.process.leak)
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
	why := whyLeaked(left, r.isOfClient)
	if r.order.Mode == order.Row {
		r.process.leak = fmt.Sprintf("as they were after %s: %s %s", r.t.Name(), strings.Join(counted(places), " "), why)
	}
	text := fmt.Sprintf("%d goroutines were still waiting", len(left))
	if len(left) == 1 {
		text = "a goroutine was still waiting"
	}
	text += fmt.Sprintf(" %s after the test ended", say.Span(drain))
	if !slices.ContainsFunc(left, r.isOfClient) {
		text += " and Kill was called on every node"
	}
	detail := counted(places)
	f := &result.Failure{Cause: result.Leaked, Rule: result.LeakedGoroutines, Text: text + ".", Nodes: nodesOf(left...), Detail: detail,
		Why: why}
	switch {
	case !r.opt.LeaksFail && r.failed(): // an interrupted run leaves many goroutines
	case !r.opt.LeaksFail, !r.fail(f):
		r.note(result.LeakedGoroutines, text+": "+strings.Join(detail, " ")+" "+f.Why)
	}
}

// isOfClient reports whether a goroutine belongs to a client, such as a clerk. Only services are killed.
func (r *run) isOfClient(g goroutine) bool {
	owner := &g.Creator
	if !ofLab(owner) {
		owner = g.studentFrame()
	}
	name := strings.Trim(receiver(owner), "(*)")
	isKnown := g.node >= 0 || name != ""
	return isKnown && !r.net.Load().Serves(labrpc.NodeID(g.node), name)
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

// The ways to end a client's goroutine.
const (
	endClientLoop    = "A loop must stop when env.Sleep returns false. To check this without waiting, call env.Sleep(0)."
	endClientReceive = "Don't wait on a channel once no other goroutine will send on it."
	endClientSend    = "Give the channel room for every reply, so that a send succeeds even if nobody is waiting for it."
	endClientCond    = "Call Broadcast when the operation ends, and check for that in the loop around Wait."
)

// endings holds the advice for each result of [waitsIn].
var endings = map[string]struct{ server, client string }{
	"a sleep":          {endSleep, endClientLoop},
	"a Call":           {endLoop, endClientLoop},
	"a channel":        {endReceive, endClientReceive},
	"a select":         {endReceive, endClientReceive},
	"a channel send":   {endSend, endClientSend},
	"a sync.Cond":      {endCond, endClientCond},
	"a sync.WaitGroup": {endGroup, endGroup},
}

// whyLeaked returns the advice that fits what the goroutines wait for.
func whyLeaked(left []goroutine, isOfClient func(goroutine) bool) string {
	var ofServers, ofClients []string
	for _, g := range left {
		if ending := endings[waitsIn(&g)]; isOfClient(g) {
			ofClients = append(ofClients, ending.client)
		} else {
			ofServers = append(ofServers, ending.server)
		}
	}
	return introduced("After Kill, all of the node's goroutines must return.", ofServers) +
		introduced("A client's goroutines must return by themselves.", ofClients) + `(handout "Virtual time")`
}

// introduced returns an introduction and each piece of advice once, with a space after each. Without advice, it is "".
func introduced(introduction string, advice []string) string {
	if advice == nil {
		return ""
	}
	slices.Sort(advice)
	return strings.Join(strings.Fields(introduction+" "+strings.Join(slices.Compact(advice), " ")), " ") + " "
}
