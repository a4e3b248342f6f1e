package labcheck

import (
	"context"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

	"distlabs/grader/marks"
	"distlabs/grader/runner"
)

// A Replay counts the results of a failed run that was repeated with its seed, on one
// processor.
//
// Invariant: SameRun <= SameRule <= Again.
type Replay struct {
	Failed   marks.Outcome // the original run
	Again    int           // the number of repetitions
	SameRule int           // repetitions whose first failure reported the same rule
	SameRun  int           // repetitions that also had the same events
	Others   []string      // the other rules that were reported first; "none" stands for a run without a failure
}

func (r *Replay) add(o marks.Outcome) {
	r.Again++
	if rule := firstRule(o); rule != firstRule(r.Failed) {
		if !slices.Contains(r.Others, rule) {
			r.Others = append(r.Others, rule)
		}
		return
	}
	r.SameRule++
	if o.Hash != "" && o.Hash == r.Failed.Hash {
		r.SameRun++
	}
}

// firstRule returns the rule of a run's first failure, or "none".
func firstRule(o marks.Outcome) string {
	if len(o.Failures) == 0 {
		return "none"
	}
	return o.Failures[0].Rule
}

// replay repeats the first failed run of each test that the mutant names.
func (k *Check) replay(ctx context.Context, suite *runner.Suite, h *Hunt) ([]*Replay, error) {
	var all []*Replay
	var group errgroup.Group
	for _, name := range h.Mutant.CaughtBy {
		outcomes := h.Results[name]
		first := slices.IndexFunc(outcomes, func(o marks.Outcome) bool { return o.Verdict == marks.Fail })
		if first < 0 || k.Replays == 0 {
			continue
		}
		test, err := k.Lab.Test(name)
		if err != nil {
			return nil, err
		}
		r := &Replay{Failed: outcomes[first]}
		all = append(all, r)
		failed := r.Failed.ConfigOf(r.Failed.Main())
		run := marks.Run{Test: test, Seed: failed.Seed, Race: failed.Race, Processors: 1}
		group.Go(func() error {
			return k.Course.RunAll(ctx, runner.Schedule{Slots: k.slots, Binary: suite.Binary, Unpaired: true,
				Next: func() ([]marks.Run, error) { return []marks.Run{run}[:min(1, k.Replays-r.Again)], nil },
				Record: func(_ marks.Run, o, _ *marks.Outcome) error {
					r.add(*o)
					return nil
				},
			})
		})
	}
	return all, group.Wait()
}

// printReplays prints how many repeated runs failed in the same way, and lists the others.
func (k *Check) printReplays(hunts []*Hunt) {
	var again, sameRule, sameRun int
	for _, h := range hunts {
		for _, r := range h.Replays {
			again += r.Again
			sameRule += r.SameRule
			sameRun += r.SameRun
			if r.SameRun == r.Again {
				continue
			}
			others := ""
			if r.Others != nil {
				others = "; also: " + strings.Join(r.Others, ", ")
			}
			k.printf("  replay of %s, %s, seed %d: out of %d replays, %d violated %s and %d were identical%s\n",
				h.Mutant.Name, r.Failed.Test, r.Failed.Seed, r.Again, r.SameRule,
				firstRule(r.Failed), r.SameRun, others)
		}
	}
	k.printf("replays: %d of %d violated the same rule (%d of %d were identical)\n", sameRule, again, sameRun, again)
}
