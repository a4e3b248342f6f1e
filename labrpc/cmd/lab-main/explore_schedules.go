package main

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"slices"
	"time"

	"distlabs/labrpc/order"
	"distlabs/labrpc/tool/testrun"
)

// seedsPerSchedule is the number of seeds with which a schedule of the lab is run.
const seedsPerSchedule = 3

// follow runs the schedules of the lab, and returns the first that fails, or nil. tests are those that the
// student has selected.
func (s session) follow(ctx context.Context, l lab, bin *binary, tests []string,
	start func(test string) *testrun.Process) (*finding, error) {
	schedules, err := testrun.Schedules(l.dir)
	if err != nil {
		return nil, fmt.Errorf("read the schedules for %s: %w", l.name, err)
	}
	unwritten := make(map[string]bool) // parts
	for _, schedule := range schedules {
		part := l.partOf(schedule.Test)
		if ctx.Err() != nil || unwritten[part] || !slices.Contains(bin.tests, schedule.Test) {
			continue
		}
		f, err := l.violation(schedule, start(schedule.Test))
		if err != nil {
			return nil, err
		}
		if f == nil {
			continue
		}
		switch written, err := l.written(ctx, bin, tests, schedule.Test); {
		case ctx.Err() != nil:
			return nil, nil
		case err != nil || written:
			return f, err
		}
		unwritten[part] = true
	}
	return nil, nil
}

// violation runs a schedule, and returns a short run that fails in the same way, or nil. The program may
// not follow the schedule. A failure that does not happen again is returned only if no other seed has one that does.
func (l lab) violation(schedule testrun.Named, p *testrun.Process) (seenOnce *finding, err error) {
	defer p.Stop()
	for n := range uint64(seedsPerSchedule) {
		a, err := p.Ask(order.Request{Seed: schedule.Seed + n, Steps: schedule.Steps})
		if err != nil || a.Misfit != "" {
			return seenOnce, nil
		}
		if a.Crash == "" && (a.Failure == nil || !a.Failure.Repeatable()) {
			continue
		}
		f := failingIn(p, a).shortened(l, p)
		f.name = schedule.Name
		if f.repeats() {
			return f, f.complete(p)
		}
		seenOnce = cmp.Or(seenOnce, f)
	}
	return seenOnce, nil
}

// written reports whether a failure with the nodes of a test counts, although the student may not have
// written its part yet. It does if only this part was selected. If others were selected, too, one of the
// part's tests must pass, and if it was not selected, all of them.
func (l lab) written(ctx context.Context, bin *binary, selected []string, test string) (bool, error) {
	part := l.partOf(test)
	all := !slices.Contains(selected, test)
	if !all && !slices.ContainsFunc(selected, func(t string) bool { return l.partOf(t) != part }) {
		return true, nil
	}
	tests, err := l.choose(bin.tests, part, "")
	if err != nil {
		return false, err
	}
	dir, err := os.MkdirTemp("", "lab-explore-")
	if err != nil {
		return false, fmt.Errorf("run the tests: %w", err)
	}
	defer os.RemoveAll(dir)
	for _, t := range append([]string{test}, tests...) { // this one probably decides
		o, err := job{bin: bin, lab: l, test: t, runOptions: runOptions{limit: time.Minute}, dir: dir}.run(ctx)
		if err != nil || o.passed != all {
			return err == nil && o.passed, err
		}
	}
	return all, nil
}
