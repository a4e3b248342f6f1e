package runner

import (
	"context"
	"slices"

	"distlabs/grader/marks"
)

// No seed repeats a run under the race detector, because Go then orders goroutines at random. Such a run also needs
// far more memory and processor time. So it decides only about data races. It is paired with a plain run of the same
// seed, which decides about everything else.

// pairs executes the runs of a schedule, and adds a plain run to each run under the race detector.
type pairs struct {
	course   *Course
	schedule Schedule

	// waiting holds the plain runs whose run under the race detector has not been executed yet.
	waiting map[pairKey]plainRun
}

// A pairKey identifies the two runs of a pair.
type pairKey struct {
	test string
	seed uint64
}

func pairOf(run marks.Run) pairKey { return pairKey{run.Test.Name, run.Seed} }

// A plainRun holds the results of [Course.RunSome] for one run.
type plainRun struct{ made, together *marks.Outcome }

// runSome is [Course.RunSome] for pairs of runs. It starts at most twice as many processes.
func (p *pairs) runSome(ctx context.Context, runs []marks.Run) (made, together []*marks.Outcome, err error) {
	if !runs[0].Race || p.schedule.Unpaired {
		return p.course.runNext(ctx, p.schedule, runs)
	}
	if !slices.ContainsFunc(runs, p.isWaiting) {
		if err := p.runPlainly(ctx, runs); err != nil {
			return nil, nil, err
		}
	}
	var ready []marks.Run
	var indexes []int // of ready in runs
	for i, run := range runs {
		if p.isWaiting(run) {
			ready = append(ready, run)
			indexes = append(indexes, i)
		}
	}
	raced, racedTogether, err := p.course.runNext(ctx, p.schedule, ready)
	if err != nil {
		return nil, nil, err
	}
	made = make([]*marks.Outcome, len(runs))
	together = make([]*marks.Outcome, len(runs))
	for k, i := range indexes {
		if raced[k] == nil {
			continue
		}
		plain := p.waiting[pairOf(runs[i])]
		delete(p.waiting, pairOf(runs[i]))
		made[i] = combine(plain.made, raced[k], racedTogether[k])
		together[i] = plain.together
	}
	return made, together, nil
}

func (p *pairs) isWaiting(run marks.Run) bool {
	_, found := p.waiting[pairOf(run)]
	return found
}

// runPlainly executes the plain runs of some of the pairs, and adds them to p.waiting.
func (p *pairs) runPlainly(ctx context.Context, runs []marks.Run) error {
	runs = slices.Clone(runs)
	for i := range runs {
		runs[i].RunConfig = runs[i].RunConfig.Plain()
	}
	made, together, err := p.course.runNext(ctx, p.schedule, runs)
	if err != nil {
		return err
	}
	for i, run := range runs {
		if made[i] != nil {
			p.waiting[pairOf(run)] = plainRun{made[i], together[i]}
		}
	}
	return nil
}

// combine returns the outcome of a pair. If the run under the race detector was repeated alone, together is its outcome
// in the shared process, and otherwise nil.
func combine(plain, raced, together *marks.Outcome) *marks.Outcome {
	o := *plain
	o.RunConfig = raced.RunConfig
	o.Paired = true
	o.Real += raced.Real
	o.Unrepeated = slices.Concat(plain.Unrepeated, raced.Unrepeated)
	if o.Verdict == marks.Broken {
		return &o
	}
	failures := slices.Concat(raced.Failures, raced.Ignored)
	if together != nil {
		isRace := func(f marks.Failure) bool { return f.Cause == marks.CauseRace }
		if i := slices.IndexFunc(together.Failures, isRace); i >= 0 {
			failures = append(failures, together.Failures[i])
		}
	}
	for _, f := range failures {
		// After these failures, it is unknown whether the program has data races. A person must decide.
		racesUnknown := f.Cause == marks.CauseGrader || f.Cause == marks.CauseTamper
		switch {
		case racesUnknown && plain.Verdict == marks.Pass:
			unknown := *raced
			unknown.Break(f.Text)
			unknown.Failures[0].Why = f.Why
			return &unknown
		case racesUnknown, slices.ContainsFunc(o.Failures, f.Like):
		case f.Cause == marks.CauseRace:
			o.Fail(f)
		default:
			o.Ignored = append(o.Ignored, f)
		}
	}
	return &o
}
