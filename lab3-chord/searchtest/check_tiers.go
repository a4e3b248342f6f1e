package searchtest

import (
	"distlabs/lab3-chord/chordapi"
	"distlabs/labrpc/trace"
)

// NewTierChecker returns a checker of [SupernodesOnly]. The nodes with numbers below
// supernodes are the supernodes.
func NewTierChecker(supernodes int) trace.Checker { return &tierChecker{supernodes: supernodes} }

type tierChecker struct{ supernodes int }

// Observe checks that no request with a query is sent to an ordinary node. Hits and transfers may go there.
func (j *tierChecker) Observe(e *trace.Event) error {
	toOrdinary := e.Kind == trace.Send && !e.Reply && e.To >= j.supernodes
	if !toOrdinary || e.Method == "OrdinaryNode.Hit" || e.Method == "Library.Fetch" {
		return nil
	}
	var args chordapi.QueryArgs
	if e.Payload.Unmarshal(&args) == nil && args.Query != "" {
		return Rules.BrokenAt(SupernodesOnly, e,
			"node %d sent %s with the query %q to node %d, which is not a supernode",
			e.From, e.Method, args.Query, e.To)
	}
	return nil
}
