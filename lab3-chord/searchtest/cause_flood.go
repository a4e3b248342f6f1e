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

// senders describes the senders of an arrival and their TTLs.
func (j *floodChecker) senders(a *arrival) peertest.Reason {
	var out []string
	for _, m := range slices.Sorted(maps.Keys(a.from)) {
		out = append(out, fmt.Sprintf("%s with a TTL of %d", j.nameOf(m), a.from[m]))
	}
	return peertest.Because("%s at %v", strings.Join(out, " and from "), a.Moment)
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
			return peertest.Because("; %s received the query from %v, but didn't send a hit for %s",
				j.nameOf(int(answers)), j.senders(got), j.nameOf(int(owner)))
		}
		return peertest.Reason{}
	case last.to == int(origin):
		return peertest.Because("; %s sent its hit to %s at %v", j.nameOf(last.from), j.nameOf(last.to), last.Moment)
	}
	return peertest.Because("; %s sent the hit at %v to %s, which has not forwarded it",
		j.nameOf(last.from), last.Moment, j.nameOf(last.to))
}
