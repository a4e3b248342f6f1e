package chordtest

import (
	"distlabs/lab3-chord/chordapi"
	"distlabs/labrpc/about"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/trace"
)

// NewTreeChecker returns a checker of the replies to FindNode: [ClosestAreNamed], as far
// as a single reply shows it.
func NewTreeChecker(k int) trace.Checker {
	return &treeChecker{k: k, targets: make(map[int64]chordapi.ID)}
}

type treeChecker struct {
	k       int
	targets map[int64]chordapi.ID // of the calls of FindNode that are in flight
}

func (j *treeChecker) Observe(e *trace.Event) error {
	if e.Kind != trace.Send || e.Method != "Kademlia.FindNode" {
		return nil
	}
	if !e.Reply {
		var args chordapi.FindNodeArgs
		if err := e.Payload.Unmarshal(&args); err != nil {
			return simtest.Unreadable(e, err)
		}
		j.targets[e.Call] = args.Target
		return nil
	}
	target, known := j.targets[e.Call]
	if !known {
		return nil // the second reply to a duplicated request
	}
	delete(j.targets, e.Call)
	var reply chordapi.FindNodeReply
	if err := e.Payload.Unmarshal(&reply); err != nil {
		return simtest.Unreadable(e, err)
	}
	return j.answer(e, target, reply.Contacts)
}

// answer checks a reply to FindNode: it may contain at most K contacts, in the order of their distance from the target.
func (j *treeChecker) answer(e *trace.Event, target chordapi.ID, named []chordapi.Contact) error {
	if len(named) > j.k {
		return Rules.BrokenAt(ClosestAreNamed, e, "node %d replied to FindNode with %d contacts, more than K = %d",
			e.Node, len(named), j.k)
	}
	for i, c := range named {
		if i > 0 && byDistance(target)(named[i-1], c) >= 0 {
			return Rules.BrokenAt(ClosestAreNamed, e,
				"node %d replied to FindNode for %v with %v before %v; the closest contacts must come first",
				e.Node, target, about.Value(e.Node, "named first", named[i-1]), about.Value(e.Node, "closer", c))
		}
	}
	return nil
}
