package trial

import (
	"context"
	"slices"

	"distlabs/grader/marks"
	"distlabs/labrpc/simtest"
)

// Under the race detector, a program needs five to ten times as much memory and processor time. So a correct program
// may exceed a limit there. The same run without the race detector then decides.

// isExhausted reports whether a failure is that of a run without memory or processor time left.
func isExhausted(f marks.Failure) bool {
	return f.Cause == marks.CauseMemory || f.Cause == marks.CauseTimeout || f.Rule == simtest.RealBudget
}

// exhaustedByDetector reports whether a run may have failed only because of the costs of the race detector. It may
// also have had data races.
func exhaustedByDetector(o *marks.Outcome) bool {
	return o != nil && o.Race && !o.RealTime && o.Verdict == marks.Fail && isExhausted(o.Main())
}

// repeatExhausted makes the first such run again without the race detector, and replaces its outcome in made. Further
// such runs count as not made, so that the time of this call is limited. If the schedule has no binary without the race
// detector, the outcomes stay.
func (c *Course) repeatExhausted(ctx context.Context, s Schedule, runs []marks.Run, made []*marks.Outcome) error {
	first := slices.IndexFunc(made, exhaustedByDetector)
	if first < 0 {
		return nil
	}
	bin, err := s.Binary(ctx, false)
	if err != nil {
		return context.Cause(ctx)
	}
	plain := runs[first]
	plain.Shot = marks.Shot{Seed: plain.Seed, Processors: 1}
	again, _, err := c.RunSome(ctx, bin, []marks.Run{plain})
	if err != nil {
		return err
	}
	o := again[0]
	o.Shot = runs[first].Shot
	for _, f := range made[first].Failures {
		if f.Cause == marks.CauseRace && o.Verdict != marks.Broken {
			o.Fail(f)
		}
	}
	for i := range made {
		if exhaustedByDetector(made[i]) {
			made[i] = nil
		}
	}
	made[first] = o
	return nil
}
