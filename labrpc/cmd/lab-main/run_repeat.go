package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"distlabs/labrpc/files"
	"distlabs/labrpc/result"
	"distlabs/labrpc/tool/testrun"
)

// repeat reproduces the failure that ended a process in which the job's test ran with several seeds. seen is that
// process's record, with the diagram of the failure.
//
// The run is repeated in processes of its own, which write its files. If it does not fail
// again, the result describes the failure that was seen. The result is nil only if the program may be correct: the
// process was too slow, or the fault is the course's.
func (j job) repeat(ctx context.Context, seen *testrun.Record, seeds []uint64) (*outcome, error) {
	times := testrun.UsualTimes
	if seen.Slow {
		times = 1
	}
	suspects := suspectsOf(seen, seeds)
	var tally testrun.Tally
	for _, seed := range suspects {
		j.seed = &seed
		failed, t, err := j.runRepeatedly(ctx, times)
		if err != nil && !errors.Is(err, ctx.Err()) {
			return nil, err
		}
		if failed != nil && failed.failure().Cause.Ours() {
			return nil, nil
		}
		if failed != nil {
			failed = failed.shortened()
			failed.remarks = append(failed.remarks, fmt.Sprintf("When rerun with the same seed, the test %s.", t))
			return failed, nil
		}
		if seed == suspects[0] {
			tally = t
		}
	}
	j.seed = &suspects[0]
	o, err := j.asSeen(seen)
	if o != nil && tally.Runs > 0 {
		const text = "Rerunning the seed did not reproduce this: the test %s. " +
			"The bug probably depends on the order in which goroutines run."
		o.remarks = append(o.remarks, fmt.Sprintf(text, tally))
	}
	return o, err
}

// suspectsOf returns the seeds of the runs that may have ended a process, the most probable one first.
func suspectsOf(seen *testrun.Record, seeds []uint64) []uint64 {
	if failed := firstFailed(seen); failed != nil {
		return []uint64{failed.Seed}
	}
	if len(seen.Results) == 0 {
		return seeds[:1]
	}
	// A run that panics leaves no result, unless it has several and the panic comes in a later one.
	last := seen.Results[len(seen.Results)-1].Seed
	if next := slices.Index(seeds, last) + 1; next < len(seeds) {
		return []uint64{seeds[next], last}
	}
	return []uint64{last}
}

// firstFailed returns the first result of a process that has not passed, or nil.
func firstFailed(r *testrun.Record) *result.Result {
	if i := slices.IndexFunc(r.Results, func(r result.Result) bool { return !r.Passed }); i >= 0 {
		return &r.Results[i]
	}
	return nil
}

// runRepeatedly runs the job at most a number of times, and returns the first run that has failed, or nil. That run's
// files remain in the job's folder.
func (j job) runRepeatedly(ctx context.Context, times int) (failed *outcome, tally testrun.Tally, err error) {
	further := j
	further.dir += "-again"
	defer os.RemoveAll(further.dir) // an error only wastes space
	tally, err = testrun.Repetition[*outcome]{
		Times:  times,
		Enough: testrun.UsualEnough,
		Run: func(ctx context.Context, _ int) (*outcome, error) {
			if failed != nil {
				return further.run(ctx)
			}
			return j.run(ctx)
		},
		Judge: func(o *outcome) testrun.Judgement {
			if o.passed {
				return testrun.Passed
			}
			if failed == nil {
				failed = o
				o.keepLive()
			}
			if o.stuck() || o.failure().Cause.Ours() {
				return testrun.FailedSlowly
			}
			return testrun.Failed
		},
	}.Do(ctx)
	return failed, tally, err
}

// asSeen returns the failure in the record of a process, and replaces the job's files by this failure's files. It
// returns nil if a busy machine or the course may have caused it.
func (j job) asSeen(seen *testrun.Record) (*outcome, error) {
	if err := files.RemoveAll(j.dir); err != nil {
		return nil, err
	}
	o := &outcome{job: j, Record: *seen, best: firstFailed(seen)}
	o.decide()
	tooSlow := seen.Slow || o.stuck() && o.rule != result.StoppedClock
	if o.passed || tooSlow || o.failure().Cause.Ours() {
		return nil, nil
	}
	if o.best != nil && o.best.Failure != nil {
		o.best.Failure.Files = nil // the record does not include them
	}
	err := os.MkdirAll(j.dir, 0o777)
	for name, text := range map[string][]byte{
		outputFile:       []byte(seen.Printed()),
		result.HTMLFile:  seen.Diagram,
		result.TraceFile: seen.Trace,
	} {
		if err == nil && len(text) > 0 {
			err = os.WriteFile(filepath.Join(j.dir, name), text, 0o666)
		}
	}
	return o, err
}
