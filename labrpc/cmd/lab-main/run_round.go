package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"

	"distlabs/labrpc/internal/say"
)

// A round contains the results of some tests, each of which has run once.
type round struct {
	passed, skipped int
	all             []*outcome
}

// count describes how many of n tests have passed: "12 of 14 tests passed, 2 skipped". runs says in which runs they
// passed, such as "without the race detector", and may be "".
func (r round) count(n int, runs string) string {
	text := strings.TrimSpace(fmt.Sprintf("%d of %d tests passed %s", r.passed, n, runs))
	if r.skipped > 0 {
		text += fmt.Sprintf(", %d skipped", r.skipped)
	}
	if left := n - len(r.all); left > 0 {
		text += fmt.Sprintf(", %d not run", left)
	}
	return text
}

// errSpins ends the tests after one that spins.
var errSpins = errors.New("the busy loop would make each test take many seconds")

// runAll runs each test once and calls done with the outcomes in the order of the tests. It keeps the
// failures for the last screen.
func (s session) runAll(ctx context.Context, l lab, bin *binary, tests []string, o runOptions,
	done func(*outcome)) (sum round, err error) {
	run := func(ctx context.Context, i int) (*outcome, error) {
		j := job{bin: bin, lab: l, test: tests[i], runOptions: o}
		j.dir = filepath.Join(l.out, "test", l.name, tests[i])
		return j.runForDiagram(ctx)
	}
	running, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	err = inOrder(running, len(tests), o.jobs, run, func(res *outcome) {
		if res.spins() && !o.passedBefore && !s.ci {
			stop(errSpins)
		}
		if isFirstFailure := !res.passed && sum.passed+sum.skipped == len(sum.all); isFirstFailure {
			res = res.shortened() // it will probably be on the last screen, so its line should name the same rule
		}
		sum.all = append(sum.all, res)
		switch {
		case res.skipped:
			sum.skipped++
		case res.passed:
			sum.passed++
		}
		res.keepLive()
		done(res)
		if res.passed {
			os.RemoveAll(res.job.dir) // an error only wastes space
		}
	})
	s.failures.tests = append(s.failures.tests, sum.all...)
	if left := len(tests) - len(sum.all); errors.Is(err, errSpins) {
		if left > 0 {
			s.printf("%s not run, because %v\n", say.Count(left, "test"), err)
		}
		return sum, nil
	}
	if len(sum.all) < len(tests) && ctx.Err() != nil {
		s.printf("interrupted after %d of %d tests\n", len(sum.all), len(tests))
		return sum, errFailed
	}
	return sum, err
}

// inOrder calls run n times, partly in parallel, and calls done with the outcomes in the
// order of their numbers. It returns early if run returns an error, or if ctx ends.
func inOrder[T any](ctx context.Context, n, parallel int,
	run func(context.Context, int) (T, error), done func(T)) error {
	ctx, cancel := context.WithCancelCause(ctx)
	outcomes := make([]chan T, n)
	for i := range outcomes {
		outcomes[i] = make(chan T, 1)
	}
	var started atomic.Int64
	var workers sync.WaitGroup
	defer workers.Wait()
	defer cancel(nil)
	for range max(1, min(parallel, n)) {
		workers.Go(func() {
			for {
				i := int(started.Add(1)) - 1
				if i >= n || ctx.Err() != nil {
					return
				}
				o, err := run(ctx, i)
				if err != nil {
					cancel(err)
					return
				}
				outcomes[i] <- o
			}
		})
	}
	for _, o := range outcomes {
		if ctx.Err() != nil { // done may have ended it
			return context.Cause(ctx)
		}
		select {
		case o := <-o:
			done(o)
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
	return nil
}
