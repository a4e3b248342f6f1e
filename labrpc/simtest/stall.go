package simtest

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"distlabs/labrpc/internal/fields"
	"distlabs/labrpc/stack"
	"distlabs/labrpc/trace"
)

// A stall has no event that shows the mistake. The functions in this file describe the nodes that may be stuck instead,
// in the same way for all rules.

const (
	mostStuck      = 3 // nodes that a stall describes
	mostWaits      = 4 // lines about the goroutines of each
	mostOtherLines = 3 // changes of each node but the first
	recentRequests = 4 // requests that show whether a node waits for one other node
	mostAlsoSilent = 8 // further silent nodes that are listed
	silentFraction = 4 // a node is silent if it has done nothing in the last quarter of the run
	leastCallers   = 2 // nodes that must still call the same method for a silent node to stand out
)

// hasStalled reports whether the run has failed with a stall.
func (r *run) hasStalled() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.failure != nil && r.failure.IsStall()
}

// An activity describes what a node has done last before a stall.
type activity struct {
	isStudents bool           // the node runs the student's code
	isDown     bool           // it has crashed and not restarted
	requests   []*trace.Event // its last requests, the oldest first
	hasChanged bool           // one of its variables has changed
	changedAt  time.Duration  // the time of the last change
	waits      []string       // where its goroutines wait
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
func (r *run) activities() []activity {
	all := make([]activity, len(r.names()))
	exists := func(node int) bool { return node >= 0 && node < len(all) }
	for _, node := range r.fields.Load().Nodes() {
		if exists(node) {
			all[node].isStudents = true
		}
	}
	events := r.log.Trace().Events
	for i := range events {
		e := &events[i]
		if !exists(e.Node) || e.At > r.failure.At {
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
	for node, waits := range r.waitsByNode() {
		if exists(node) {
			all[node].isStudents = true
			all[node].waits = waits
		}
	}
	return all
}

// waitsByNode returns where the goroutines waited at the stall, with the same form as [World.Where]. It shows only lines
// of the lab under test, because the code of an earlier lab may be the staff's.
func (r *run) waitsByNode() map[int][]string {
	goroutines := r.atStall.Load()
	if goroutines == nil {
		return nil
	}
	isTested := func(f *stack.Frame) bool { return ofLab(f) && strings.Contains(f.Func, "/"+r.result.Lab+".") }
	type wait struct {
		node   int
		text   string
		isIdle bool
	}
	counts := make(map[wait]int)
	for _, g := range *goroutines {
		place := g.frame(isTested)
		if place == nil && isTested(&g.Creator) && g.frame(ofLab) == nil {
			place = &g.Creator // as in "go peer.Call(…)"
		}
		if place != nil {
			text := fmt.Sprintf("%s, waits: %s", place, reasonOf(&g))
			counts[wait{node: r.ownerOf(&g), text: text, isIdle: g.waitsForTask()}]++
		}
	}
	byNode := make(map[int][]string)
	sorted := slices.SortedFunc(maps.Keys(counts), func(a, b wait) int { return strings.Compare(a.text, b.text) })
	for _, isIdle := range []bool{false, true} {
		for _, w := range sorted {
			if w.isIdle != isIdle {
				continue
			}
			text := w.text
			if counts[w] > 1 {
				text += fmt.Sprintf(" (%d such goroutines)", counts[w])
			}
			byNode[w.node] = append(byNode[w.node], text)
		}
	}
	return byNode
}

// reasonOf returns what a goroutine waits for, as the runtime names it, unless it is a Call or a sleep.
func reasonOf(g *goroutine) string {
	switch waitsIn(g) {
	case "a Call":
		return "Call"
	case "a sleep":
		return "sleep"
	}
	return g.waits()
}

// ownerOf returns the node of a goroutine. If the test has called the student's code, it is the node of the receiver.
func (r *run) ownerOf(g *goroutine) int {
	if g.node >= 0 {
		return g.node
	}
	var receivers []uintptr
	for _, f := range g.Frames {
		if ofLab(&f) {
			receivers = append(receivers, stack.Addresses(f.Arg+")")...)
		}
	}
	return int(r.net.Load().Owner(receivers))
}

// stuckNodes returns the nodes that a stall describes, the most relevant first. The message may name a node that only
// waits for a stuck one. So a silent node and the receiver of the first node's requests follow the subjects.
func (r *run) stuckNodes(all []activity) (nodes []int) {
	add := func(most int, candidates ...int) {
		for _, node := range candidates {
			runs := node >= 0 && node < len(all) && all[node].isStudents && !all[node].isDown
			if runs && len(nodes) < most && !slices.Contains(nodes, node) {
				nodes = append(nodes, node)
			}
		}
	}
	subjects := r.subjects()
	add(mostStuck-1, subjects...)
	if nodes == nil {
		add(mostStuck, byActivity(all)...)
		return nodes
	}
	silent := slices.DeleteFunc(silentNodes(all, r.failure.At), func(node int) bool { return slices.Contains(nodes, node) })
	called := slices.DeleteFunc(slices.Clone(silent), func(node int) bool { return !all[nodes[0]].calls(node) })
	add(len(nodes)+1, slices.Concat(called, silent)...)
	add(mostStuck, all[nodes[0]].partner())
	add(mostStuck, subjects...)
	return nodes
}

// byActivity returns all nodes, the one that has been silent longest first. Nodes that have never done anything come
// last, because the test may not have used them.
func byActivity(all []activity) []int {
	var used, unused []int
	for node, a := range all {
		if a.hasChanged || a.requests != nil || a.waits != nil {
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
		standsOut := most >= leastCallers || most > 0 && a.waits == nil
		return !hasStopped || !standsOut
	})
}

// stallLines describes the nodes that may be stuck: since when they have been silent, and where their goroutines wait.
func (r *run) stallLines() []string {
	all, names := r.activities(), r.names()
	nodes := r.stuckNodes(all)
	if nodes == nil {
		return nil
	}
	lines := []string{fmt.Sprintf("Your nodes at %s:", trace.Seconds(r.failure.At))}
	for _, node := range nodes {
		a := &all[node]
		lines = append(lines, fmt.Sprintf("    %s %s", names[node], a.describe(names)))
		if a.waits == nil && r.atStall.Load() != nil && !r.unreadable.Load() {
			lines = append(lines, fmt.Sprintf("    %s: no goroutine is in your code", names[node]))
		}
		for _, wait := range a.waits[:min(len(a.waits), mostWaits)] {
			if line := names[node] + ": " + wait; !slices.Contains(r.failure.Detail, line) {
				lines = append(lines, "    "+line)
			}
		}
		if more := len(a.waits) - mostWaits; more > 0 {
			lines = append(lines, fmt.Sprintf("    %s: … and %d more", names[node], more))
		}
	}
	var others []string
	for _, node := range silentNodes(all, r.failure.At) {
		if !slices.Contains(nodes, node) && len(others) < mostAlsoSilent {
			others = append(others, fmt.Sprintf("%s since %s", names[node], trace.Seconds(all[node].activeAt())))
		}
	}
	if others != nil {
		lines = append(lines, "    also silent: "+strings.Join(others, ", "))
	}
	return lines
}

// describe continues the name of the node with its last request and its last change.
func (a *activity) describe(names []string) string {
	sent := "has sent no request"
	if e := a.lastRequest(); e != nil && e.To >= 0 && e.To < len(names) {
		sent = fmt.Sprintf("sent its last request at %s (%s to %s)", e.Time(), e.Method, names[e.To])
	}
	if !a.hasChanged {
		return sent + "; its variables have never changed"
	}
	return fmt.Sprintf("%s; its variables last changed at %s", sent, trace.Seconds(a.changedAt))
}

// stallRemarks returns the last changes and printed lines of the nodes that may be stuck.
func (r *run) stallRemarks() []remark {
	nodes := r.shownNodes()
	groups := r.changesOf(nodes)
	var last []fields.Group
	for i, node := range nodes {
		most := mostOtherLines
		if i == 0 {
			most = mostChangeLines - (len(nodes) - 1)
		}
		last = append(last, fields.Final(ofNode(groups, node), most)...)
	}
	return inOrder(r.printedRemarks(nodes, r.failure.At), changeRemarks(last))
}
