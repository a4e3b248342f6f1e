package testprocess

import (
	"context"
	"fmt"
	"sync"
)

// A seed nearly always repeats a run, but Go's scheduler is not ours to control. So one run that passes does not disprove
// a failure.

// The usual values of [Repetition.Times] and [Repetition.Enough].
const (
	UsualTimes  = 20 // a failure that appears in one run of five returns with a probability of 99 %
	UsualEnough = 3
)

// A Repetition repeats the same run several times. T is the result of a run.
type Repetition[T any] struct {
	Times    int // the maximum number of runs
	Enough   int // the number of failures after which no further run begins; 0 means no limit
	Parallel int // the number of concurrent runs; 0 means 1

	// Run executes one run. Runs are numbered from 0. An error ends the repetition.
	Run func(ctx context.Context, number int) (T, error)
	// Judge classifies a result. It is called in the order of the runs' numbers.
	Judge func(T) Judgement
}

// A Judgement classifies a run of a [Repetition].
type Judgement int

// The judgements of a run.
const (
	Passed Judgement = iota
	Failed
	FailedSlowly // the run has failed and took so long that it is not repeated
)

// A Tally counts the runs of a [Repetition], and how many of them failed.
type Tally struct{ Failed, Runs int }

// String returns a text such as "failed in 3 of 5 runs".
func (t Tally) String() string {
	if t.Runs == 1 {
		return fmt.Sprintf("failed in %d of 1 run", t.Failed)
	}
	return fmt.Sprintf("failed in %d of %d runs", t.Failed, t.Runs)
}

// Do executes the runs. After an error, the tally counts the runs that were judged before.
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

// together executes n runs concurrently, numbered from first.
func (r Repetition[T]) together(ctx context.Context, first, n int) ([]T, []error) {
	results, errs := make([]T, n), make([]error, n)
	var running sync.WaitGroup
	for i := range n {
		running.Go(func() { results[i], errs[i] = r.Run(ctx, first+i) })
	}
	running.Wait()
	return results, errs
}
