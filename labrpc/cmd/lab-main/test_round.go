package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"

	"distlabs/labrpc/cmd/internal/build"
	"distlabs/labrpc/cmd/internal/run"
	"distlabs/labrpc/internal/say"
)

// A round contains the results of some tests, each of which has run once.
type round struct {
	passed, skipped int
	all             []*run.Outcome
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
func (t *testCommand) runAll(ctx context.Context, suite *build.Suite, tests []string, o run.Options,
	done func(*run.Outcome)) (sum round, err error) {
	runTest := func(ctx context.Context, i int) (*run.Outcome, error) {
		return run.NewJob(suite, "test", tests[i], o).RunForDiagram(ctx)
	}
	running, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	err = run.InOrder(running, len(tests), o.Jobs, runTest, func(res *run.Outcome) {
		if res.Spins() && !o.PassedBefore && !t.ci {
			stop(errSpins)
		}
		if isFirstFailure := !res.Passed && sum.passed+sum.skipped == len(sum.all); isFirstFailure {
			res = res.Shortened() // it will probably be on the last screen, so its line should name the same rule
		}
		sum.all = append(sum.all, res)
		switch {
		case res.Skipped:
			sum.skipped++
		case res.Passed:
			sum.passed++
		}
		res.KeepLive()
		done(res)
		if res.Passed {
			os.RemoveAll(res.Job.Dir) // an error only wastes space
		}
	})
	t.failures.Tests = append(t.failures.Tests, sum.all...)
	if left := len(tests) - len(sum.all); errors.Is(err, errSpins) {
		if left > 0 {
			t.term.Printf("%s not run, because %v\n", say.Count(left, "test"), err)
		}
		return sum, nil
	}
	if len(sum.all) < len(tests) && ctx.Err() != nil {
		t.term.Printf("interrupted after %d of %d tests\n", len(sum.all), len(tests))
		return sum, errFailed
	}
	return sum, err
}
