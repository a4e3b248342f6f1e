package labcheck

import (
	"os"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/runner/runnertest"
)

// Some permitted designs only come close to a test's assumptions when they are combined. CI can't afford make family,
// so this runs the combinations that are known to be difficult.
func TestCostlyDifficultCombinations(t *testing.T) {
	runnertest.Costly(t)
	course := theCourse(t)
	for _, tc := range []struct {
		name     string
		lab      string
		variants []string
		tests    string
	}{{
		name: "a leader steps down before sending its last command",
		lab:  "lab4-raft",
		variants: []string{
			"leads-with-a-majority", "sends-from-new-goroutines", "waits-for-the-heartbeat",
			"spares-silent-peers", "saves-every-2-ms", "checks-its-timer-every-50-ms",
		},
		tests: "^TestAcknowledgedInThisTerm4B$",
	}, {
		name:     "a follower refuses votes for two timeouts",
		lab:      "lab4-raft",
		variants: []string{"sleeps-and-checks-a-flag", "knows-the-leader-of-its-term"},
		tests:    "CandidateDoesNotDisturbALeader4E|OneVoteATerm4A|SnapshotKeepsTheTermOfItsEnd4D|VoteFollowsTheLog4B",
	}, {
		name: "a random clerk loses the leader's reply",
		lab:  "lab5-kvraft",
		variants: []string{
			"asks-at-random", "asks-the-old-group-first", "begins-a-term-with-an-entry", "clerk-outlives-its-node",
			"executes-late", "filters-when-applied", "follows-one-hint", "gives-up-after-a-while", "kill-sets-a-flag",
			"leaves-out-serials", "looks-for-the-result", "looks-up-each-shard", "pauses-longer-each-time",
			"raft-looks-for-what-is-committed", "snapshots-by-count",
		},
		tests: "^TestServiceGrowsAndShrinks5D$",
	}, {
		name: "a slow mover gets ahead of the scripted one",
		lab:  "lab5-kvraft",
		variants: []string{
			"asks-at-random", "clerk-has-its-own-timeout", "every-clerk-completes-moves", "follows-one-hint",
			"forgets-the-leader", "kill-sets-a-flag", "looks-for-the-result", "many-commands-in-an-entry",
			"names-no-leader", "overwrites-its-inputs", "pauses-longer-each-time", "raft-asks-all-peers",
			"raft-checks-its-timer-every-50-ms", "raft-saves-at-once", "reads-wait-for-a-heartbeat",
			"says-elsewhere-early", "session-for-each-shard", "snapshots-by-count", "steps-have-sessions",
		},
		tests: "^TestPlaceHasChanged5E$",
	}} {
		t.Run(tc.name, func(t *testing.T) {
			lab, err := marks.FindLab(course.Labs, tc.lab)
			require.NoError(t, err)
			variety, err := readVariants(course, lab)
			require.NoError(t, err)
			isOther := func(v *Variant) bool { return !slices.Contains(tc.variants, v.Name) }
			variants := slices.DeleteFunc(slices.Clone(variety.all), isOther)
			require.Len(t, variants, len(tc.variants))
			program, err := variety.combination(variants...)
			require.NoError(t, err)
			soak := &Soak{
				Course:   course,
				Lab:      lab,
				Files:    program.Files,
				Runs:     10,
				Tests:    regexp.MustCompile(tc.tests),
				Jobs:     1,
				Dir:      t.TempDir(),
				Out:      t.Output(),
				Progress: format.NewProgress(os.Stderr),
			}
			require.NoError(t, soak.Run(t.Context()))
		})
	}
}
