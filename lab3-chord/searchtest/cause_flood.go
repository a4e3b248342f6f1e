package searchtest

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"distlabs/lab3-chord/chordapi"
	"distlabs/lab3-chord/peertest"
	"distlabs/labrpc"
)

// String returns the senders and their TTLs.
func (a *arrival) String() string {
	var out []string
	for _, m := range slices.Sorted(maps.Keys(a.from)) {
		out = append(out, fmt.Sprintf("node %d with a TTL of %d", m, a.from[m]))
	}
	return fmt.Sprintf("%s at %v", strings.Join(out, " and from "), a.Moment)
}

// copyAt describes the last further copy of the question that has reached a node.
func (f *flood) copyAt(m int) (why peertest.Reason) {
	if again, ok := f.again[m]; ok {
		why = peertest.Because("; another copy of the request had reached it at %v", again)
	}
	return why
}

// lostHit returns where the hits of an owner got lost on their way from the node that
// answers for it to the origin of the latest question.
func (j *floodChecker) lostHit(origin, answers, owner labrpc.NodeID) peertest.Reason {
	j.mu.Lock()
	defer j.mu.Unlock()
	f := j.latest[int(origin)]
	if f == nil {
		return peertest.Reason{}
	}
	var last *transit
	for i := range f.hits {
		if slices.ContainsFunc(f.hits[i].hits, func(hit chordapi.Hit) bool { return hit.Owner == owner }) {
			last = &f.hits[i]
		}
	}
	switch {
	case last == nil:
		if got := f.first[int(answers)]; got != nil {
			return peertest.Because("; node %d received the query from %v, but didn't send a hit for node %d",
				answers, got, owner)
		}
		return peertest.Reason{}
	case last.to == int(origin):
		return peertest.Because("; node %d sent its hit to node %d at %v", last.from, last.to, last.Moment)
	}
	return peertest.Because("; node %d sent the hit at %v to node %d, which has not forwarded it",
		last.from, last.Moment, last.to)
}
