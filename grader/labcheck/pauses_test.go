package labcheck

import (
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/labcheck/recipe"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/grader/runner/runnertest"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
	"distlabs/labrpc/tool/testprocess"
)

// These programs read a value in one critical section and use it in a later one. They pass the hidden tests, in
// which no time passes in between. The search finds them, because goroutines stop there.
func TestCostlyPausesFindMutants(t *testing.T) {
	runnertest.Costly(t)
	course := theCourse(t)
	for i := range course.Labs {
		lab := &course.Labs[i]
		paths, err := filepath.Glob(filepath.Join("testdata/pauses", lab.Dir, "*.mutant"))
		require.NoError(t, err)
		var mutants []recipe.Mutant
		for _, path := range paths {
			r, err := recipe.Read(path, "test")
			require.NoError(t, err)
			mutants = append(mutants, recipe.Mutant{Recipe: r})
		}
		if mutants == nil {
			continue
		}
		binary := binariesOf(t, course, lab, mutants)
		for _, m := range mutants {
			t.Run(m.Name, func(t *testing.T) { pausesFind(t, lab, m, binary(m)) })
		}
	}
}

// pausesFind fails the test unless a run of a mutant fails, and the search for a short run shows a pause. That search
// has limits of real time, and goroutines may run in another order, so it may try a few failures.
func pausesFind(t *testing.T, lab *marks.Lab, m recipe.Mutant, bin *runner.Binary) {
	p := &testprocess.Process{Lab: lab.Dir, Test: m.Head["test"], Binary: bin.Path, Dir: bin.Dir}
	p.Limit = 10 * time.Minute // on a busy machine, the search for a short run exceeds the usual limit
	defer p.Stop()
	const mostSearches = 3
	for turn, searches := 0, 0; turn < 300 && searches < mostSearches; turn++ {
		_, q := testprocess.TurnOf(turn, []string{p.Test}, 1)
		found, err := p.Ask(q)
		require.NoError(t, err)
		if found.Failure == nil {
			continue
		}
		short, err := p.Ask(order.Request{
			Seed:   found.Seed,
			Steps:  found.Steps,
			Script: q.Pauses,
			Pauses: q.Pauses,
			Shrink: order.ShortBudget,
		})
		require.NoError(t, err)
		if hasPause(short.Steps) || len(short.Stops) > 0 {
			return
		}
		t.Logf("the short run for %q shows no pause: %v %s", found.Failure.Text, short.Story, short.Crash)
		searches++
	}
	t.Fatal("no short run shows a pause")
}

// A grading finds such a program too. It gets a note with the short run, and passes.
func TestCostlyPausesCostNoPoints(t *testing.T) {
	runnertest.Costly(t)
	course := theCourse(t)
	lab, err := marks.FindLab(course.Labs, "lab4-raft")
	require.NoError(t, err)
	r, err := recipe.Read("testdata/pauses/lab4-raft/votes-in-two-sections.mutant", "test")
	require.NoError(t, err)
	reference, err := course.Reference(lab)
	require.NoError(t, err)
	files, err := r.Apply(reference)
	require.NoError(t, err)
	requireNote(t, lab, files, "TestRandomSchedules", 100, func(n result.Note) bool {
		return n.Rule == "OneVotePerTerm" && strings.Contains(n.Text, "the goroutine of RequestVote stopped")
	})
}

// The generated runs with pauses find mistakes that need a rare input at the right moment. In a grading, the mistake
// is a note.
func TestCostlyGeneratedPausesFindMutants(t *testing.T) {
	runnertest.Costly(t)
	course := theCourse(t)
	lab, err := marks.FindLab(course.Labs, "lab4-raft")
	require.NoError(t, err)
	reference, err := course.Reference(lab)
	require.NoError(t, err)
	paths, err := filepath.Glob("testdata/pauses/lab4-raft/generated/*.mutant")
	require.NoError(t, err)
	programs := make(map[string]map[string][]byte)
	tests := make(map[string]string)
	for _, path := range paths {
		r, err := recipe.Read(path, "test")
		require.NoError(t, err)
		programs[r.Name], err = r.Apply(reference)
		require.NoError(t, err)
		tests[r.Name] = r.Head["test"]
	}
	binaryOf := buildForStudents(t, course, lab, reference, programs)
	var seeds []uint64
	for seed := range uint64(200) {
		seeds = append(seeds, seed)
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			run := testprocess.Tests{Tests: []string{test}, Seeds: seeds, Limit: time.Hour, First: true}
			record, err := binaryOf(t, name, false).Test(t.Context(), run)
			require.NoError(t, err)
			require.NotZero(t, record.Exit, "all seeds pass")
			require.False(t, record.Slow)
		})
	}
	t.Run("in a grading", func(t *testing.T) {
		r, err := recipe.Read("testdata/pauses/lab4-raft/sends-the-term-of-now.mutant", "test")
		require.NoError(t, err)
		files, err := r.Apply(reference)
		require.NoError(t, err)
		requireNote(t, lab, files, "TestRandomSchedules4A", 20, func(n result.Note) bool {
			return strings.Contains(n.Text, "TestFurtherGeneratedWithPauses4A")
		})
	})
}

// requireNote grades a program by the tests whose names begin with prefix, until a run has a certain note. All runs must
// pass.
func requireNote(t *testing.T, lab *marks.Lab, files map[string][]byte, prefix string, runs int, isIt func(result.Note) bool) {
	course := theCourse(t)
	suite, err := course.Build(lab.Plain(), intake.Of("solution", files), lab.Hidden(), t.TempDir())
	require.NoError(t, err)
	tests := slices.DeleteFunc(slices.Collect(lab.Tests()), func(test marks.Test) bool {
		return !strings.HasPrefix(test.Name, prefix)
	})
	var isFound atomic.Bool
	plan := marks.Plan{Runs: runs, Salt: "test", Enough: func(o marks.Outcome) bool {
		assert.Equal(t, marks.Pass, o.Verdict, o.Line())
		if slices.ContainsFunc(o.Notes, isIt) {
			isFound.Store(true)
		}
		return isFound.Load()
	}}
	results, err := course.RunTests(t.Context(), suite, tests, plan, runner.NewSlots(2))
	require.NoError(t, err)
	for _, outcomes := range results { // Enough isn't asked about a run that ends a test anyway
		last := outcomes[len(outcomes)-1]
		require.Equal(t, marks.Pass, last.Verdict, last.Line())
	}
	require.True(t, isFound.Load(), "no run has the note")
}

func hasPause(steps []explore.Step) bool {
	return slices.ContainsFunc(steps, func(s explore.Step) bool { return s.Kind == explore.Pause })
}
