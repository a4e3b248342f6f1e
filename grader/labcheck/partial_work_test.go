package labcheck

import (
	"flag"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"distlabs/grader/labcheck/recipe"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/grader/runner/runnertest"
)

var partialAll = flag.Bool("partial.all", false, "also grade the steps of every required part")

// partsWithPartialWork are the parts whose steps CI grades. They also have recipes between their checkpoints.
var partsWithPartialWork = []string{"4D", "4E", "5B", "5C", "5D"}

// Following a handout must never lower a part's score, the steps before the last must earn something, and merely
// claiming success must earn nothing. A program with a slip or a shortcut must earn the points that its recipe states.
//
// The subtests are named LAB/PART.
func TestCostlyPartialWork(t *testing.T) {
	runnertest.Costly(t)
	t.Parallel()
	course := theCourse(t)
	for _, dir := range []string{"lab1-clocks", "lab2-election", "lab3-chord", "lab4-raft", "lab5-kvraft"} {
		t.Run(dir, func(t *testing.T) {
			lab, err := marks.FindLab(course.Labs, dir)
			require.NoError(t, err)
			check := checkOf(t, course, new(strings.Builder))
			check.Lab = lab.Plain()
			check.Plan = marks.Plan{Runs: 1, Salt: "test"}
			check.slots = runner.NewSlots(check.Jobs)
			programs := unfinishedPrograms(t, course, lab)
			suite, work := programs.suite, programs.work

			for _, part := range check.Lab.Parts {
				if work.steps[part.Name] == nil && work.imperfect[part.Name] == nil {
					continue
				}
				t.Run(part.Name, func(t *testing.T) {
					for _, p := range work.imperfect[part.Name] {
						points := pointsEarned(t, check, suite, p.name, part)
						assert.GreaterOrEqual(t, points, p.least, p.name)
						assert.LessOrEqual(t, points, p.most, p.name)
					}
					if work.steps[part.Name] == nil {
						return
					}
					var scores []int
					for _, name := range work.steps[part.Name] {
						scores = append(scores, pointsEarned(t, check, suite, name, part))
					}
					assert.Zero(t, scores[0], "the points before the first step")
					if len(scores) > 2 {
						assert.Positive(t, scores[len(scores)-2], "the points before the last step")
					}
					assert.Equal(t, ownPoints(part), scores[len(scores)-1], "the points after the last step")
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
	programs  map[string]map[string][]byte  // the files of each program, by its name
	steps     map[string][]string           // by part: the untouched program, then the program after each step
	claims    map[string][]string           // by part: the programs that only claim success
	imperfect map[string][]imperfectProgram // by part
}

// An imperfectProgram is the reference with a slip or a shortcut.
type imperfectProgram struct {
	name        string
	least, most int // the points that it should earn in its part
}

func readPartialWork(t *testing.T, reader stageReader) partialWork {
	work := partialWork{
		programs:  make(map[string]map[string][]byte),
		steps:     make(map[string][]string),
		claims:    make(map[string][]string),
		imperfect: make(map[string][]imperfectProgram),
	}
	for _, part := range reader.lab.Parts {
		for _, file := range stepRecipes(t, part, "imperfect-*") {
			r, err := recipe.Read(file, "points")
			require.NoError(t, err)
			p := imperfectProgram{name: part.Name + "-" + r.Name}
			_, err = fmt.Sscanf(r.Head["points"], "%d to %d", &p.least, &p.most)
			require.NoError(t, err, `%s needs a line such as "points: 14 to 18"`, file)
			work.programs[p.name], err = r.Apply(reader.reference)
			require.NoError(t, err)
			work.imperfect[part.Name] = append(work.imperfect[part.Name], p)
		}
		gradesSteps := slices.Contains(partsWithPartialWork, part.Name) || *partialAll && !part.Bonus
		if !gradesSteps {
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

// ownPoints returns the points of a part's tests that need only the part and its prerequisites.
func ownPoints(part marks.Part) (points int) {
	for _, test := range part.Tests {
		if test.On == "" {
			points += test.Points
		}
	}
	return points
}

// pointsEarned returns the points that one program of a shared suite earns in a part.
func pointsEarned(t *testing.T, check *Check, shared *runner.Suite, name string, part marks.Part) (points int) {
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
