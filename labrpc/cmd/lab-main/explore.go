package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"distlabs/labrpc/cmd/internal/failure"
	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/cmd/internal/run"
	"distlabs/labrpc/cmd/internal/search"
	"distlabs/labrpc/internal/project"
)

// exploreLab searches for a short run that violates a rule.
func exploreLab(ctx context.Context, s session, args []string) error {
	var b buildFlags
	var c choice
	var r run.Options
	fs := newFlags("explore")
	b.define(fs)
	c.define(fs)
	defineSeed(fs, &r, firstSeed)
	ignoreRunFlags(fs)
	limit := fs.Duration("time", time.Minute, "search for `DURATION`, such as 30s or 5m")
	names, err := parse(&s, fs, args, 1, 1, "lab explore LAB -part PART")
	if err != nil {
		return err
	}
	suite, err := b.compile(ctx, s, names[0])
	if err != nil {
		return err
	}
	chosen, leftOut, err := c.apply(suite)
	if err != nil {
		return err
	}
	s.printLeftOut(leftOut)
	p := search.Plan{Terminal: s.term, Suite: suite, Tests: chosen, Seed: firstSeedOf(r), Limit: *limit}
	found, err := exploreAll(ctx, p)
	if errors.Is(err, search.ErrScripts) && suite.Lab.IsProject() {
		return fmt.Errorf("these tests cannot be explored, because they don't give simtest.RunNodes a function that "+
			"offers their actions; see %s", project.Tutorial)
	}
	if found.Failed() {
		var all failure.List
		all.AddFound(found)
		s.term.PrintEnd(all.Screen(failure.Options{}), func() {})
		return cmp.Or(err, errFailed)
	}
	if err == nil && found.Tried != "" {
		s.term.Printf("%s\n", found.Tried)
	}
	return err
}

// generatedShare divides the time of "lab explore" to give the time for the generated tests.
const generatedShare = 3

// exploreAll runs the plan's generated tests, and then schedules with the nodes of its other tests.
func exploreAll(ctx context.Context, p search.Plan) (search.Result, error) {
	others := slices.DeleteFunc(slices.Clone(p.Tests), lab.IsGenerated)
	if len(others) == 0 {
		return p.Generated(ctx)
	}
	if len(others) < len(p.Tests) {
		share := p
		share.Limit /= generatedShare
		if found, err := share.Generated(ctx); err != nil || found.Failed() || ctx.Err() != nil {
			return found, err
		}
		p.Limit -= share.Limit
	}
	p.Tests, _ = p.Suite.Lab.SplitFurther(others) // the further tests use the same kinds of nodes as the public tests
	return p.Schedules(ctx)
}
