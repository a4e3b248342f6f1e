package simtest

import (
	"cmp"
	"regexp"
	"slices"
	"time"

	"distlabs/labrpc/trace"
)

// The functions in this file select the nodes and the time whose variables a failure shows. They never affect a verdict.

// shownNodes returns the nodes whose variables the failure of a watched run shows. nil means all nodes.
func (r *run) shownNodes() []int {
	if r.failure.IsStall() {
		return r.stuckNodes(r.activities())
	}
	nodes := r.subjects()
	if len(r.changesOf(nodes)) == 0 {
		return nil
	}
	return nodes
}

// subjects returns the nodes that the failure is about, or nil. If the checker has not listed them, these are the nodes
// that the message names, and preferably those of them at which the evidence has happened.
func (r *run) subjects() []int {
	f := r.failure
	if len(f.Nodes) > 0 {
		return f.Nodes
	}
	var atEvidence []int
	for _, e := range r.evidenceEvents() {
		if e.Node >= 0 && !slices.Contains(atEvidence, e.Node) {
			atEvidence = append(atEvidence, e.Node)
		}
	}
	named := namedIn(f.Text, r.names())
	both := slices.DeleteFunc(slices.Clone(named), func(node int) bool { return !slices.Contains(atEvidence, node) })
	switch {
	case len(both) > 0 && !f.IsStall(): // a node that is stuck leaves no evidence
		return both
	case len(named) > 0:
		return named
	}
	return atEvidence
}

// namedIn returns the nodes whose names are in a text, in the order of the text.
func namedIn(text string, names []string) (nodes []int) {
	positions := make(map[int]int)
	for node, name := range names {
		if at := regexp.MustCompile(`(?i)\b` + regexp.QuoteMeta(name) + `\b`).FindStringIndex(text); at != nil {
			nodes = append(nodes, node)
			positions[node] = at[0]
		}
	}
	slices.SortStableFunc(nodes, func(a, b int) int { return cmp.Compare(positions[a], positions[b]) })
	return nodes
}

// evidenceEvents returns the evidence of the failure, without the events that the log no longer holds.
func (r *run) evidenceEvents() (events []*trace.Event) {
	for _, id := range r.failure.Evidence {
		if e := r.log.Event(id); e != nil {
			events = append(events, e)
		}
	}
	return events
}

// evidenceTime returns the time of the last evidence if more changes have followed it than a failure shows. A test may
// notice a violation long after it has happened. Otherwise it returns the time of the failure.
func (r *run) evidenceTime() time.Duration {
	events := r.evidenceEvents()
	if len(events) == 0 {
		return r.failure.At
	}
	at := slices.MaxFunc(events, func(a, b *trace.Event) int { return cmp.Compare(a.At, b.At) }).At
	later := 0
	for _, g := range r.changesOf(r.shownNodes()) {
		if g.At > at {
			later++
		}
	}
	if later <= mostLaterLines {
		return r.failure.At
	}
	return at
}
