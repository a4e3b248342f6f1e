package labcheck

import (
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/recipe"
	"distlabs/grader/trial"
	"distlabs/grader/trial/trialtest"
	labcourse "distlabs/labrpc/course"
)

// A checkpoint is a step of a handout that ends with "Make `Test…` pass". Its tests must pass without the later steps.
// At least one of them must fail at the previous checkpoint, or they wouldn't check the step.
//
// The programs are those of TestCostlyPartialWork. A step's recipe names its tests in a line "checkpoint:".
func TestCostlyCheckpoints(t *testing.T) {
	trialtest.Costly(t)
	t.Parallel()
	course := theCourse(t)
	for _, dir := range []string{"lab4-raft", "lab5-kvraft"} {
		t.Run(dir, func(t *testing.T) {
			lab, err := marks.FindLab(course.Labs, dir)
			require.NoError(t, err)
			reference, err := course.Reference(lab)
			require.NoError(t, err)
			complete := withSlowerFollowers(t, course, lab, reference)
			work := readPartialWork(t, lab, complete)
			const finished = "finished"
			work.programs[finished] = complete
			binaryOf := buildForStudents(t, course, lab, reference, work.programs)

			for _, part := range lab.Parts {
				steps := work.steps[part.Name]
				if steps == nil {
					continue
				}
				t.Run(part.Name, func(t *testing.T) {
					programs := append(steps, finished)
					previous := programs[0]
					var named [][]string
					for i, before := range steps {
						tests, after := work.checkpoints[before], programs[i+1]
						if len(tests) == 0 {
							continue
						}
						named = append(named, tests)
						assert.NotEmpty(t, firstFailure(t, binaryOf(t, previous), tests, nil),
							"%v already pass on the program %s", tests, previous)
						assert.Empty(t, failureForStudents(t, binaryOf(t, after), tests),
							"the program %s needs a later step", after)
						previous = after
					}
					assert.Equal(t, checkpointsInHandout(t, course, lab, part.Name), named,
						`the lines "checkpoint:" must name the same tests as the handout`)
				})
			}
		})
	}
}

// withSlowerFollowers returns the reference with a leader that waits briefly before it sends. A test that needs a later
// step only when a follower falls behind would otherwise pass by luck.
func withSlowerFollowers(t *testing.T, course *trial.Course, lab *marks.Lab, files map[string][]byte) map[string][]byte {
	raft, err := marks.FindLab(course.Labs, "lab4-raft")
	require.NoError(t, err)
	variant, err := recipe.Read(recipe.VariantFiles(raft).Path(course, "collects-entries-for-2-ms"), "choice", "not-with")
	require.NoError(t, err)
	for i, edit := range variant.Edits {
		variant.Edits[i].File = lab.Named(raft, edit.File)
	}
	files, err = variant.Apply(files)
	require.NoError(t, err)
	return files
}

var (
	checkpointSentence = regexp.MustCompile("Make `Test[^.\n]*")
	testName           = regexp.MustCompile(`Test\w+`)
)

// checkpointsInHandout returns the tests that each of a part's checkpoints names.
func checkpointsInHandout(t *testing.T, course *trial.Course, lab *marks.Lab, part string) (all [][]string) {
	pages, err := filepath.Glob(course.Path("handouts/lab*.md"))
	require.NoError(t, err)
	for _, page := range pages {
		for _, sentence := range checkpointSentence.FindAllString(trialtest.ReadText(t, page), -1) {
			if tests := testName.FindAllString(sentence, -1); labcourse.PartOf(lab.Dir, tests[0]) == part {
				all = append(all, tests)
			}
		}
	}
	return all
}
