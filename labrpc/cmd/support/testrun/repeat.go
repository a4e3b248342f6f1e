package testrun

import (
	"context"
	"fmt"
	"sync"
)

// A seed nearly always repeats a run, but Go's scheduler is not ours to control. So one run that passes does not disprove
// a failure.

// The usual limits of a [Repetition].
const (
	UsualTimes  = 20 // a failure that appears in one run of five returns with a probability of 99 %
	UsualEnough = 3
)

// A Repetition makes the same run several times. T is the result of a run.
type Repetition[T any] struct {
	Times    int // the most runs
	Enough   int // the number of failures after which no further run begins; 0 means no limit
	Parallel int // the number of runs at the same time; 0 means 1

	// Run makes the run with a number from 0. An error ends the repetition.
	Run func(ctx context.Context, number int) (T, error)
	// Judge receives the results in the order of their numbers.
	Judge func(T) Judgement
}

// A Judgement is what a run means for its [Repetition].
type Judgement int

const (
	Passed Judgement = iota
	Failed
	FailedSlowly // the run has failed and took so long that it is not repeated
)

// A Tally is the result of a [Repetition].
type Tally struct{ Failed, Runs int }

// String returns a text such as "failed in 3 of 5 runs".
func (t Tally) String() string {
	if t.Runs == 1 {
		return fmt.Sprintf("failed in %d of 1 run", t.Failed)
	}
	return fmt.Sprintf("failed in %d of %d runs", t.Failed, t.Runs)
}

// Do makes the runs. After an error, the tally counts the runs that were judged before.
func (r Repetition[T]) Do(ctx context.Context) (Tally, error) {
	var tally Tally
	for tally.Runs < r.Times {
		if err := ctx.Err(); err != nil {
			return tally, err
		}
		results, errs := r.together(ctx, tally.Runs, min(max(r.Parallel, 1), r.Times-tally.Runs))
		for i, result := range results {
			if errs[i] != nil {
				return tally, errs[i]
			}
			tally.Runs++
			judgement := r.Judge(result)
			if judgement == Passed {
				continue
			}
			tally.Failed++
			if judgement == FailedSlowly || tally.Failed == r.Enough {
				return tally, nil
			}
		}
	}
	return tally, nil
}

// together makes n runs at the same time, with the numbers from first on.
func (r Repetition[T]) together(ctx context.Context, first, n int) ([]T, []error) {
	results, errs := make([]T, n), make([]error, n)
	var running sync.WaitGroup
	for i := range n {
		running.Go(func() { results[i], errs[i] = r.Run(ctx, first+i) })
	}
	running.Wait()
	return results, errs
}
