package chordtest

import (
	"distlabs/lab3-chord/chordapi"
	"distlabs/labrpc"
	"distlabs/labrpc/trace"
)

// mostSteps is the number of steps without a result after which a lookup is endless. Each
// correct step leads closer to the identifier.
const mostSteps = 1000

// A lookup identifies the lookups of one identifier by one node.
type lookup struct {
	from labrpc.NodeID
	id   chordapi.ID
}

// steps counts the steps of lookups, to find endless ones.
type steps struct {
	c     *Ring
	calls map[int64]lookup // in flight
	count map[lookup]int   // since the last result
}

// Observe checks that no lookup sends more than mostSteps requests without a result or a timeout ([ClosestPreceding]).
func (s *steps) Observe(e *trace.Event) error {
	if e.Method != "Chord.Next" {
		return nil
	}
	of := s.calls[e.Call]
	switch {
	case e.Kind == trace.Send && !e.Reply:
		var args chordapi.NextArgs
		if e.Payload.Unmarshal(&args) != nil {
			return nil // the receiver reports this
		}
		of = lookup{labrpc.NodeID(e.From), args.ID}
		s.calls[e.Call] = of
		s.count[of]++
		if s.count[of] > mostSteps {
			b := Rules.BrokenAt(ClosestPreceding, e, "the lookup of identifier %v by node %d is going round in circles",
				of.id, of.from)
			s.c.explain(b, of)
			return b
		}
	case e.Kind == trace.Send:
		var reply chordapi.NextReply
		if e.Payload.Unmarshal(&reply) == nil && (reply.Done || reply.Lost) {
			delete(s.count, of)
		}
	case e.Kind == trace.Timeout:
		delete(s.count, of)
	}
	if e.Kind == trace.Timeout || e.Kind == trace.Deliver && e.Reply {
		delete(s.calls, e.Call)
	}
	return nil
}
