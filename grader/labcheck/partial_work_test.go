package labcheck

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/recipe"
	"distlabs/grader/trial"
	"distlabs/grader/trial/trialtest"
)

// Following a handout must never lower a part's score, the steps before the last must earn something, and merely
// claiming success must earn nothing.
//
// In testdata/steps/PART, each numbered recipe undoes one step of the handout. They are applied to the reference one
// after another, starting with the last step. Each recipe named claims-… then edits the program that is left.
func TestCostlyPartialWork(t *testing.T) {
	trialtest.Costly(t)
	t.Parallel()
	course := theCourse(t)
	for _, dir := range []string{"lab4-raft", "lab5-kvraft"} {
		t.Run(dir, func(t *testing.T) {
			lab, err := marks.FindLab(course.Labs, dir)
			require.NoError(t, err)
			check := checkOf(t, course, new(strings.Builder))
			check.Lab = lab.Plain()
			check.Plan = marks.Plan{Runs: 1, Salt: "test"}
			check.slots = trial.NewSlots(check.Jobs)
			reference, err := course.Reference(lab)
			require.NoError(t, err)
			work := readPartialWork(t, lab, reference)
			suite, shared, err := check.buildShared(t.Context(), reference, work.programs)
			require.NoError(t, err)
			require.Len(t, shared, len(work.programs), "the recipes must compile, and may only edit function bodies")

			for _, part := range check.Lab.Parts {
				if work.steps[part.Name] == nil {
					continue
				}
				t.Run(part.Name, func(t *testing.T) {
					var scores []int
					for _, name := range work.steps[part.Name] {
						scores = append(scores, pointsEarned(t, check, suite, name, part))
					}
					assert.Zero(t, scores[0], "the points before the first step")
					assert.Positive(t, scores[len(scores)-1], "the points before the last step")
					assert.IsNonDecreasing(t, scores, "the points before each step are %v", scores)
					for _, name := range work.claims[part.Name] {
						assert.Zero(t, pointsEarned(t, check, suite, name, part), name)
					}
				})
			}
		})
	}
}

// partialWork holds a lab's unfinished programs.
type partialWork struct {
	programs map[string]map[string][]byte // the files of each program, by its name
	steps    map[string][]string          // by part: the program before each step, in the handout's order
	claims   map[string][]string          // by part: the programs that only claim success

	checkpoints map[string][]string // by the program before a step: the tests that the step names
}

func readPartialWork(t *testing.T, lab *marks.Lab, reference map[string][]byte) partialWork {
	work := partialWork{
		programs: make(map[string]map[string][]byte),
		steps:    make(map[string][]string),
		claims:   make(map[string][]string),

		checkpoints: make(map[string][]string),
	}
	add := func(prefix, path string, base map[string][]byte) (name string) {
		r, err := recipe.Read(path, "checkpoint")
		require.NoError(t, err)
		name = prefix + r.Name
		work.checkpoints[name] = r.List("checkpoint")
		work.programs[name], err = r.Apply(base)
		require.NoError(t, err)
		return name
	}
	for _, part := range lab.Parts {
		recipes := func(pattern string) []string {
			paths, err := filepath.Glob(filepath.Join("testdata", "steps", part.Name, pattern))
			require.NoError(t, err)
			return paths
		}
		files := reference
		for _, path := range slices.Backward(recipes("[1-9]-*")) {
			name := add(part.Name+"-before-", path, files)
			work.steps[part.Name] = slices.Insert(work.steps[part.Name], 0, name)
			files = work.programs[name]
		}
		for _, path := range recipes("claims-*") {
			work.claims[part.Name] = append(work.claims[part.Name], add(part.Name+"-", path, files))
		}
	}
	return work
}

// pointsEarned returns the points that one program of a shared suite earns in a part.
func pointsEarned(t *testing.T, check *Check, shared *trial.Suite, name string, part marks.Part) (points int) {
	results, err := check.runTests(t.Context(), shared.Solution(name, t.TempDir()), part.Tests, check.Plan, 1)
	require.NoError(t, err)
	var passed []string
	for _, test := range part.Tests {
		if results[test.Name][0].Verdict == marks.Pass {
			points += test.Points
			passed = append(passed, test.Name)
		}
	}
	t.Logf("%s earns %d points: %s", name, points, strings.Join(passed, " "))
	return points
}
