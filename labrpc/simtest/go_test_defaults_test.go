package simtest_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

var (
	seedOfReplay = regexp.MustCompile(`reproduce: .* -seed (\d+)(?: -race)?\n`)
	seedOfGoTest = regexp.MustCompile(
		`reproduce:  go test distlabs/\S+/pitfalls -run "\^TestLeakFails\$" -count=20 -failfast -cpu=1 --sim.seed=(\d+)`)
)

// seedsIn returns the seeds in the commands that failures have printed.
func seedsIn(p process, command *regexp.Regexp) (seeds []string) {
	for _, match := range command.FindAllStringSubmatch(p.out, -1) {
		seeds = append(seeds, match[1])
	}
	return seeds
}

func TestEachRepetitionHasItsOwnSeed(t *testing.T) {
	first := seedsIn(start(t, "^TestLeakFails$"), seedOfReplay)
	require.Len(t, first, 1)

	p := startPlain(t, "^(TestLeakFails|TestHealthy)$", "-test.count=3")
	want := []string{first[0], "1", "2"}
	require.NotContains(t, p.out, "lab replay", "it makes other random choices")
	require.Equal(t, want, seedsIn(p, seedOfGoTest))
	require.Equal(t, 1, strings.Count(p.errs, "-sim.seed=2\n"), "the seed is known even if a goroutine panics")

	p = startPlain(t, "^TestLeakFails$", "-test.count=2", "-sim.seed=7", "-test.artifacts", "-test.outputdir", t.TempDir())
	require.Equal(t, []string{"7", "7"}, seedsIn(p, seedOfGoTest))
	require.Empty(t, p.errs)
}

func TestPlainTestsPrintANoteOnce(t *testing.T) {
	p := startPlain(t, "^TestLeak$", "-test.count=3")
	require.Equal(t, 3, strings.Count(p.out, "--- PASS"))
	require.Equal(t, 1, strings.Count(p.out, "note: LeakedGoroutines"))
}

// An editor shows only the first line next to the test.
func TestPlainFailureStartsWithTheViolation(t *testing.T) {
	p := startPlain(t, "^TestLeakFails$", "-sim.seed=7")
	require.Contains(t, regexp.MustCompile(`\.go:\d+:.*`).FindString(p.out), "LeakedGoroutines")
	require.Regexp(t, `explain: .*lab test lab0\S+ -run TestLeakFails -seed 7`, p.out)
}
