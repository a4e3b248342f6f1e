package labcheck

import (
	"errors"
	"flag"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"distlabs/grader/labcheck/recipe"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/grader/runner/runnertest"
	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
	"distlabs/labrpc/tool/testprocess"
)

// binaryOf returns the path of a program with the hidden tests of a lab, which include the public ones, and a solution.
func binaryOf(t *testing.T, course *runner.Course, lab *marks.Lab, files map[string][]byte) string {
	t.Helper()
	return binaryWith(t, course, lab, files).Path
}

var exploreRuns = flag.Int("explore.runs", 5, "try `N` random schedules with the nodes of each public test")

// "lab test" and "lab explore" run random schedules with the nodes of any public test. Whatever that test's setup is,
// they must not fail a correct program.
func TestCostlyExploringPassesTheReference(t *testing.T) {
	runnertest.Costly(t)
	t.Parallel()
	course := theCourse(t)
	for i := range course.Labs {
		lab := &course.Labs[i]
		t.Run(lab.Dir, func(t *testing.T) {
			reference, err := course.Reference(lab)
			require.NoError(t, err)
			public, err := course.PublicNames(lab)
			require.NoError(t, err)
			binary := binaryOf(t, course, lab, reference)
			for test := range lab.Tests() {
				if !public[test.Name] {
					continue
				}
				p := &testprocess.Process{Lab: lab.Dir, Test: test.Name, Binary: binary, Dir: course.Path(lab.Dir)}
				searchPasses(t, p, order.Request{Seed: 1, Runs: *exploreRuns})
				searchPasses(t, p, order.Request{Seed: 1, Runs: *exploreRuns / 5, Pauses: true})
				p.Stop()
			}
		})
	}
}

// searchPasses checks that none of a request's runs fails, unless the test's nodes can't follow schedules.
func searchPasses(t *testing.T, p *testprocess.Process, q order.Request) {
	a, err := p.Ask(q)
	if errors.Is(err, testprocess.ErrUnsupported) {
		return
	}
	assert.NoError(t, err, p.Test)
	assert.Empty(t, a.Crash, p.Test)
	if f := a.Failure; f != nil && f.Cause != result.Undecided {
		t.Errorf("%s, seed %d: %s: %s", p.Test, a.Seed, f.Rule, f.Text)
	}
}

