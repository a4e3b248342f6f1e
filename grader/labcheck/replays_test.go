package labcheck

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/labcheck/recipe"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/grader/runner/runnertest"
)

// A mutant that fails by its seed is caught in the first run, and fails in the same way when the
// run is repeated.
func TestReplaysOfAMutant(t *testing.T) {
	runnertest.Slow(t)
	var out strings.Builder
	check := checkOf(t, runnertest.Toy(t), &out)
	check.Only = regexp.MustCompile("adds-one")
	check.Replays = 3
	check.Verbose = true
	require.NoError(t, check.Run(t.Context()), out.String())
	require.Regexp(t, `adds-one +run 1`, out.String())
	require.Contains(t, out.String(), "mutants: 1 of 1 caught, all in the first run\n"+
		"replays: 3 of 3 violated the same rule (3 of 3 were identical)\n")
}

// A caught mutant is not run again, except for the matrix.
func TestOneRunThatCatchesIsEnough(t *testing.T) {
	runnertest.Slow(t)
	for _, verbose := range []bool{false, true} {
		var out strings.Builder
		check := checkOf(t, runnertest.Toy(t), &out)
		check.slots = runner.NewSlots(check.Jobs)
		check.Verbose = verbose
		mutants, err := recipe.Mutants(check.Course, check.Lab)
		require.NoError(t, err)
		require.NoError(t, check.mutants(t.Context(), mutants[:1]))
		require.NotContains(t, out.String(), "replay")
		runs := check.Found.Mutants[0].Tests["TestCountsUp0A"].Runs
		require.Equal(t, map[bool]int{false: 1, true: 2}[verbose], runs)
	}
}

func TestNeeded(t *testing.T) {
	require.Empty(t, needed(0, 0, 0))
	require.Equal(t, ", all in the first run", needed(3, 3, 1))
	require.Equal(t, ", 2 in the first run, the last in run 4", needed(3, 2, 4))
}

// The output lists repeated runs with another result.
func TestReplaysThatDiffer(t *testing.T) {
	runnertest.Slow(t)
	failed := func(rule, hash string) marks.Outcome {
		return marks.Outcome{
			Test:      "TestX",
			RunConfig: marks.RunConfig{Seed: 7},
			Verdict:   marks.Fail,
			Failures:  []marks.Failure{{Rule: rule}},
			Hash:      hash,
		}
	}
	replay := func(first marks.Outcome, again ...marks.Outcome) *Replay {
		r := &Replay{Failed: first}
		for _, o := range again {
			r.add(o)
		}
		return r
	}
	mutant := recipe.Mutant{Recipe: &recipe.Recipe{Name: "M1"}}
	var out strings.Builder
	check := &Check{Out: &out}
	check.printReplays([]*Hunt{{Mutant: mutant, Replays: []*Replay{
		replay(failed("A", "1"), failed("A", "1"), failed("A", "1"), failed("A", "1")),
		replay(failed("A", "1"), failed("A", "1"), failed("A", "2"), failed("B", "1")),
		replay(failed("Panic", ""), failed("Panic", ""), marks.Outcome{}),
	}}})
	require.Equal(t, "  replay of M1, TestX, seed 7: out of 3 replays, 2 violated A and 1 were identical; also: B\n"+
		"  replay of M1, TestX, seed 7: out of 2 replays, 1 violated Panic and 0 were identical; also: none\n"+
		"replays: 6 of 8 violated the same rule (4 of 8 were identical)\n", out.String())
}
