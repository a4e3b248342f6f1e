package main

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"strconv"

	"distlabs/labrpc/cmd/internal/run"
	"distlabs/labrpc/files"
)

// stress runs each test with many seeds.
func stress(ctx context.Context, s session, args []string) error {
	var b buildFlags
	var c choice
	var r run.Options
	fs := newFlags("stress")
	b.define(fs)
	c.define(fs)
	defineSeed(fs, &r, firstSeed)
	definePauses(fs, &r)
	defineProcesses(fs, &r)
	runs := fs.Int("runs", 200, "run each test `N` times")
	names, err := parse(&s, fs, args, 1, 1, "lab stress LAB")
	if err != nil {
		return err
	}
	if *runs < 1 {
		return fmt.Errorf("-runs must be at least 1, got %d", *runs)
	}
	suite, err := b.compile(ctx, s, names[0])
	if err != nil {
		return err
	}
	l := suite.Lab
	chosen, leftOut, err := c.apply(suite)
	if err != nil {
		return err
	}
	s.printLeftOut(leftOut)
	dir := filepath.Join(l.Out, "stress", l.Name)
	if err := files.RemoveAll(dir); err != nil {
		return fmt.Errorf("remove the files from earlier runs: %w", err)
	}

	// All tests run with the first seed, then with the second, and so on, so that an interruption
	// leaves results of each test.
	first := firstSeedOf(r)
	t := newTally(chosen)
	if c == (choice{}) {
		t.group(l)
	}
	bar := s.term.Progress(*runs*len(chosen), "runs")
	var shown bool // the first failure
	show := func(out *run.Outcome) {
		if !shown {
			shown = true
			bar.End()
			out.Print(s.term, false)
			s.term.Printf("That was the first failure. Press Ctrl-C to stop early and see an explanation.\n")
		}
	}
	// rounds runs the tests once with each of the seeds.
	rounds := func(tests []string, first uint64, seeds int, done func(*run.Outcome)) error {
		return run.InOrder(ctx, seeds*len(tests), r.Jobs, func(ctx context.Context, i int) (*run.Outcome, error) {
			test, seed := tests[i%len(tests)], first+uint64(i/len(tests))
			if t.skip(test) {
				return nil, nil
			}
			j := run.NewJob(suite, "stress", test, r)
			j.Seed = &seed
			j.Dir = filepath.Join(j.Dir, "seed-"+strconv.FormatUint(seed, 10))
			out, err := j.Run(ctx)
			if err == nil {
				t.add(out)
			}
			return out, err
		}, done)
	}
	var failed []*run.Outcome // in the first round
	err = rounds(chosen, first, 1, func(out *run.Outcome) {
		if !out.Passed {
			failed = append(failed, out)
		}
		bar.Step(false) // the part may not have been written yet
	})
	if written := t.written(); err == nil && len(written) > 0 {
		for _, out := range failed {
			if slices.Contains(written, out.Job.Test) {
				bar.Failed++
				show(out)
			}
		}
		bar.Total = len(chosen) + (*runs-1)*len(written)
		err = rounds(written, first+1, *runs-1, func(out *run.Outcome) {
			if out != nil && !out.Passed {
				show(out)
			}
			bar.Step(out != nil && !out.Passed)
		})
	}
	bar.End()
	if ctx.Err() != nil {
		s.term.Printf("interrupted; results so far:\n")
	} else if err != nil {
		return err
	}
	t.notes.Print(s.term, l)
	if t.print(s, l) {
		return errFailed
	}
	return nil
}
