package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"distlabs/labrpc/internal/project"
	"distlabs/labrpc/internal/tried"
	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/tool/testrun"
)

// exploreLab searches for a short run that violates a rule.
func exploreLab(ctx context.Context, s session, args []string) error {
	var b buildOptions
	var c choice
	var r runOptions
	fs := newFlags("explore")
	b.define(fs)
	c.define(fs)
	r.defineSeed(fs, firstSeed)
	ignoreRunFlags(fs)
	limit := fs.Duration("time", time.Minute, "search for `DURATION`, such as 30s or 5m")
	names, err := parse(&s, fs, args, 1, 1, "lab explore LAB -part PART")
	if err != nil {
		return err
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
	defer func() { s.printEnd(s.lastScreen(screenOptions{}), func(session) {}) }()
	generated, others := splitGenerated(chosen)
	if generated != nil {
		share := *limit
		if others != nil {
			share /= generatedShare
		}
		g := generation{session: s, lab: l, bin: bin, tests: generated, others: others}
		if err := g.search(ctx, r.seed, share); err != nil || others == nil || ctx.Err() != nil {
			return err
		}
		*limit -= share
	}
	tests, _ := l.splitFurther(others) // they use the same kinds of nodes as the public tests
	report, err := s.search(ctx, l, bin, tests, r.seed, *limit)
	if errors.Is(err, errScripts) && l.isProject() {
		return fmt.Errorf("these tests cannot be explored, because they don't give simtest.RunNodes a function that "+
			"offers their actions; see %s", project.Tutorial)
	}
	if err == nil {
		s.printf("%s\n", report)
	}
	return err
}

// search runs the schedules of the lab, and then random ones with the nodes of some tests. It reports the
// first that fails, and returns errFailed. If none fails, it returns what it has tried: one line, and for
// a project the counts of its steps.
func (s session) search(ctx context.Context, l lab, bin *binary, tests []string, seed *uint64,
	limit time.Duration) (report string, err error) {
	s.printf("Trying random schedules for %.0fs. "+
		"Messages can arrive in any order, or be lost if the tests allow it. Press Ctrl-C to stop.\n", limit.Seconds())
	first := uint64(1)
	if seed != nil {
		first = *seed
	}
	env := bin.env
	var counts *os.File
	if l.isProject() { // its author wrote the actions, and needs to know whether they work
		if counts, err = os.CreateTemp("", "lab-tried-"); err != nil {
			return "", err
		}
		defer os.Remove(counts.Name())
		defer counts.Close()
		env = append(slices.Clone(env), tried.Variable+"="+counts.Name())
	}
	start := func(test string) *testrun.Process {
		return &testrun.Process{Lab: l.name, Test: test, Binary: bin.path, Dir: bin.dir, Env: env, Files: processFolder()}
	}
	h := &search{session: s, seed: first, tests: tests, limit: limit, start: start}
	f, err := s.follow(ctx, l, bin, tests, h.start)
	if err != nil {
		return "", err
	}
	if f != nil {
		return "", s.report(f)
	}
	for f == nil || !f.repeats() && ctx.Err() == nil && h.left() > 0 { // another one may be repeatable
		if err := h.find(ctx); err != nil && f == nil {
			return "", err
		}
		if h.found == nil {
			break
		}
		switch written, err := l.written(ctx, bin, h.tests, h.found.test); {
		case ctx.Err() != nil:
			continue
		case err != nil:
			return "", err
		case !written:
			part := l.partOf(h.found.test)
			s.printf("Skipping part %s because none of its tests pass.\n", part)
			h.tests = slices.DeleteFunc(h.tests, func(t string) bool { return l.partOf(t) == part })
			continue
		}
		if h.found.inTestRun {
			j := job{bin: bin, lab: l, test: h.found.test, live: true}
			j.runOptions = runOptions{pauses: true, limit: time.Minute}
			j.dir = filepath.Join(l.out, "explore", l.name, h.found.test)
			o, err := j.repeat(ctx, h.found.record(), []uint64{h.found.Seed})
			if err != nil {
				return "", err
			}
			if o == nil {
				continue
			}
			h.printCounts()
			s.printFailed(o)
			return "", errFailed
		}
		s.printf("Found a failure; looking for a shorter run …\n")
		next, err := h.shorten(l)
		if err != nil {
			return "", err
		}
		if f == nil || f.ranTooLong() || next.repeats() {
			f = next
		}
	}
	switch {
	case f == nil && counts != nil:
		sum, err := tried.Sum(counts)
		return h.counts() + "; none violated a rule or panicked\n" + strings.Join(sum.Lines(), "\n"), err
	case f == nil:
		return h.counts() + "; none violated a safety rule or panicked", nil
	case !f.repeats() && f.ranTooLong():
		const text = "%s; one run timed out, but all %d reruns finished, so your computer may just have been busy"
		return fmt.Sprintf(text, h.counts(), f.Repeated), nil
	}
	h.printCounts()
	return "", s.report(f)
}

// report prints the line of a finding, keeps it for the last screen, and returns errFailed. If it has not failed again,
// it first writes the files of its only run.
func (s session) report(f *finding) error {
	var err error
	if !f.repeats() {
		err = f.write(f.first.diagram, f.first.files)
	}
	s.printf("%s  %s\n", s.colour("31", "FAIL"), f.title())
	s.failures.schedule = f
	return cmp.Or(err, errFailed)
}

// shorten shortens the schedule that was found.
func (s *search) shorten(l lab) (*finding, error) {
	p := s.start(s.found.test)
	defer p.Stop()
	f := s.found.shortened(l, p)
	return f, f.complete(p)
}

// shortened shortens a schedule that has failed. If it does not fail again, the finding describes the original run.
func (first *failing) shortened(l lab, p *testrun.Process) *finding {
	f := &finding{lab: l, test: first.test, Response: shorten(p, first.Response), first: first}
	if repeated := f.Repeated; !f.repeats() {
		f.Response = first.Response
		f.Repeated = repeated
	}
	return f
}

// A finding is a schedule that fails, after it has been shortened.
type finding struct {
	lab  lab
	name string // "" for a random schedule
	test string // the test whose nodes it uses
	testrun.Response
	last    string // the step in which it has panicked, or ""
	saved   bool   // the schedule has been written to [finding.folder]
	diagram string // the path; "" if the program panics before the first step

	first *failing // the run before it was shortened
}

// folder returns the folder for the files of the finding.
func (f *finding) folder() string { return filepath.Join(f.lab.out, "explore", f.lab.name) }

const scheduleFile = "schedule.json"

// repeats reports whether the schedule has failed again.
func (f *finding) repeats() bool { return f.Failed > 0 || f.Repeated == 0 }

// ranTooLong reports whether the run was stopped because it did not end.
func (f *finding) ranTooLong() bool {
	return f.Failure != nil && (f.Failure.Cause == result.Stalled || f.Failure.Cause == result.Budget)
}

// complete adds the story of a run that has panicked, and writes the files of a schedule that has failed again.
func (f *finding) complete(p *testrun.Process) error {
	if !f.repeats() {
		return nil
	}
	for n := len(f.Steps) - 1; f.Crash != "" && n >= 0; n-- {
		before, err := p.Ask(order.Request{Seed: f.Seed, Steps: f.Steps[:n]})
		if err != nil {
			return err
		}
		if before.Crash == "" {
			f.Story = before.Story
			f.StorySteps = before.StorySteps
			f.last = f.Steps[n].String()
			break
		}
		f.Steps = f.Steps[:n] // the last step was not necessary
	}
	if f.Crash != "" && len(f.Steps) == 0 {
		return f.write(nil, nil)
	}
	page, err := p.Diagram()
	if err != nil {
		return err
	}
	return f.write(page, shortFilesOf(p, f.Failure))
}

// write writes the schedule, its diagram, which may be nil, and the files that the test has added.
func (f *finding) write(page []byte, added shortFiles) error {
	if err := os.MkdirAll(f.folder(), 0o777); err != nil {
		return err
	}
	if err := added.write(f.folder()); err != nil {
		return err
	}
	diagram := filepath.Join(f.folder(), result.ShortFile)
	os.Remove(diagram) // left by an earlier finding
	if page != nil {
		if err := os.WriteFile(diagram, f.lab.withCode(page), 0o666); err != nil {
			return err
		}
		f.diagram = diagram
	}
	saved := simtest.Schedule{Test: f.test, Seed: f.Seed, Steps: f.Steps}
	err := saved.Write(filepath.Join(f.folder(), scheduleFile))
	f.saved = err == nil
	return err
}

// title returns what has failed: "a random schedule using the nodes from TestLock2A".
func (f *finding) title() string {
	schedule := "a random schedule"
	if f.name != "" {
		schedule = "the schedule " + f.name
	}
	return schedule + " using the nodes from " + f.test
}

var errScripts = errors.New("these tests cannot be explored, because they send their own scripted messages; " +
	"use lab stress to run them with many seeds instead")
