package simtest

import (
	"cmp"
	"flag"
	"fmt"
	"slices"
	"strings"
	"testing/synctest"
	"time"

	"distlabs/labrpc"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/internal/fields"
	"distlabs/labrpc/stack"
	"distlabs/labrpc/trace"
)

// A failure is explained by a repetition that also records the student's variables. The run that decides the verdict is
// never watched.

var watchFlag = flag.Bool("sim.watch", false,
	"record the fields of the student's structs for the message and the diagram of a failure; -sim.shrink implies it")

// watchesMain reports whether this process repeats a test only to explain its failure.
func watchesMain() bool { return *watchFlag || *shrinkFlag > 0 }

// Limits of what a failure shows, so that it still fits on a screen.
const (
	mostChangeLines = 8
	mostReplyLines  = 2 // how many of these lines may be about replies
	mostPrinted     = 6
	longestPrinted  = 160 // characters
)

// mostFieldChanges is the number of the latest changes that a diagram shows. They take about 300 KB.
const mostFieldChanges = 3000

// Watch adds a student's struct that belongs to a node, so that a failure can show its fields. It replaces an earlier
// struct of the node with the same type. A struct that the node passes to [labrpc.Env.Serve] is watched already.
func (w *World) Watch(node labrpc.NodeID, object any) {
	if !labrpc.RaceEnabled {
		fields.Add(int(node), object, func() bool { return true })
	}
}

// watchFields starts the watcher of the run, and returns the function that replaces [synctest.Wait] in the network.
func (r *run) watchFields() (settle func()) {
	began := time.Now()
	w := fields.Start(fields.Options{
		Lab: r.result.Lab,
		Now: func() fields.Moment {
			_, events := r.budget.seen()
			return fields.Moment{At: time.Since(began), Event: events, Step: int(r.stepsTaken.Load())}
		},
		Node: func() int {
			self, _ := stack.Self()
			if r.unreadable.Load() || self.Bubble() != r.bubbleID() {
				return trace.Nobody
			}
			return labelledNode(self)
		},
	})
	r.fields.Store(w)
	return func() {
		if r.schedule != nil {
			r.stepsTaken.Store(int64(len(r.schedule.Steps())))
		}
		synctest.Wait()
		w.Look()
		if r.failed() || r.bodyEnded.Load() {
			w.Stop() // what Kill changes does not matter
		}
	}
}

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

// remarks returns the last changes and printed lines before the failure of a watched run, in their order. If replies
// is true, they include the lines that have set the most relevant replies.
func (r *run) remarks(replies bool) (all []remark) {
	w, f := r.fields.Load(), r.failure
	if w == nil || f == nil {
		return nil
	}
	groups := slices.DeleteFunc(w.Groups(), func(g fields.Group) bool { return g.At > f.At })
	concerned := f.Nodes
	if !slices.ContainsFunc(groups, func(g fields.Group) bool { return !g.First && slices.Contains(concerned, g.Node) }) {
		concerned = nil // all
	}
	isOther := func(node int) bool { return node < 0 || concerned != nil && !slices.Contains(concerned, node) }
	var ofReplies []remark
	if replies {
		ofReplies = r.replyRemarks(w.Replies(), isOther)
	}
	groups = slices.DeleteFunc(groups, func(g fields.Group) bool { return isOther(g.Node) })
	for _, g := range fields.Last(groups, mostChangeLines-len(ofReplies)) {
		if r.schedule != nil && g.Seen.At == g.At {
			g.Moment = g.Seen // an action, such as a command, gets its event only after it has changed the node
		}
		all = append(all, remark{Moment: g.Moment, node: g.Node, text: ": " + g.String()})
	}
	all = append(all, ofReplies...)
	var printed []remark
	for _, e := range r.log.Trace().Events {
		if e.Kind == trace.LogLine && !isOther(e.Node) && e.At <= f.At {
			text := fmt.Sprintf(" prints: %.*s", longestPrinted, strings.TrimSpace(e.Text))
			printed = append(printed, remark{Moment: fields.Moment{At: e.At, Event: e.ID - 1}, node: e.Node, text: text})
		}
	}
	all = append(all, printed[max(0, len(printed)-mostPrinted):]...)
	slices.SortStableFunc(all, func(a, b remark) int { return cmp.Or(cmp.Compare(a.At, b.At), cmp.Compare(a.Event, b.Event)) })
	return all
}

// replyRemarks returns remarks about the replies that are evidence of the failure, or else about the last reply.
func (r *run) replyRemarks(replies []fields.Reply, isOther func(node int) bool) (all []remark) {
	replies = slices.DeleteFunc(replies, func(reply fields.Reply) bool { return isOther(reply.Node) || reply.At > r.failure.At })
	chosen := slices.DeleteFunc(slices.Clone(replies), func(reply fields.Reply) bool {
		return !slices.ContainsFunc(r.failure.Evidence, func(id int64) bool {
			e := r.log.Event(id)
			return e != nil && e.Call == reply.Call
		})
	})
	if len(chosen) == 0 {
		chosen = replies[max(0, len(replies)-1):]
	}
	for _, reply := range chosen[max(0, len(chosen)-mostReplyLines):] {
		all = append(all, remark{Moment: reply.Moment, node: reply.Node, text: " sets its reply (" + reply.Place + ")"})
	}
	return all
}

