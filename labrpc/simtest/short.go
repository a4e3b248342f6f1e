package simtest

import (
	"os"

	"distlabs/labrpc/order"
	"distlabs/labrpc/trace"
)

// shorten adds a short run to the failure of r.
func (x *test) shorten(r *run) {
	f := r.result.Failure
	if x.order.Shrink <= 0 || x.order.RealTime || f == nil || !f.Repeatable() || x.opt.Explore == nil {
		return
	}
	if r.files != nil && r.files.taken {
		return
	}
	if events := r.log.Trace().Events; len(events) == 0 || events[0].ID != 1 {
		return // the beginning is missing
	}
	loud := silence()
	a, short := x.answer(order.Request{Seed: r.result.Seed, Steps: r.steps(), Shrink: x.order.Shrink, Watch: true}, f)
	loud()
	if err := a.AddShortTo(&r.result, short.diagram, r.t.ArtifactDir()); err != nil {
		r.t.Error(err)
	}
	for _, line := range f.Short {
		r.t.Log(line)
	}
}

// diagram writes the diagram of a run of [test.run].
func (r *run) diagram(w *os.File) error {
	var evidence []int64
	if r.failure != nil {
		evidence = r.failure.Evidence
	}
	t := r.log.Trace()
	options := r.pictureOptions(t.Events, func(id int64) int64 { return id })
	options.Fields = r.fieldsAt(each(byEvent))
	if r.schedule != nil {
		options.Fields = r.fieldsInShortTrace(evidence)
		t, evidence, options.States = r.shortTrace(evidence, options.States)
		options.Steps = len(r.steps())
	}
	if r.failure == nil {
		return trace.WriteHTML(w, t, options)
	}
	v := trace.Event{
		ID:    int64(len(t.Events)) + 1,
		Kind:  trace.Violation,
		At:    r.failure.At,
		Node:  trace.Nobody,
		Key:   r.failure.Rule,
		Text:  r.failure.Text,
		Cause: int64(len(t.Events)),
	}
	if len(evidence) > 0 {
		v.Cause = evidence[len(evidence)-1]
	}
	t.Events = append(t.Events, v)
	options.Violation = &v
	options.Evidence = evidence
	return trace.WriteHTML(w, t, options)
}
