package search

import (
	"context"
	"runtime"
	"slices"
	"time"

	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/cmd/internal/run"
	"distlabs/labrpc/result"
)

// generatedSeeds is the number of seeds that one process runs.
const generatedSeeds = 10

// A generation runs generated tests with consecutive seeds. Of the runs that fail, it selects the first, so that the
// result depends only on the seed.
type generation struct {
	plan   Plan
	tests  []string // the generated tests, which take turns
	others []string // the other tests that the student has selected
	steps  int64
}

// Generated runs the plan's generated tests until one fails, the time is over, or ctx ends.
func (p Plan) Generated(ctx context.Context) (found Result, err error) {
	p.Terminal.Printf("Running generated tests for %.0fs. They simulate all but one of the servers. Press Ctrl-C to stop.\n",
		p.Limit.Seconds())
	g := generation{plan: p}
	for _, test := range p.Tests {
		if lab.IsGenerated(test) {
			g.tests = append(g.tests, test)
		} else {
			g.others = append(g.others, test)
		}
	}
	running, stop := context.WithTimeout(ctx, p.Limit)
	defer stop()
	for first, began := p.Seed, time.Now(); len(g.tests) > 0; {
		failed, err := g.round(ctx, first) // it may end after the limit, so that no failure is lost
		if failed != nil {
			found.Outcome, err = g.confirm(ctx, failed)
		} else if running.Err() != nil {
			took := time.Since(began).Seconds()
			p.Terminal.Printf("%d generated steps in %.0fs; none violated a rule or panicked\n", g.steps, took)
			break
		}
		if found.Failed() || err != nil && ctx.Err() == nil {
			return found, err
		}
		first += uint64(runtime.GOMAXPROCS(0) * generatedSeeds)
	}
	return found, nil
}

// round runs a series of each test for each processor. It returns the first that has failed, or nil.
func (g *generation) round(ctx context.Context, first uint64) (failed *run.Series, err error) {
	runSeries := func(ctx context.Context, i int) (run.Series, error) {
		j := g.plan.job(g.tests[i%len(g.tests)])
		return j.RunSeries(ctx, first+uint64(i/len(g.tests)*generatedSeeds), generatedSeeds)
	}
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	processors := runtime.GOMAXPROCS(0)
	err = run.InOrder(ctx, processors*len(g.tests), processors, runSeries, func(b run.Series) {
		for _, r := range b.Results {
			g.steps += r.Counts[result.GeneratedSteps]
		}
		if b.Exit != 0 {
			failed = &b
			stop()
		}
	})
	return failed, err
}

// confirm repeats the run that has ended a series, and prints its line. It returns nil if the program may be correct, or
// if the part of the test has not been written; this part is then left out.
func (g *generation) confirm(ctx context.Context, b *run.Series) (*run.Outcome, error) {
	switch written, err := g.plan.written(ctx, slices.Concat(g.tests, g.others), b.Job.Test); {
	case err != nil:
		return nil, err
	case !written:
		g.plan.Terminal.Printf("Skipping %s because none of the tests in its part pass.\n", b.Job.Test)
		g.tests = slices.DeleteFunc(g.tests, func(test string) bool { return test == b.Job.Test })
		return nil, nil
	}
	o, err := b.Job.Repeat(ctx, b.Record, b.Seeds)
	if err != nil || o == nil {
		return nil, err
	}
	o.Print(g.plan.Terminal, false)
	return o, nil
}
