// Package search looks for failures that the tests miss, in random schedules and with further seeds of the generated
// tests. It also looks for a [ShortRun] that fails in the same way as a test.
//
//	found, err := search.Plan{Terminal: t, Suite: suite, Tests: tests, Seed: 1, Limit: time.Minute}.Schedules(ctx)
package search

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"distlabs/labrpc/cmd/internal/build"
	"distlabs/labrpc/cmd/internal/run"
	"distlabs/labrpc/cmd/internal/terminal"
	"distlabs/labrpc/internal/tried"
	"distlabs/labrpc/tool/testprocess"
)

// A Plan says where to search, and for how long.
type Plan struct {
	Terminal *terminal.Terminal // gets the progress, and the line of a failure
	Suite    *build.Suite
	Tests    []string // the tests that the student has selected
	Seed     uint64   // the first seed
	Limit    time.Duration
}

// A Result is how a search has ended. At most one field is set.
type Result struct {
	Tried   string       // what [Plan.Schedules] has tried: one line, and for a project the counts of its steps
	Outcome *run.Outcome // a test that has failed
	Finding *Finding     // a schedule that has failed
}

// Failed reports whether the search has found a failure.
func (r Result) Failed() bool { return r.Outcome != nil || r.Finding != nil }

// job returns a job for one of the tests.
func (p Plan) job(test string) run.Job {
	return run.NewJob(p.Suite, "explore", test, run.Options{Limit: time.Minute})
}

// Schedules runs the lab's schedules, and then random ones with the nodes of the plan's tests, until one fails. If it
// can't write the files of a finding, it returns both the finding and an error.
func (p Plan) Schedules(ctx context.Context) (none Result, err error) {
	p.Terminal.Printf("Trying random schedules for %.0fs. "+
		"Messages can arrive in any order, or be lost if the tests allow it. Press Ctrl-C to stop.\n", p.Limit.Seconds())
	l := p.Suite.Lab
	counted := *p.Suite
	var counts *os.File
	if l.IsProject() { // its author wrote the actions, and needs to know whether they work
		if counts, err = os.CreateTemp("", "lab-tried-"); err != nil {
			return none, err
		}
		defer os.Remove(counts.Name())
		defer counts.Close()
		counted.Binary.Env = append(slices.Clone(counted.Binary.Env), tried.Variable+"="+counts.Name())
	}
	start := func(test string) *testprocess.Process { return newProcess(&counted, test) }
	h := &randomSearch{plan: p, tests: p.Tests, start: start}
	f, err := p.follow(ctx, start)
	if err != nil {
		return none, err
	}
	if f != nil {
		return p.report(f)
	}
	for f == nil || !f.Repeats() && ctx.Err() == nil && h.left() > 0 { // another one may be repeatable
		if err := h.find(ctx); err != nil && f == nil {
			return none, err
		}
		if h.found == nil {
			break
		}
		switch written, err := p.written(ctx, h.tests, h.found.test); {
		case ctx.Err() != nil:
			continue
		case err != nil:
			return none, err
		case !written:
			part := l.PartOf(h.found.test)
			p.Terminal.Printf("Skipping part %s because none of its tests pass.\n", part)
			h.tests = slices.DeleteFunc(h.tests, func(t string) bool { return l.PartOf(t) == part })
			continue
		}
		if h.found.inTestRun {
			j := p.job(h.found.test)
			j.Pauses = true
			o, err := j.Repeat(ctx, h.found.record(), []uint64{h.found.Seed})
			if err != nil {
				return none, err
			}
			if o == nil {
				continue
			}
			h.printCounts()
			o.Print(p.Terminal, false)
			return Result{Outcome: o}, nil
		}
		p.Terminal.Printf("Found a failure; looking for a shorter run …\n")
		next, err := h.shorten(l)
		if err != nil {
			return none, err
		}
		if f == nil || f.ranTooLong() || next.Repeats() {
			f = next
		}
	}
	switch {
	case f == nil && counts != nil:
		sum, err := tried.Sum(counts)
		steps := strings.Join(sum.Lines(), "\n")
		return Result{Tried: h.counts() + "; none violated a rule or panicked\n" + steps}, err
	case f == nil:
		return Result{Tried: h.counts() + "; none violated a safety rule or panicked"}, nil
	case !f.Repeats() && f.ranTooLong():
		const text = "%s; one run timed out, but all %d reruns finished, so your computer may just have been busy"
		return Result{Tried: fmt.Sprintf(text, h.counts(), f.Repeated)}, nil
	}
	h.printCounts()
	return p.report(f)
}

// ErrScripts means that none of the tests can follow schedules.
var ErrScripts = errors.New("these tests cannot be explored, because they send their own scripted messages; " +
	"use lab stress to run them with many seeds instead")

// report prints the line of a finding. If it has not failed again, report first writes the files of its only run.
func (p Plan) report(f *Finding) (_ Result, err error) {
	if !f.Repeats() {
		err = f.write(f.first.diagram, f.first.files)
	}
	p.Terminal.Printf("%s  %s\n", p.Terminal.Paint(terminal.Red, "FAIL"), f.Title())
	return Result{Finding: f}, err
}

// written reports whether a failure with the nodes of a test counts, although the student may not have
// written its part yet. It does if only this part was selected. If others were selected, too, one of the
// part's tests must pass, and if it was not selected, all of them.
func (p Plan) written(ctx context.Context, selected []string, test string) (bool, error) {
	l := p.Suite.Lab
	part := l.PartOf(test)
	all := !slices.Contains(selected, test)
	if !all && !slices.ContainsFunc(selected, func(t string) bool { return l.PartOf(t) != part }) {
		return true, nil
	}
	tests, err := l.Choose(p.Suite.Tests, part, "")
	if err != nil {
		return false, err
	}
	dir, err := os.MkdirTemp("", "lab-explore-")
	if err != nil {
		return false, fmt.Errorf("run the tests: %w", err)
	}
	defer os.RemoveAll(dir)
	for _, t := range append([]string{test}, tests...) { // this one probably decides
		j := p.job(t)
		j.Dir = dir
		o, err := j.Run(ctx)
		if err != nil || o.Passed != all {
			return err == nil && o.Passed, err
		}
	}
	return all, nil
}
