package labcheck

import (
	"os"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/say"
	"distlabs/grader/trial/trialtest"
)

// Some permitted designs only come close to a test's assumptions when they are combined. CI can't afford make family,
// so this runs the combinations that are known to be difficult.
func TestCostlyDifficultCombinations(t *testing.T) {
	trialtest.Costly(t)
	course := theCourse(t)
	lab, err := marks.FindLab(course.Labs, "lab4-raft")
	require.NoError(t, err)
	variety, err := readVariants(course, lab)
	require.NoError(t, err)

	for _, tc := range []struct {
		name     string
		variants []string
		tests    string
	}{{
		name: "a leader steps down before sending its last command",
		variants: []string{
			"leads-with-a-majority", "sends-from-new-goroutines", "waits-for-the-heartbeat",
			"spares-silent-peers", "saves-every-2-ms", "checks-its-timer-every-50-ms",
		},
		tests: "^TestAcknowledgedInThisTerm4B$",
	}, {
		name:     "a follower refuses votes for two timeouts",
		variants: []string{"sleeps-and-checks-a-flag", "knows-the-leader-of-its-term"},
		tests:    "CandidateDoesNotDisturbALeader4E|OneVoteATerm4A|SnapshotKeepsTheTermOfItsEnd4D|VoteFollowsTheLog4B",
	}} {
		t.Run(tc.name, func(t *testing.T) {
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
				Progress: say.NewProgress(os.Stderr),
			}
			require.NoError(t, soak.Run(t.Context()))
		})
	}
}
