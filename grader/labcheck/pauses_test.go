package labcheck

import (
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/handin"
	"distlabs/grader/marks"
	"distlabs/grader/recipe"
	"distlabs/grader/trial"
	"distlabs/grader/trial/trialtest"
	"distlabs/lab4-raft/rafttest"
	"distlabs/labrpc/cmd/support/testrun"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/simtest"
)

// These programs read a value in one critical section and use it in a later one. They pass the hidden tests, in
// which no time passes in between. The search finds them, because goroutines stop there.
func TestCostlyPausesFindMutants(t *testing.T) {
	trialtest.Costly(t)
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
		binary := binariesOf(t, course, lab, mutants, nil)
		for _, m := range mutants {
			t.Run(m.Name, func(t *testing.T) { pausesFind(t, lab, m, binary(m)) })
		}
	}
}

// pausesFind fails the test unless a run of a mutant fails, and the search for a short run shows a pause. That search
// has limits of real time, and goroutines may run in another order, so it may try a few failures.
func pausesFind(t *testing.T, lab *marks.Lab, m recipe.Mutant, bin *trial.Binary) {
	p := &testrun.Process{Lab: lab.Dir, Test: m.Head["test"], Binary: bin.Path, Dir: bin.Dir}
	p.Limit = 10 * time.Minute // on a busy machine, the search for a short run exceeds the usual limit
	defer p.Stop()
	const mostSearches = 3
	for turn, searches := 0, 0; turn < 300 && searches < mostSearches; turn++ {
		_, q := testrun.TurnOf(turn, []string{p.Test}, 1)
		found, err := p.Ask(q)
		require.NoError(t, err)
		if found.Failure == nil {
			continue
		}
		short, err := p.Ask(simtest.Request{
			Seed:   found.Seed,
			Steps:  found.Steps,
			Script: q.Pauses,
			Pauses: q.Pauses,
			Shrink: simtest.ShortBudget,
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
	trialtest.Costly(t)
	course := theCourse(t)
	lab, err := marks.FindLab(course.Labs, "lab4-raft")
	require.NoError(t, err)
	r, err := recipe.Read("testdata/pauses/lab4-raft/votes-in-two-sections.mutant", "test")
	require.NoError(t, err)
	reference, err := course.Reference(lab)
	require.NoError(t, err)
	files, err := r.Apply(reference)
	require.NoError(t, err)
	suite, err := course.Build(lab.Plain(), handin.Of("solution", files), lab.Hidden(), t.TempDir())
	require.NoError(t, err)
	tests := slices.DeleteFunc(slices.Collect(lab.Tests()), func(test marks.Test) bool {
		return !strings.HasPrefix(test.Name, "TestRandomSchedules")
	})
	results, err := course.RunTests(t.Context(), suite, tests, marks.Plan{Runs: 100, Salt: "test"}, trial.NewSlots(2))
	require.NoError(t, err)
	advised := false
	for _, o := range slices.Concat(slices.Collect(maps.Values(results))...) {
		require.Equal(t, marks.Pass, o.Verdict, o.Line())
		for _, note := range o.Notes {
			if note.Rule == rafttest.OneVotePerTerm &&
				strings.Contains(note.Text, "the goroutine of RequestVote stopped") {
				advised = true
			}
		}
	}
	require.True(t, advised)
}

func hasPause(steps []explore.Step) bool {
	return slices.ContainsFunc(steps, func(s explore.Step) bool { return s.Kind == explore.Pause })
}
