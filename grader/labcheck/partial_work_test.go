package labcheck

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/trial"
	"distlabs/grader/trial/trialtest"
)

// partsWithPartialWork are the parts whose programs are graded. They also have recipes between their checkpoints.
var partsWithPartialWork = []string{"4D", "4E", "5B", "5C", "5D"}

// Following a handout must never lower a part's score, the steps before the last must earn something, and merely
// claiming success must earn nothing.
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
			reader := newStageReader(t, course, lab)
			work := readPartialWork(t, reader)
			suite, shared, err := check.buildShared(t.Context(), reader.reference, work.programs)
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
					assert.Positive(t, scores[len(scores)-2], "the points before the last step")
					assert.Equal(t, part.Points(), scores[len(scores)-1], "the points after the last step")
					assert.IsNonDecreasing(t, scores, "the points along the way are %v", scores)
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
	steps    map[string][]string          // by part: the untouched program, then the program after each step
	claims   map[string][]string          // by part: the programs that only claim success
}

func readPartialWork(t *testing.T, reader stageReader) partialWork {
	work := partialWork{
		programs: make(map[string]map[string][]byte),
		steps:    make(map[string][]string),
		claims:   make(map[string][]string),
	}
	for _, part := range reader.lab.Parts {
		if !slices.Contains(partsWithPartialWork, part.Name) {
			continue
		}
		stages := reader.stages(t, part)
		for _, s := range stages {
			work.programs[s.name] = s.files
			work.steps[part.Name] = append(work.steps[part.Name], s.name)
		}
		for _, file := range stepRecipes(t, part, "claims-*") {
			s := reader.apply(t, part, file, stages[0].files)
			work.programs[s.name] = s.files
			work.claims[part.Name] = append(work.claims[part.Name], s.name)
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