// addChanges adds the remarks to a failure without a story. If a node has only failed to do something in time, its
// last changes are rarely related, and only the diagram shows them.
func (r *run) addChanges() {
	f := r.failure
	if f == nil || f.Short != nil || f.Liveness || !f.Repeatable() {
		return
	}
	for _, m := range r.remarks(true) {
		f.Changes = append(f.Changes, fmt.Sprintf("    %6.3fs  %s", m.At.Seconds(), m.line(r.names(), m.At)))
	}
	if f.Changes != nil {
		f.Changes = slices.Insert(f.Changes, 0, "The last changes of your variables:")
	}
}

// story returns the steps of a run that has followed a schedule. They include the replies that have not arrived, and if
// the run was watched, the remarks and the line that has set each reply.
func (r *run) story() (steps []explore.StoryStep, remarks int) {
	whole := r.log.Trace()
	all := r.remarks(false)
	positions := make([]int64, len(all))
	for i, m := range all {
		positions[i] = m.Event
	}
	short, positions := r.inShortTrace(positions, nil)
	steps = explore.Story(short)
	places := r.replyPlaces()
	for i := range steps {
		step := &steps[i]
		if step.Unanswered {
			sent := slices.IndexFunc(whole.Events, func(e trace.Event) bool {
				return e.Kind == trace.Send && e.Reply && e.Call == step.Call
			})
			if sent >= 0 {
				step.AddSentReply(whole.Events[:sent+1])
			}
		}
		step.ReplyPlace = places[step.Call]
	}
	for i, m := range all {
		at := slices.IndexFunc(steps, func(s explore.StoryStep) bool { return s.Event > positions[i] })
		if at < 0 {
			at = len(steps)
		}
		if at == 0 {
			continue // before the first step
		}
		remarks++
		if step := &steps[at-1]; step.Reply != "" && step.ReplyEvent <= positions[i] {
			step.After = append(step.After, m.line(r.names(), max(step.At, step.ReplyAt)))
		} else {
			step.Effects = append(step.Effects, m.line(r.names(), step.At))
		}
	}
	return steps, remarks
}

// inShortTrace returns the short trace of a run that has followed a schedule, and for each of some events in ascending
// order, the last event in it that is not later. The trace keeps the evidence.
func (r *run) inShortTrace(events, evidence []int64) (short trace.Trace, renumbered []int64) {
	markers := make([]trace.Event, len(events))
	for i, id := range events {
		markers[i].Cause = id
	}
	short, _, markers = r.schedule.Trace(r.log.Trace(), evidence, markers)
	for _, m := range markers[:len(events)] {
		renumbered = append(renumbered, m.Cause)
	}
	return short, renumbered
}

// fieldsInShortTrace returns the variables of a watched run for the diagram of its short trace, or nil.
func (r *run) fieldsInShortTrace(evidence []int64) *trace.Fields {
	f := r.fieldsAt(byEvent)
	if f == nil {
		return nil
	}
	events := make([]int64, len(f.Changes))
	for i, c := range f.Changes {
		events[i] = c.After
	}
	_, events = r.inShortTrace(events, evidence)
	for i := range f.Changes {
		f.Changes[i].After = events[i]
	}
	return f
}

// replyPlaces returns the lines that have set the replies of a watched run, by call. If a request has arrived twice,
// the first reply counts.
func (r *run) replyPlaces() map[int64]string {
	w := r.fields.Load()
	if w == nil {
		return nil
	}
	places := make(map[int64]string)
	for _, reply := range slices.Backward(w.Replies()) {
		places[reply.Call] = reply.Place
	}
	return places
}

// fieldsAt returns the variables of a watched run for a page, or nil. position returns the position of a change there.
func (r *run) fieldsAt(position func(fields.Moment) int64) *trace.Fields {
	w := r.fields.Load()
	if w == nil {
		return nil
	}
	var all []trace.FieldChange
	for _, g := range w.Groups() {
		for _, c := range g.Changes {
			change := trace.FieldChange{After: position(g.Moment), At: g.At, Node: g.Node, Field: c.Name(), Value: c.New}
			if !g.First {
				change.Place = c.Place
			}
			all = append(all, change)
		}
	}
	if all == nil {
		return nil
	}
	slices.SortStableFunc(all, func(a, b trace.FieldChange) int { return cmp.Compare(a.After, b.After) })
	return &trace.Fields{Changes: lastChanges(all), Replies: r.replyPlaces()}
}

// lastChanges returns the last changes of a long run, and before them the last earlier change of each field.
func lastChanges(all []trace.FieldChange) []trace.FieldChange {
	type field struct {
		node int
		name string
	}
	var earlier []trace.FieldChange
	cut := max(0, len(all)-mostFieldChanges)
	seen := make(map[field]bool)
	for _, c := range slices.Backward(all[:cut]) {
		if key := (field{c.Node, c.Field}); !seen[key] && len(earlier) < mostFieldChanges {
			seen[key] = true
			earlier = append(earlier, c)
		}
	}
	slices.Reverse(earlier)
	return append(earlier, all[cut:]...)
}

func byEvent(m fields.Moment) int64 { return m.Event }

func byStep(m fields.Moment) int64 { return int64(m.Step) }

// Explained copies into f what a watched repetition of the run has recorded; see the flag -sim.watch. It reports false,
// and changes nothing, if the repetition has not failed in the same way.
func (f *Failure) Explained(again *Failure) bool {
	if again == nil || !f.Like(*again) || again.At != f.At || again.Text != f.Text {
		return false
	}
	f.Changes = again.Changes
	f.Origin = again.Origin
	if again.Generated {
		f.Short = again.Short
	}
	return true
}
