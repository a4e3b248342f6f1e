package search

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/order"
	"distlabs/labrpc/tool/testprocess"
)

// seedsPerSchedule is the number of seeds with which a schedule of the lab is run.
const seedsPerSchedule = 3

// follow runs the schedules of the lab, and returns the first that fails, or nil.
func (p Plan) follow(ctx context.Context, start func(test string) *testprocess.Process) (*Finding, error) {
	l := p.Suite.Lab
	schedules, err := testprocess.Schedules(l.Dir)
	if err != nil {
		return nil, fmt.Errorf("read the schedules for %s: %w", l.Name, err)
	}
	unwritten := make(map[string]bool) // parts
	for _, schedule := range schedules {
		part := l.PartOf(schedule.Test)
		if ctx.Err() != nil || unwritten[part] || !slices.Contains(p.Suite.Tests, schedule.Test) {
			continue
		}
		f, err := violation(l, schedule, start(schedule.Test))
		if err != nil {
			return nil, err
		}
		if f == nil {
			continue
		}
		switch written, err := p.written(ctx, p.Tests, schedule.Test); {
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
func violation(l lab.Lab, schedule testprocess.Named, p *testprocess.Process) (seenOnce *Finding, err error) {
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
		if f.Repeats() {
			return f, f.complete(p)
		}
		seenOnce = cmp.Or(seenOnce, f)
	}
	return seenOnce, nil
}
