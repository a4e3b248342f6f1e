package labcheck

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/recipe"
	"distlabs/grader/trial/trialtest"
	"distlabs/labrpc/cmd/support/testrun"
	"distlabs/labrpc/simtest"
)

// The schedules that the handouts mention run to their end on correct programs. On a program
// with the mistake that they are for, they violate a rule.
func TestCostlySchedulesFitAllPrograms(t *testing.T) {
	trialtest.Costly(t)
	course := theCourse(t)
	for _, tc := range []struct {
		lab      string
		variants []string             // made at once
		mutants  map[string][2]string // by schedule: a mutant and the rule that it violates
	}{
		{"lab1-clocks", []string{"client-lock-is-a-channel", "goes-on-from-the-last-reading"}, map[string][2]string{
			"slow-reply": {"C10", "CristianBound"},
		}},
		{
			lab: "lab2-election",
			variants: []string{
				"asks-one-after-the-other", "client-polls", "members-elect-on-a-ring", "request-first-then-grant",
			},
			mutants: map[string][2]string{
				"late-victory":        {"E07-wins-though-taken-over", "HeaviestWins"},
				"late-grant":          {"E39-late-grant-accepted", "AtMostOneHolder"},
				"coordinator-returns": {"E20-opens-at-once", "AtMostOneHolder"},
			},
		},
		{"lab4-raft", []string{"applies-every-10-ms", "asks-before-an-election", "starts-slowly"}, map[string][2]string{
			"figure-8":        {"R26-commits-old-terms-by-counting", "CommitRule"},
			"late-append":     {"R22-always-truncates", "AppendKeepsWhatFits"},
			"lost-vote":       {"R03-vote-not-saved", "PersistBeforePromise"},
			"returned-leader": {"R27b-old-acknowledgements", "CommitRule"},
		}},
		{"lab5-kvraft", []string{"asks-at-random", "executes-late", "raft-saves-at-once"}, map[string][2]string{
			"deposed-leader":  {"K11-leader-reads-alone", "Linearizable"},
			"repeated-append": {"K01b-checks-only-when-asked", "ExactlyOnce"},
			"moved-shard":     {"S04-sessions-stay", "ExactlyOnce"},
		}},
	} {
		lab, err := marks.FindLab(course.Labs, tc.lab)
		require.NoError(t, err)
		schedules, err := filepath.Glob(filepath.Join(course.Path(lab.Dir), "schedules", "*.json"))
		require.NoError(t, err)
		require.Len(t, schedules, len(tc.mutants))

		// run runs schedules with several seeds. They must violate the rule, or none if it is "".
		run := func(name string, binaryOf func(*testing.T) string, rule string, schedules ...string) {
			t.Run(name, func(t *testing.T) {
				binary := binaryOf(t)
				for _, path := range schedules {
					s, err := simtest.ReadSchedule(path)
					require.NoError(t, err)
					p := &testrun.Process{Lab: lab.Dir, Test: s.Test, Binary: binary, Dir: course.Path(lab.Dir)}
					defer p.Stop()
					for seed := range uint64(4) {
						a, err := p.Ask(simtest.Request{Seed: seed + 1, Steps: s.Steps})
						require.NoError(t, err)
						require.Empty(t, a.Misfit)
						violated := ""
						if a.Failure != nil {
							violated = a.Failure.Rule
						}
						require.Equal(t, rule, violated, "%s\n%s", path, strings.Join(a.Story, "\n"))
					}
				}
			})
		}
		variety, err := readVariants(course, lab)
		require.NoError(t, err)
		built := func(files map[string][]byte) func(*testing.T) string {
			return func(t *testing.T) string { return binaryOf(t, course, lab, files) }
		}
		run(lab.Dir, built(variety.reference), "", schedules...)
		variants := slices.DeleteFunc(slices.Clone(variety.all), func(v *Variant) bool {
			return !slices.Contains(tc.variants, v.Name)
		})
		other, err := variety.combination(variants...)
		require.NoError(t, err)
		run(other.Name(), built(other.Files), "", schedules...)
		mutants, err := recipe.Mutants(course, lab)
		require.NoError(t, err)
		caught := make(map[string][2]string) // a schedule and the rule by the name of the mutant
		for _, path := range schedules {
			m := tc.mutants[strings.TrimSuffix(filepath.Base(path), ".json")]
			caught[m[0]] = [2]string{path, m[1]}
		}
		mutants = slices.DeleteFunc(mutants, func(m recipe.Mutant) bool { return caught[m.Name][0] == "" })
		require.Len(t, mutants, len(schedules))
		binary := binariesOf(t, course, lab, mutants, nil)
		for _, m := range mutants {
			run(m.Name, func(*testing.T) string { return binary(m).Path }, caught[m.Name][1], caught[m.Name][0])
		}
	}
}
