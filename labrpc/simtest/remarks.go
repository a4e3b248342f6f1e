package simtest

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"distlabs/labrpc/internal/fields"
	"distlabs/labrpc/trace"
)

// Limits of what a failure shows, so that it still fits on a screen.
const (
	mostChangeLines = 8
	mostReplyLines  = 2 // how many of these lines may be about replies
	mostLaterLines  = 2 // how many of them may follow the evidence
	mostPrinted     = 6
	longestPrinted  = 160 // characters
)

// A remark is a line about the student's variables or output, which follows a step of a run.
type remark struct {
	fields.Moment
	node int
	text string // continues the name of the node
}

// line returns the remark as a line below a step at a time. It repeats the time only if that is later.
func (m remark) line(names []string, step time.Duration) string {
	who := names[m.node]
	if m.At-step >= time.Millisecond {
		who += " at " + trace.Seconds(m.At)
	}
	return "· " + who + m.text
}

// addChanges adds the remarks to a failure without a story, and the nodes that may be stuck to a stall.
func (r *run) addChanges() {
	f := r.failure
	if r.fields.Load() == nil || f == nil || !f.Repeatable() && !f.IsStall() {
		return
	}
	heading := "The last changes of your variables:"
	var all []remark
	switch at := r.evidenceTime(); {
	case f.Short != nil:
	case f.IsStall():
		all = r.stallRemarks()
	case at < f.At:
		heading = fmt.Sprintf("The changes of your variables around %s:", trace.Seconds(at))
		all = r.remarksAround(at, true)
	default:
		all = r.remarks(true)
	}
	if f.IsStall() {
		f.Changes = r.stallLines()
	}
	if all != nil {
		f.Changes = append(f.Changes, heading)
	}
	for _, m := range all {
		f.Changes = append(f.Changes, fmt.Sprintf("    %6.3fs  %s", m.At.Seconds(), m.line(r.names(), m.At)))
	}
}

// remarks returns the last changes and printed lines before the failure of a watched run, in their order. If replies
// is true, they include the lines that have set the most relevant replies.
func (r *run) remarks(replies bool) []remark {
	if r.fields.Load() == nil || r.failure == nil {
		return nil
	}
	return r.remarksAround(r.failure.At, replies)
}

// remarksAround is like [run.remarks] for an earlier time. It adds the first changes after this time, which may be the
// effects of what happened then.
func (r *run) remarksAround(at time.Duration, replies bool) []remark {
	nodes := r.shownNodes()
	var ofReplies []remark
	if replies {
		ofReplies = r.replyRemarks(nodes, at)
	}
	var before, after []fields.Group
	for _, g := range r.changesOf(nodes) {
		if g.At <= at {
			before = append(before, g)
		} else if len(after) < mostLaterLines {
			after = append(after, g)
		}
	}
	before = lastOfEach(before, nodes, mostChangeLines-len(ofReplies)-len(after))
	changes := changeRemarks(append(before, fields.Last(after, mostLaterLines)...))
	return inOrder(r.printedRemarks(nodes, at), changes, ofReplies)
}

// changesOf returns the visible changes of some nodes until the failure. nil means all nodes.
func (r *run) changesOf(nodes []int) []fields.Group {
	return slices.DeleteFunc(r.groups(), func(g fields.Group) bool {
		return g.At > r.failure.At || !g.IsVisible() || !isAmong(g.Node, nodes)
	})
}

// isAmong reports whether a node is one of some nodes. nil means all nodes.
func isAmong(node int, nodes []int) bool {
	return node >= 0 && (nodes == nil || slices.Contains(nodes, node))
}

// lastOfEach selects at most n groups. Each of two nodes gets half of the lines if it has enough changes, so that a
// busy node does not hide the other one.
func lastOfEach(groups []fields.Group, nodes []int, n int) []fields.Group {
	if len(nodes) != 2 {
		return fields.Last(groups, n)
	}
	first, second := ofNode(groups, nodes[0]), ofNode(groups, nodes[1])
	last := fields.Last(first, n-len(fields.Last(second, n/2)))
	return append(last, fields.Last(second, n-len(last))...)
}

func ofNode(groups []fields.Group, node int) []fields.Group {
	return slices.DeleteFunc(slices.Clone(groups), func(g fields.Group) bool { return g.Node != node })
}

func changeRemarks(groups []fields.Group) (all []remark) {
	for _, g := range groups {
		all = append(all, remark{Moment: g.Moment, node: g.Node, text: ": " + g.String()})
	}
	return all
}

// printedRemarks returns the last lines that the student's code has printed on some nodes until a time.
func (r *run) printedRemarks(nodes []int, until time.Duration) (all []remark) {
	events := r.log.Trace().Events
	for i := len(events) - 1; i >= 0 && len(all) < mostPrinted; i-- {
		e := &events[i]
		isStudents := e.Kind == trace.LogLine && e.Key == "" // a test marks its own lines with a key
		if isStudents && isAmong(e.Node, nodes) && e.At <= until {
			text := fmt.Sprintf(" prints: %.*s", longestPrinted, strings.TrimSpace(e.Text))
			all = append(all, remark{Moment: fields.Moment{At: e.At, Event: e.ID}, node: e.Node, text: text})
		}
	}
	return all
}

// replyRemarks returns remarks about the replies of some nodes that are evidence of the failure, or else about their
// last reply until a time.
func (r *run) replyRemarks(nodes []int, until time.Duration) (all []remark) {
	replies := slices.DeleteFunc(r.fields.Load().Replies(), func(reply fields.Reply) bool {
		return !isAmong(reply.Node, nodes) || reply.At > r.failure.At
	})
	chosen := slices.DeleteFunc(slices.Clone(replies), func(reply fields.Reply) bool {
		return !slices.ContainsFunc(r.evidenceEvents(), func(e *trace.Event) bool { return e.Call == reply.Call })
	})
	if len(chosen) == 0 {
		replies = slices.DeleteFunc(replies, func(reply fields.Reply) bool { return reply.At > until })
		chosen = replies[max(0, len(replies)-1):]
	}
	for _, reply := range chosen[max(0, len(chosen)-mostReplyLines):] {
		text := fmt.Sprintf(" sets its reply (%s)", reply.Place)
		all = append(all, remark{Moment: reply.Moment, node: reply.Node, text: text})
	}
	return all
}

// inOrder returns remarks in the order of the run. Those after the same event keep the order of the arguments.
func inOrder(lists ...[]remark) []remark {
	all := slices.Concat(lists...)
	slices.SortStableFunc(all, func(a, b remark) int {
		return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.Event, b.Event))
	})
	return all
}
