package main

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync"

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
	r.define(fs)
	runs := fs.Int("runs", 200, "the number of runs of each test; the first seed is that of -seed, or 1")
	names, err := parse(&s, fs, args, 1, 1, "lab stress LAB")
	if err != nil {
		return err
	}
	if *runs < 1 {
		return fmt.Errorf("-runs %d: the number must be at least 1", *runs)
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
		return fmt.Errorf("remove the files of earlier runs: %w", err)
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
			s.printf("The first run that failed:\n")
			s.printResult(out, false)
			s.printFailure(out)
		}
	}
	// rounds runs the tests once with each of the seeds.
	rounds := func(tests []string, first uint64, seeds int, done func(*outcome)) error {
		return inOrder(ctx, seeds*len(tests), r.jobs, func(ctx context.Context, i int) (*outcome, error) {
			test, seed := tests[i%len(tests)], first+uint64(i/len(tests))
			if t.skip(test) {
				return nil, nil
			}
			with := r
			with.seed = &seed
			out, err := job{bin: bin, lab: l, test: test, runOptions: with,
				dir: filepath.Join(dir, test, "seed-"+strconv.FormatUint(seed, 10))}.run(ctx)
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
	if err == nil {
		err = t.shorten(ctx)
	}
	if ctx.Err() != nil {
		s.printf("interrupted; the results so far:\n")
	} else if err != nil {
		return err
	}
	s.printNotes(t.notes)
	if t.print(s, l) {
		return errFailed
	}
	return nil
}

const (
	keepRuns  = 20 // failed runs of one test and rule whose files are kept
	giveUp    = 3  // runs that hang, after which a test is not run again; each may take minutes
	barLength = 30 // of the progress, in characters
)

// A tally counts the results of all runs.
type tally struct {
	tests []string
	parts map[string][]string // the tests of each part; nil if the student has selected tests

	mu    sync.Mutex // protects the fields below
	of    map[string]*testTally
	notes notes
}

// A testTally counts the results of one test.
type testTally struct {
	ran, failed int
	idle        int // runs in which the test skipped itself
	stuck       int // runs that hung
	skipped     int // runs that were skipped, after giveUp that hung
	rules       []*ruleTally
}

// A ruleTally counts the failed runs of one test that violated the same rule.
type ruleTally struct {
	rule  string
	times int
	first *outcome // the one with the smallest seed
}

func newTally(tests []string) *tally {
	t := &tally{tests: tests, of: make(map[string]*testTally)}
	for _, name := range tests {
		t.of[name] = new(testTally)
	}
	return t
}

// group lets the tally recognise parts that are not written yet.
func (t *tally) group(l lab) {
	t.parts = make(map[string][]string)
	for _, name := range t.tests {
		t.parts[l.partOf(name)] = append(t.parts[l.partOf(name)], name)
	}
}

// skip reports whether a test has hung too often, and counts the skipped run.
func (t *tally) skip(test string) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	c := t.of[test]
	if c.stuck < giveUp {
		return false
	}
	c.skipped++
	return true
}

// written returns the tests of the parts that have been written.
func (t *tally) written() []string {
	t.mu.Lock()
	defer t.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(t.tests), func(test string) bool { return t.unwritten(test) != "" })
}

// unwritten returns the part of a test if no test of this part has passed a run, and each has had
// one. The caller must hold mu.
func (t *tally) unwritten(test string) string {
	for part, tests := range t.parts {
		if len(t.parts) > 1 && slices.Contains(tests, test) && !slices.ContainsFunc(tests, func(name string) bool {
			return t.of[name].ran == 0 || t.of[name].failed < t.of[name].ran
		}) {
			return part
		}
	}
	return ""
}

// add counts a run, and keeps or removes its files.
func (t *tally) add(o *outcome) {
	t.mu.Lock()
	defer t.mu.Unlock()
	c := t.of[o.job.test]
	c.ran++
	t.notes.addOutcome(o)
	if o.skipped {
		c.idle++
	}
	if o.passed {
		os.RemoveAll(o.job.dir) // an error only wastes space
		return
	}
	c.failed++
	if o.stuck() {
		c.stuck++
	}
	var r *ruleTally
	for _, have := range c.rules {
		if have.rule == o.rule {
			r = have
		}
	}
	if r == nil {
		r = &ruleTally{rule: o.rule, first: o}
		c.rules = append(c.rules, r)
	}
	r.times++
	if *o.job.seed < *r.first.job.seed {
		r.first = o
	} else if r.times > keepRuns {
		os.RemoveAll(o.job.dir)
	}
}

// shorten looks for a short run that violates each rule.
func (t *tally) shorten(ctx context.Context) error {
	done := make(map[string]bool)
	for _, name := range t.tests {
		for _, r := range t.of[name].rules {
			if done[r.rule] || t.unwritten(name) != "" {
				continue
			}
			done[r.rule] = true
			if ctx.Err() != nil {
				return ctx.Err()
			}
			if err := r.first.shorten(); err != nil {
				return err
			}
		}
	}
	return nil
}

// print prints the results, and reports whether any run failed. Parts that are not written count only if there are no others.
func (t *tally) print(s session, l lab) (failed bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	all, written, printed := 0, false, ""
	for _, name := range t.tests {
		c := t.of[name]
		if part := t.unwritten(name); part != "" {
			if part != printed {
				s.printf("%s: no test has passed, so they were not repeated; -part %s shows the failures\n", part, part)
			}
			printed = part
			continue
		}
		all, written = all+c.failed, true
		if c.ran == 0 {
			s.printf("%s: not run\n", name)
			continue
		}
		if c.idle == c.ran {
			s.printf("%s: skipped\n", name)
			continue
		}
		colour := "32"
		if c.failed > 0 {
			colour = "31"
		}
		s.printf("%s: %s of %d runs failed\n", name, s.colour(colour, strconv.Itoa(c.failed)), c.ran)
		for _, r := range c.rules {
			s.printf("    %s, %s: %s\n", r.rule, plural(r.times, "run"), s.safe(r.first.text))
			for _, line := range r.first.failure().Short {
				s.printf("        %s\n", s.safe(line))
			}
			s.printReferences("        ", r.first)
		}
		if c.skipped > 0 {
			s.printf("    %s skipped, because %d runs hung\n", plural(c.skipped, "run"), c.stuck)
		}
	}
	if all > 0 {
		s.printf("%s: %s failed; the files are in %s\n", l.short(), plural(all, "run"), l.shown(filepath.Join(l.out, "stress", l.name)))
		return true
	}
	if !written {
		return true
	}
	s.printf("%s: no run failed\n", l.short())
	return false
}
