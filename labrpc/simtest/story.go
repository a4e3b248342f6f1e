package simtest

import (
	"slices"
	"strings"

	"distlabs/labrpc/explore"
	"distlabs/labrpc/internal/fields"
	"distlabs/labrpc/trace"
)

// story returns the steps of a run that has followed a schedule. They include the replies that have not arrived, and if
// the run was watched, the remarks and the line that has set each reply.
func (r *run) story() (steps []explore.StoryStep, remarks int) {
	whole := r.log.Trace()
	all := r.remarks(false)
	moments := make([]fields.Moment, len(all))
	for i, m := range all {
		moments[i] = m.Moment
	}
	short, positions := r.inShortTrace(moments, nil)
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
		if place, found := places[step.Call]; found {
			step.ReplyPlace = place.String()
		}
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

// inShortTrace returns the short trace of a run that has followed a schedule, and for each of some moments in the order
// of their events, the last event in it that is not later. The trace keeps the evidence.
func (r *run) inShortTrace(moments []fields.Moment, evidence []int64) (short trace.Trace, positions []int64) {
	markers := make([]trace.Event, len(moments))
	for i, m := range moments {
		markers[i].Cause = m.Event
	}
	short, _, markers = r.schedule.Trace(r.log.Trace(), evidence, markers)
	actions := lastActions(r.schedule.Steps(), short.Events)
	for i, m := range moments {
		positions = append(positions, max(markers[i].Cause, actions[min(m.Step, len(actions)-1)]))
	}
	return short, positions
}

// lastActions returns, for each number of steps from 0 on, the event of a short trace that shows the last action among
// these steps, or 0. The whole trace has no event for an action, so only its step shows that a change follows it.
func lastActions(steps []explore.Step, events []trace.Event) []int64 {
	ids := make([]int64, len(steps)+1)
	for i, s := range steps {
		ids[i+1] = ids[i]
		if s.Kind != explore.Act {
			continue
		}
		at := slices.IndexFunc(events, func(e trace.Event) bool {
			return e.Kind == trace.Note && e.At == s.At && e.Node == s.To && strings.HasPrefix(e.Text, s.Method)
		})
		if at >= 0 {
			ids[i+1] = events[at].ID
			events = events[at+1:]
		}
	}
	return ids
}
