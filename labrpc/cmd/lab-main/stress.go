package main

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"

	"distlabs/labrpc/files"
)

// stress runs each test with many seeds.
func stress(ctx context.Context, s session, args []string) error {
	var b buildOptions
	var c choice
	var r runOptions
	fs := newFlags("stress")
	b.define(fs)
	c.define(fs)
	r.defineSeed(fs, firstSeed)
	r.definePauses(fs)
	r.defineProcesses(fs)
	runs := fs.Int("runs", 200, "run each test `N` times")
	names, err := parse(&s, fs, args, 1, 1, "lab stress LAB")
	if err != nil {
		return err
	}
	if *runs < 1 {
		return fmt.Errorf("-runs must be at least 1, got %d", *runs)
	}
	l, bin, err := b.compile(ctx, s, names[0])
	if err != nil {
		return err
	}
	chosen, leftOut, err := c.apply(l, bin)
	if err != nil {
		return err
	}
	s.printLeftOut(leftOut)
	dir := filepath.Join(l.out, "stress", l.name)
	if err := files.RemoveAll(dir); err != nil {
		return fmt.Errorf("remove the files from earlier runs: %w", err)
	}

	// All tests run with the first seed, then with the second, and so on, so that an interruption
	// leaves results of each test.
	first := uint64(1)
	if r.seed != nil {
		first = *r.seed
	}
	t := newTally(chosen)
	if c == (choice{}) {
		t.group(l)
	}
	bar := newProgress(s, *runs*len(chosen), "runs")
	var shown bool // the first failure
	show := func(out *outcome) {
		if !shown {
			shown = true
			bar.end()
			s.printResult(out, false)
			s.printf("That was the first failure. Press Ctrl-C to stop early and see an explanation.\n")
		}
	}
	// rounds runs the tests once with each of the seeds.
	rounds := func(tests []string, first uint64, seeds int, done func(*outcome)) error {
		return inOrder(ctx, seeds*len(tests), r.jobs, func(ctx context.Context, i int) (*outcome, error) {
			test, seed := tests[i%len(tests)], first+uint64(i/len(tests))
			if t.skip(test) {
				return nil, nil
			}
			j := job{bin: bin, lab: l, test: test, runOptions: r}
			j.seed = &seed
			j.dir = filepath.Join(dir, test, "seed-"+strconv.FormatUint(seed, 10))
			out, err := j.run(ctx)
			if err == nil {
				t.add(out)
			}
			return out, err
		}, done)
	}
	var failed []*outcome // in the first round
	err = rounds(chosen, first, 1, func(out *outcome) {
		if !out.passed {
			failed = append(failed, out)
		}
		bar.step(false) // the part may not have been written yet
	})
	if written := t.written(); err == nil && len(written) > 0 {
		for _, out := range failed {
			if slices.Contains(written, out.job.test) {
				bar.failed++
				show(out)
			}
		}
		bar.total = len(chosen) + (*runs-1)*len(written)
		err = rounds(written, first+1, *runs-1, func(out *outcome) {
			if out != nil && !out.passed {
				show(out)
			}
			bar.step(out != nil && !out.passed)
		})
	}
	bar.end()
	if ctx.Err() != nil {
		s.printf("interrupted; results so far:\n")
	} else if err != nil {
		return err
	}
	s.printNotes(l, t.notes)
	if t.print(s, l) {
		return errFailed
	}
	return nil
}
