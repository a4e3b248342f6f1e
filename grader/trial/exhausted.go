package trial

import (
	"context"
	"slices"

	"distlabs/grader/marks"
	"distlabs/labrpc/simtest"
)

// Under the race detector, a program needs five to ten times as much memory and processor time. So a correct program
// may exceed a limit there. The same run without the race detector then decides.

// isExhausted reports whether a run failed because it ran out of memory or processor time.
func isExhausted(f marks.Failure) bool {
	return f.Cause == marks.CauseMemory || f.Cause == marks.CauseTimeout || f.Rule == simtest.RealBudget
}

// exhaustedByDetector reports whether a run may have failed only because of the costs of the race detector. It may
// also have had data races.
func exhaustedByDetector(o *marks.Outcome) bool {
	return o != nil && o.Race && !o.RealTime && o.Verdict == marks.Fail && isExhausted(o.Main())
}

// repeatExhausted takes the first run that may have failed because of the race detector, repeats it without
// the detector, and replaces its outcome in made. It sets the outcomes of further such runs to nil, which
// bounds the time of a call. If the schedule has no plain binary, the outcomes are unchanged.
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
