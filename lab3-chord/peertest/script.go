package peertest

import (
	"strings"
	"time"

	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// A Script is what all scripted nodes have in common: it records the requests that the node
// receives, and sends those that the test writes.
type Script struct {
	World *World
	Node  labrpc.NodeID

	Messages trace.Record
}

// Script returns the script of node p.
func (w *World) Script(p labrpc.NodeID) *Script {
	s := &Script{World: w, Node: p}
	s.Messages.Only = func(e *trace.Event) bool {
		request := e.To == int(p) && !e.Reply
		return request && (e.Kind == trace.Send || e.Kind == trace.Deliver || e.Kind == trace.Duplicate)
	}
	w.Check(&s.Messages)
	return s
}

// Send sends a request from the node, such as "Chord.Notify", and waits for the reply. It
// returns false if there is none.
func (s *Script) Send(to labrpc.NodeID, method string, args, reply any) bool {
	return s.World.Net().Ends(s.Node)[to].Call(method, args, reply)
}

// MustSend is like Send, but the receiver is up. If it does not reply, rule is violated.
func (s *Script) MustSend(rule string, to labrpc.NodeID, method string, args, reply any) {
	if !s.Send(to, method, args, reply) {
		s.World.FailOn(method, to, rule, "%s is up but didn't respond to %s from %s",
			s.World.NodeName(to), method, s.World.NodeName(s.Node))
	}
}

// Got returns the number of requests with a method, such as "Notify", that the node has
// received.
func (s *Script) Got(method string) int { return len(s.Arrivals(method)) }

// WaitFor waits until the node has received a request with a method, such as "Notify". After
// a time limit, rule is violated.
func (s *Script) WaitFor(rule, method string) {
	const limit = 20 * time.Second
	if !s.World.Await(limit, func() bool { return s.Got(method) > 0 }) {
		s.World.FailLate(s.World.Rules.Broken(rule, "%s received no %s within %s",
			s.World.NodeName(s.Node), method, Seconds(limit)))
	}
}

// Arrivals returns the arrivals of the requests with a method.
func (s *Script) Arrivals(method string) (arrived []*trace.Event) {
	for _, e := range s.Messages.Since(0) {
		if e.Kind != trace.Send && strings.HasSuffix(e.Method, "."+method) {
			arrived = append(arrived, e)
		}
	}
	return arrived
}

// Received returns the arguments of the requests with a method that have arrived, in order.
func Received[A any](s *Script, method string) (all []A) {
	for _, e := range s.Arrivals(method) {
		var args A
		if s.Messages.Unmarshal(e, &args) == nil {
			all = append(all, args)
		}
	}
	return all
}