// Random schedules find mutants, and one of the first three that fail is shown in a few steps.
// Some need an action that random schedules take rarely or never. Then the script of a test fails
// first, and the schedule repeats its actions.
func TestCostlyExploringFindsMutants(t *testing.T) {
	runnertest.Costly(t)
	course := theCourse(t)
	cases := map[string]struct {
		test string // whose nodes are used
		rule string
		most int // steps
	}{
		"E03-any-release-frees":             {"TestSecondClientWaits2A", "AtMostOneHolder", 14},
		"E20-opens-at-once":                 {"TestMembersShareALock2D", "AtMostOneHolder", 8},
		"C07-hands-over-nothing":            {"TestFOOIsAtNodeFour3C", "GetFindsWhatWasPut", 8},
		"C10-leaves-with-its-keys":          {"TestNodeLeaves3D", "GetFindsWhatWasPut", 10},
		"P01-keeps-who-left":                {"TestNapsterForgetsWhoLeaves3A", "NoStaleEntry", 6},
		"P03-knows-no-query-again":          {"TestGnutellaThereAndBack3A", "OnceEach", 6},
		"P48-faithful-to-the-dead":          {"TestKazaaSupernodeDies3A", "BelongsToOne", 6},
		"P64-asks-though-choked":            {"TestThreeDownloadFromASeed3B", "ChokedGetNothing", 6},
		"T01-list-in-the-table":             {"TestPeersFindEachOther3E", "PeersAreFound", 6},
		"K07-stops-at-the-closest":          {"TestOneTable3K", "FoundFromAnywhere", 10},
		"X1-uses-its-own-value":             {"TestOneProposer4P", "HighestAcceptedWins", 14},
		"R26-commits-old-terms-by-counting": {"TestRestarts4C", "CommitRule", 25}, // Figure 8 of the Raft paper
		"R03-vote-not-saved":                {"TestRestarts4C", "PersistBeforePromise", 2},
		"R11-late-votes-count":              {"TestRestarts4C", "ElectionQuorum", 12},
		"K05-empty-answer-to-a-repeat":      {"TestBadNetwork5A", "Linearizable", 20},
		"R71-kill-does-nothing":             {"TestKilledServersAreSilent4A", "KilledIsSilent", 4},
		"X15-asks-though-killed":            {"TestKilledProposerIsSilent4P", "KilledIsSilent", 6},
		"S01-ownership-checked-on-arrival":  {"TestShardsMove5E", "Linearizable", 12},
		"S02-any-group-reads":               {"TestShardsMove5E", "Linearizable", 16},
		"K12-lease-without-a-margin":        {"TestLeaseEndsBeforeTheNextLeader5C", "Linearizable", 50},
	}
	scripted := []string{"R71-kill-does-nothing", "X15-asks-though-killed", "K12-lease-without-a-margin"}
	for i := range course.Labs {
		lab := &course.Labs[i]
		mutants, err := recipe.Mutants(course, lab)
		require.NoError(t, err)
		mutants = slices.DeleteFunc(mutants, func(m recipe.Mutant) bool { return cases[m.Name].test == "" })
		if len(mutants) == 0 {
			continue
		}
		binary := binariesOf(t, course, lab, mutants)
		for _, m := range mutants {
			t.Run(m.Name, func(t *testing.T) {
				tc := cases[m.Name]
				bin := binary(m)
				p := &testprocess.Process{Lab: lab.Dir, Test: tc.test, Binary: bin.Path, Dir: bin.Dir}
				if m.Name == "K12-lease-without-a-margin" {
					p.Seed = 2 // three servers; with five, the run stays long
				}
				defer p.Stop()
				var found, short testprocess.Response
				for try := 0; try == 0 || try < 3 && len(short.Steps) > tc.most; try++ {
					q := order.Request{Seed: found.Seed + 1, Runs: 300}
					if slices.Contains(scripted, m.Name) {
						q.Runs = 0
						q.Script = true
					}
					found, err = p.Ask(q)
					require.NoError(t, err)
					require.NotNil(t, found.Failure, "no schedule of %d has failed", found.Runs)
					require.Equal(t, tc.rule, found.Failure.Rule)
					short, err = p.Ask(order.Request{Seed: found.Seed, Steps: found.Steps, Shrink: 200_000})
					require.NoError(t, err)
					require.Equal(t, tc.rule, short.Failure.Rule)
					require.Equal(t, short.Repeated, short.Failed, "the short schedule fails each time")
				}
				require.LessOrEqual(t, len(short.Steps), tc.most, strings.Join(short.Story, "\n"))
				checkVariables(t, p, course, lab, short)
			})
		}
	}
}

// checkVariables checks that a short run also fails if it is watched, and then shows lines of this lab only.
func checkVariables(t *testing.T, p *testprocess.Process, course *runner.Course, lab *marks.Lab, short testprocess.Response) {
	watched, err := p.Ask(order.Request{Seed: short.Seed, Steps: short.Steps, Watch: true, Film: true})
	require.NoError(t, err)
	require.NotNil(t, watched.Failure)
	require.Equal(t, short.Failure.Rule, watched.Failure.Rule)
	require.NotNil(t, watched.Fields)
	for _, change := range watched.Fields.Changes {
		if file, _, found := strings.Cut(change.Place, ":"); found {
			require.FileExists(t, filepath.Join(course.Root, "solutions", lab.Dir, file))
		}
	}
}

// binariesOf is buildMutants for tests that start a binary by its path. The function that it returns also sets the
// environment variable that selects the mutant, so the test cannot be parallel.
func binariesOf(t *testing.T, course *runner.Course, lab *marks.Lab,
	mutants []recipe.Mutant) func(recipe.Mutant) *runner.Binary {
	binary := buildMutants(t, course, lab, mutants)
	return func(m recipe.Mutant) *runner.Binary {
		bin := binary(m)
		for _, variable := range bin.Env {
			key, value, _ := strings.Cut(variable, "=")
			t.Setenv(key, value)
		}
		return bin
	}
}
