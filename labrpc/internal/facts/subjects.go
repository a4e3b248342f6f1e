package facts

import (
	"cmp"
	"slices"
	"time"

	"distlabs/labrpc/internal/fields"
	"distlabs/labrpc/internal/say"
	"distlabs/labrpc/trace"
)

// The functions in this file select the nodes and the time whose variables a failure shows.

const (
	mostShown = 3 // nodes that a failure shows

	// mostLaterChanges is the number of steps with changes that the history shows after the evidence.
	mostLaterChanges = 2
)

// shownNodes returns the nodes whose acts the failure of a watched run shows, the most relevant first. These are its
// subjects and the senders of its evidence. If none of them runs the student's code, they are the nodes that were
// active last.
func (r *Run) shownNodes() []int {
	all := r.activities()
	if r.Failure.IsStall() {
		return r.stuckNodes(all)
	}
	isForeign := func(node int) bool { return node < 0 || node >= len(all) || !all[node].isStudents }
	nodes := slices.Clone(r.subjects())
	for _, e := range slices.Backward(r.Evidence) { // a subject may only have believed a wrong message
		if e.Method != "" && !slices.Contains(nodes, e.From) {
			nodes = append(nodes, e.From)
		}
	}
	nodes = slices.DeleteFunc(nodes, isForeign)
	if len(nodes) == 0 {
		nodes = slices.DeleteFunc(byActivity(all), isForeign)
		slices.SortStableFunc(nodes, func(a, b int) int { return cmp.Compare(all[b].activeAt(), all[a].activeAt()) })
	}
	return nodes[:min(len(nodes), mostShown)]
}

// subjects returns the nodes that the failure is about, or nil. If the checker has not listed them, these are the nodes
// that the message names, first those of them at which the evidence has happened.
func (r *Run) subjects() []int {
	f := r.Failure
	if len(f.Nodes) > 0 {
		var listed []int
		for _, node := range f.Nodes { // a checker that compares two events lists a node twice if it had both
			if !slices.Contains(listed, node) {
				listed = append(listed, node)
			}
		}
		return listed
	}
	var atEvidence []int
	for _, e := range r.Evidence {
		if e.Node >= 0 && !slices.Contains(atEvidence, e.Node) {
			atEvidence = append(atEvidence, e.Node)
		}
	}
	named := say.NodesIn(f.Text, r.Names)
	both := slices.DeleteFunc(slices.Clone(named), func(node int) bool { return !slices.Contains(atEvidence, node) })
	switch {
	case len(both) > 0 && !f.IsStall(): // a node that is stuck leaves no evidence
		return append(both, slices.DeleteFunc(named, func(node int) bool { return slices.Contains(both, node) })...)
	case len(named) > 0:
		return named
	}
	return atEvidence
}

// shownUntil returns the time at which the history ends. A test may notice a violation long after it has happened. The
// history then ends with the first changes after the evidence, which may be its effects. A schedule is shown to its end.
func (r *Run) shownUntil() time.Duration {
	events := r.Evidence
	if len(events) == 0 || r.Failure.IsStall() || r.Schedule != nil {
		return r.Failure.At
	}
	at := slices.MaxFunc(events, func(a, b *trace.Event) int { return cmp.Compare(a.At, b.At) }).At
	later := slices.DeleteFunc(r.changesOf(r.shownNodes()), func(g fields.Group) bool { return g.At <= at })
	if len(later) <= mostLaterChanges {
		return r.Failure.At
	}
	return later[mostLaterChanges-1].At
}
