package simtest

import (
	"fmt"
	"time"

	"distlabs/labrpc"
	"distlabs/labrpc/internal/diagnose"
	"distlabs/labrpc/internal/say"
	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
)

// CallLimit is the virtual time after which a [Call] must have returned. It leaves time for many
// lost messages, and ends a run long before blocked handlers fill the memory.
const CallLimit = 30 * time.Second

// A Call describes a call of the student's code that does not depend on other nodes: a constructor,
// Kill, or a method that reports a state.
type Call struct {
	Node   labrpc.NodeID // the node whose code is called
	Method string        // the name of the called function, for the message
	// Rule is the rule in [Options.Rules] that the node violates if the call does not return. The default is
	// [result.VirtualBudget].
	Rule string
}

// Limit fails the run unless returned is called within [CallLimit]:
//
//	defer w.Limit(simtest.Call{Node: p, Method: "State"})()
//	return node.State()
func (w *World) Limit(c Call) (returned func()) {
	timer := time.AfterFunc(CallLimit, func() {
		if !w.run.live.bodyEnded.Load() && !w.run.verdict.failed() {
			w.fail(w.stuck(c))
		}
	})
	return func() { timer.Stop() }
}

// stuck returns the failure for a call that has not returned.
func (w *World) stuck(c Call) *result.Failure {
	const format = "the test called %s on %s, but the call did not return within %s."
	args := []any{c.Method, w.NodeName(c.Node), say.Span(CallLimit)}
	f := &result.Failure{
		Cause: result.Budget,
		Rule:  result.VirtualBudget,
		Text:  fmt.Sprintf(format, args...),
		Why:   `This call must return without waiting for other nodes. (handout "Reading a failure")`,
	}
	if c.Rule != "" {
		b := w.run.opt.Rules.Broken(c.Rule, format, args...)
		b.Late = true
		f = w.run.failureOf(b)
	}
	f.Nodes = []int{int(c.Node)}
	f.Detail = diagnose.Waiting(w.run.mine())
	return f
}

// Start is [labrpc.Network.Start] with a [World.Limit] for the program, also after each restart.
func (w *World) Start(node labrpc.NodeID, program labrpc.Program) {
	w.net.Start(node, func(env *labrpc.Env) {
		defer w.Limit(Call{Node: node, Method: "the constructor"})()
		program(env)
	})
}

// KillService is [labrpc.Network.KillService] with a [World.Limit]. It uses rule as [Call.Rule].
func (w *World) KillService(rule string, node labrpc.NodeID, service any) {
	defer w.Limit(Call{Node: node, Method: "Kill", Rule: rule})()
	w.net.KillService(node, service)
}

// Limits are the limits of a run: Virtual and Real time, and the number of Events. Zero means the default.
type Limits = order.Limits

var defaultOrderLimits = Limits{Virtual: 10 * time.Minute, Real: time.Minute, Events: 5_000_000}

// wallClock limits a run in real time, unless the order has a limit.
const wallClock = 10 * time.Second

// limitsOf returns the limits of a run. The order takes precedence over the test, and the test over the defaults.
func limitsOf(o *order.Order, test Limits) Limits {
	l := test.Over(defaultOrderLimits)
	if o.RealTime {
		l.Real = min(l.Real, wallClock)
	}
	return o.Limits.Over(l)
}
