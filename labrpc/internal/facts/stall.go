package facts

import (
	"cmp"
	"slices"
	"time"

	"distlabs/labrpc/trace"
)

// A stall has no event that shows the mistake. The functions in this file select the nodes that may be stuck instead,
// in the same way for all rules.

const (
	recentRequests = 4 // requests that show whether a node waits for one other node
	silentFraction = 4 // a node is silent if it has done nothing in the last quarter of the run
	leastCallers   = 2 // nodes that must still call the same method for a silent node to stand out
)

// An activity describes what a node has done last before a stall.
type activity struct {
	isStudents bool           // the node runs the student's code
	isDown     bool           // it has crashed and not restarted
	requests   []*trace.Event // its last requests, the oldest first
	hasChanged bool           // one of its variables has changed
	changedAt  time.Duration  // the time of the last change
	isWaiting  bool           // one of its goroutines waits in the student's code
}

// lastRequest returns the last request that the node has sent, or nil.
func (a *activity) lastRequest() *trace.Event {
	if len(a.requests) == 0 {
		return nil
	}
	return a.requests[len(a.requests)-1]
}

// activeAt returns the last time at which the node has sent a request or changed a variable.
func (a *activity) activeAt() time.Duration {
	if e := a.lastRequest(); e != nil {
		return max(e.At, a.changedAt)
	}
	return a.changedAt
}

// calls reports whether one of the last requests was sent to a node.
func (a *activity) calls(node int) bool {
	return slices.ContainsFunc(a.requests, func(e *trace.Event) bool { return e.To == node })
}

// partner returns the node to which all the last requests were sent, or [trace.Nobody].
func (a *activity) partner() int {
	last := a.lastRequest()
	if last == nil || slices.ContainsFunc(a.requests, func(e *trace.Event) bool { return e.To != last.To }) {
		return trace.Nobody
	}
	return last.To
}

// activities returns the activity of each node of a watched run at its failure.
func (r *Run) activities() []activity {
	all := make([]activity, len(r.Names))
	exists := func(node int) bool { return node >= 0 && node < len(all) }
	for _, node := range r.Nodes {
		if exists(node) {
			all[node].isStudents = true
		}
	}
	for _, q := range r.Requests {
		if exists(q.From) {
			all[q.From].isStudents = true
		}
	}
	events := r.Trace.Events
	for i := range events {
		e := &events[i]
		if !exists(e.Node) || e.At > r.Failure.At {
			continue
		}
		switch a := &all[e.Node]; {
		case e.Kind == trace.Crash, e.Kind == trace.Restart:
			a.isDown = e.Kind == trace.Crash
		case e.Kind == trace.Send && !e.Reply:
			if len(a.requests) == recentRequests {
				a.requests = slices.Delete(a.requests, 0, 1)
			}
			a.requests = append(a.requests, e)
		}
	}
	for _, g := range r.changesOf(nil) {
		if exists(g.Node) {
			all[g.Node].hasChanged = true
			all[g.Node].changedAt = max(all[g.Node].changedAt, g.At)
		}
	}
	for node := range r.waitsByNode() {
		if exists(node) {
			all[node].isStudents = true
			all[node].isWaiting = true
		}
	}
	return all
}

// stuckNodes returns the nodes that a stall is about, the most relevant first. The message may name a node that only
// waits for a stuck one. So a silent node and the receiver of the first node's requests follow the subjects.
func (r *Run) stuckNodes(all []activity) (nodes []int) {
	add := func(most int, candidates ...int) {
		for _, node := range candidates {
			runs := node >= 0 && node < len(all) && all[node].isStudents && !all[node].isDown
			if runs && len(nodes) < most && !slices.Contains(nodes, node) {
				nodes = append(nodes, node)
			}
		}
	}
	subjects := r.subjects()
	add(mostShown-1, subjects...)
	if nodes == nil {
		add(mostShown, byActivity(all)...)
		return nodes
	}
	silent := slices.DeleteFunc(silentNodes(all, r.Failure.At), func(node int) bool { return slices.Contains(nodes, node) })
	called := slices.DeleteFunc(slices.Clone(silent), func(node int) bool { return !all[nodes[0]].calls(node) })
	add(len(nodes)+1, slices.Concat(called, silent)...)
	add(mostShown, all[nodes[0]].partner())
	add(mostShown, subjects...)
	return nodes
}

// byActivity returns all nodes, the one that has been silent longest first. Nodes that have never done anything come
// last, because the test may not have used them.
func byActivity(all []activity) []int {
	var used, unused []int
	for node, a := range all {
		if a.hasChanged || a.requests != nil || a.isWaiting {
			used = append(used, node)
		} else {
			unused = append(unused, node)
		}
	}
	slices.SortStableFunc(used, func(a, b int) int { return cmp.Compare(all[a].activeAt(), all[b].activeAt()) })
	return append(used, unused...)
}

// silentNodes returns the nodes that have stopped although others go on, the one that has been silent longest first.
// A follower that only replies to its leader is not one of them. So several nodes must still call the same method, or
// the silent node must have no goroutine left.
func silentNodes(all []activity, now time.Duration) []int {
	recently := now - now/silentFraction
	callers := make(map[string]int) // by method
	most := 0
	for _, a := range all {
		var methods []string
		for _, e := range a.requests {
			if a.isStudents && e.At >= recently && !slices.Contains(methods, e.Method) {
				methods = append(methods, e.Method)
				callers[e.Method]++
				most = max(most, callers[e.Method])
			}
		}
	}
	return slices.DeleteFunc(byActivity(all), func(node int) bool {
		a := &all[node]
		hasStopped := a.isStudents && !a.isDown && a.requests != nil && a.activeAt() < recently
		standsOut := most >= leastCallers || most > 0 && !a.isWaiting
		return !hasStopped || !standsOut
	})
}
