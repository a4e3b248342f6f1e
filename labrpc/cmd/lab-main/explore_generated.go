package main

import (
	"context"
	"errors"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"distlabs/labrpc/result"
	"distlabs/labrpc/tool/testrun"
)

// generatedPrefix begins the names of the tests that call [simtest.Generate].
const generatedPrefix = "TestFurtherGenerated"

const (
	generatedShare = 3  // "lab explore" divides its time by this number for the generated tests
	generatedSeeds = 10 // the number of seeds that one process runs
)

// splitGenerated separates the generated tests from the others.
func splitGenerated(tests []string) (generated, others []string) {
	for _, test := range tests {
		if strings.HasPrefix(test, generatedPrefix) {
			generated = append(generated, test)
		} else {
			others = append(others, test)
		}
	}
	return generated, others
}

// generatedSteps returns the number of generated steps in a result, which may be nil.
func generatedSteps(r *result.Result) int64 {
	if r == nil {
		return 0
	}
	return r.Counts[result.GeneratedSteps]
}

// A generation runs generated tests with consecutive seeds. Of the runs that fail, it selects the first, so that the
// result depends only on the seed.
type generation struct {
	session
	lab    lab
	bin    *binary
	tests  []string // the generated tests, which take turns
	others []string // the other tests that the student has selected
	steps  int64
}

// A batch is the runs of one process.
type batch struct {
	test   string
	seeds  []uint64
	record *testrun.Record
}

// search runs the tests until one fails, the time is over, or ctx ends. It reports a failure and returns errFailed.
func (g *generation) search(ctx context.Context, seed *uint64, limit time.Duration) error {
	g.printf("Running generated tests for %.0fs. They simulate all but one of the servers. Press Ctrl-C to stop.\n",
		limit.Seconds())
	first := uint64(1)
	if seed != nil {
		first = *seed
	}
	running, stop := context.WithTimeout(ctx, limit)
	defer stop()
	for began := time.Now(); len(g.tests) > 0; {
		failed, err := g.round(ctx, first) // it may end after the limit, so that no failure is lost
		if failed != nil {
			err = g.show(ctx, failed)
		} else if running.Err() != nil {
			took := time.Since(began).Seconds()
			g.printf("%d generated steps in %.0fs; none violated a rule or panicked\n", g.steps, took)
			return nil
		}
		if errors.Is(err, errFailed) || err != nil && ctx.Err() == nil {
			return err
		}
		first += uint64(runtime.GOMAXPROCS(0) * generatedSeeds)
	}
	return nil
}

// round runs a batch of each test for each processor. It returns the first that has failed, or nil.
func (g *generation) round(ctx context.Context, first uint64) (failed *batch, err error) {
	run := func(ctx context.Context, i int) (b batch, err error) {
		b.test = g.tests[i%len(g.tests)]
		for n := range generatedSeeds {
			b.seeds = append(b.seeds, first+uint64(i/len(g.tests)*generatedSeeds+n))
		}
		tests := testrun.Tests{
			Tests:   []string{b.test},
			Seeds:   b.seeds,
			Limit:   time.Minute,
			First:   true,
			Long:    true,
			Diagram: true,
		}
		b.record, err = testrun.Binary{Path: g.bin.path, Dir: g.bin.dir, Env: g.bin.env}.Test(ctx, tests)
		return b, err
	}
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	processors := runtime.GOMAXPROCS(0)
	err = inOrder(ctx, processors*len(g.tests), processors, run, func(b batch) {
		for i := range b.record.Results {
			g.steps += generatedSteps(&b.record.Results[i])
		}
		if b.record.Exit != 0 {
			failed = &b
			stop()
		}
	})
	return failed, err
}

// show repeats the run that has ended a batch, reports its failure, and returns errFailed. It returns nil if the program
// may be correct, or if the part of the test has not been written; this part is then left out.
func (g *generation) show(ctx context.Context, b *batch) error {
	switch written, err := g.lab.written(ctx, g.bin, slices.Concat(g.tests, g.others), b.test); {
	case err != nil:
		return err
	case !written:
		g.printf("Skipping %s because none of the tests in its part pass.\n", b.test)
		g.tests = slices.DeleteFunc(g.tests, func(test string) bool { return test == b.test })
		return nil
	}
	j := job{bin: g.bin, lab: g.lab, test: b.test, live: true}
	j.runOptions = runOptions{limit: time.Minute}
	j.dir = filepath.Join(g.lab.out, "explore", g.lab.name, b.test)
	o, err := j.repeat(ctx, b.record, b.seeds)
	if err != nil || o == nil {
		return err
	}
	g.printFailed(o)
	return errFailed
}
