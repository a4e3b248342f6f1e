package simtest

import "distlabs/labrpc/order"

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
	x.faults = r.faults()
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
