package labcheck

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/intaketest"
	"distlabs/grader/runner/runnertest"
)

// The check names each stale file once, before it runs anything.
func TestAllStaleRecipesAreListed(t *testing.T) {
	const edit = "-- counter.go: old --\nrenamed()\n-- counter.go: new --\n"
	const mutant = "A bug.\n\ncaught-by: TestCountsUp0A\nbreaks: Counts\n" + edit
	stale := map[string]string{
		"solutions/lab0-toy/mutants/first.mutant":    mutant,
		"solutions/lab0-toy/mutants/second.mutant":   mutant,
		"solutions/lab0-toy/variants/third.variant":  "A design.\n\nchoice: one\n" + edit,
		"solutions/lab0-toy/variants/fourth.variant": "A design.\n\nchoice: another\n" + edit,
		"solutions/lab0-toy/parts/0B.without":        "No greeting.\n" + edit,
		"grader/samples/class/lab0-toy/zo.txtar":     "A student.\n\nbase: reference\n" + edit,
	}
	course := runnertest.CopyOfToy(t)
	intaketest.Write(t, course.Root, stale)
	intaketest.Write(t, course.Root, map[string]string{
		"grader/samples/class/lab0-toy/yu.txtar": "A student.\n\nbase: reference\nmutant: first\n",
	})
	for _, only := range []*regexp.Regexp{nil, regexp.MustCompile("second")} {
		var out strings.Builder
		check := checkOf(t, course, &out)
		check.Only = only
		require.ErrorContains(t, check.Run(t.Context()), "6 stale recipes")
		for file := range stale {
			require.Equal(t, 1, strings.Count(out.String(), file), "%s in %s", file, &out)
		}
		require.Empty(t, check.Found.Reference)
	}

	check := checkOf(t, course, new(strings.Builder))
	check.Only = regexp.MustCompile("unlocks-by-hand")
	require.NoError(t, check.recipesApply(nil, nil), "a repaired recipe can be checked before the others")
}
