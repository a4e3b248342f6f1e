package paxostest

import (
	"slices"

	"distlabs/lab4-raft/paxosapi"
	"distlabs/labrpc/about"
	"distlabs/labrpc/trace"
)

// The functions in this file describe the violations that check_acceptor.go has found.

func promiseBroken(e *trace.Event, r reply) *trace.RuleError {
	b := Rules.BrokenAt(PromiseKept, e, "acceptor %d %s number %d, but it had already promised or accepted number %d",
		e.Node, r.verb(), about.Value(e.Node, "number now", r.number),
		about.Value(e.Node, "number earlier", r.before.promised))
	b.Cite(r.before.event)
	return b
}

func numberNotOnDisk(e *trace.Event, r reply, onDisk paxosapi.Number) *trace.RuleError {
	return Rules.BrokenAt(PromiseOnDisk, e,
		"acceptor %d replied that it has %s number %d, but the largest number on its disk is %d",
		e.Node, r.verb(), about.Value(e.Node, "replied for", r.number), about.Value(e.Node, "largest on disk", onDisk))
}

func proposalNotOnDisk(e *trace.Event, r reply, d paxosapi.Saved) *trace.RuleError {
	return Rules.BrokenAt(PromiseOnDisk, e,
		"acceptor %d replied that it has accepted %q with number %d, but the last accepted proposal on its disk is %s",
		e.Node, r.call.value, r.number,
		about.Value(e.Node, "accepted", acceptedText(d.AcceptedNumber, d.AcceptedValue)))
}

func promiseOmitsProposal(e *trace.Event, r reply) *trace.RuleError {
	return Rules.BrokenAt(PromiseTells, e,
		"acceptor %d promised number %d and reported %s as its last accepted proposal, but it had accepted number %d",
		e.Node, r.number, about.Value(e.Node, "reported", acceptedText(r.accepted, r.value)),
		about.Value(e.Node, "had accepted", r.before.accepted))
}

func promiseInventsProposal(e *trace.Event, r reply) *trace.RuleError {
	return Rules.BrokenAt(PromiseTells, e,
		"acceptor %d promised number %d and reported %s as its last accepted proposal, but this was never proposed",
		e.Node, r.number, about.Value(e.Node, "reported", acceptedText(r.accepted, r.value)))
}

func refusedWithoutReason(e *trace.Event, r reply) *trace.RuleError {
	return Rules.BrokenAt(RefusedForAHigher, e,
		"acceptor %d refused %s with number %d, but it has not received a larger number",
		e.Node, r.noun(), about.Value(e.Node, "refused number", r.number))
}

func refusedWithWrongNumber(e *trace.Event, r reply) *trace.RuleError {
	return Rules.BrokenAt(RefusalTells, e,
		"acceptor %d refused %s with number %d and reported %d as its largest number, "+
			"but it has promised or accepted number %d",
		e.Node, r.noun(), r.number, about.Value(e.Node, "reported", r.highest),
		about.Value(e.Node, "expected", r.before.promised))
}

// verb returns what an acceptor has done if it has agreed to the request.
func (t *call) verb() string {
	if t.prepare {
		return "promised"
	}
	return "accepted"
}

// noun returns the kind of the request, with its article.
func (t *call) noun() string {
	if t.prepare {
		return "a Prepare"
	}
	return "an Accept"
}

// acceptedText describes the last accepted proposal of an acceptor.
func acceptedText(n paxosapi.Number, value string) string {
	if n == 0 {
		return "none"
	}
	return proposal{n, value}.String()
}

// secondValueChosen describes a proposal with another value than the first chosen one. These nodes have accepted it
// in these events.
func (j *checker) secondValueChosen(p proposal, nodes []int, events []int64) *trace.RuleError {
	b := Rules.Broken(OneValueChosen,
		"acceptors %[3]v chose %[1]q with number %[2]d, but %[4]q had already been chosen with number %[5]d",
		p.value, p.number, nodes, j.first.value, j.first.number)
	b.Nodes = nodes
	b.Evidence = slices.Concat(j.firstEvents, events)
	return b
}
