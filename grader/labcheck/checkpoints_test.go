package labcheck

import (
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"distlabs/grader/labcheck/recipe"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/grader/runner/runnertest"
	labcourse "distlabs/labrpc/course"
	"distlabs/labrpc/tool/testprocess"
)

// A checkpoint is a step of a handout that ends with "Make `Test…` pass". Its tests must pass without the later steps,
// and keep passing at the later checkpoints. At least one of them must fail at the previous checkpoint, or they wouldn't
// check the step.
//
// The subtests are named LAB/PART.
func TestCostlyCheckpoints(t *testing.T) {
	runnertest.Costly(t)
	t.Parallel()
	course := theCourse(t)
	inHandouts := checkpointsInHandouts(t, course)
	for i := range course.Labs {
		lab := &course.Labs[i]
		t.Run(lab.Dir, func(t *testing.T) {
			reader := newStageReader(t, course, lab)
			stages := make(map[string][]stage) // by part
			for _, part := range lab.Parts {
				stages[part.Name] = reader.stages(t, part)
			}
			suite := buildStages(t, reader, slices.Concat(slices.Collect(maps.Values(stages))...))

			for _, part := range lab.Parts {
				t.Run(part.Name, func(t *testing.T) {
					require.Equal(t, inHandouts[part.Name], checkpointsOf(stages[part.Name]),
						"each checkpoint in the handout needs a recipe in testdata/steps/%s that names the same tests",
						part.Name)
					checkCheckpoints(t, lab, suite, stages[part.Name])
				})
			}
		})
	}
}

// checkCheckpoints runs the tests of a part's checkpoints on its stages.
func checkCheckpoints(t *testing.T, lab *marks.Lab, suite *runner.Suite, stages []stage) {
	previous := stages[0]
	existing, err := stageBinary(t, suite, previous, false).List(t.Context())
	require.NoError(t, err)
	var earlier []string
	for _, s := range stages {
		if len(s.checkpoint) == 0 {
			continue
		}
		require.Subset(t, existing, s.checkpoint, "%s names a test that students don't have", s.name)
		before, after := stageBinary(t, suite, previous, s.race), stageBinary(t, suite, s, s.race)
		if s.race {
			assert.True(t, hasDataRace(t, before, s.checkpoint), "%v find no race in %s", s.checkpoint, previous.name)
			assert.False(t, hasDataRace(t, after, s.checkpoint), "%s has a data race", s.name)
		} else {
			failure := firstFailure(t, before, s.checkpoint, nil).text
			if assert.NotEmpty(t, failure, "%v already pass on %s", s.checkpoint, previous.name) {
				t.Logf("%s fails %s", previous.name, failure)
			}
		}
		assert.Empty(t, failureForStudents(t, lab, after, s.checkpoint), "%s needs a later step", s.name)
		if len(earlier) > 0 {
			assert.Empty(t, firstFailure(t, after, earlier, nil), "%s fails an earlier checkpoint", s.name)
		}
		previous = s
		earlier = append(earlier, s.checkpoint...)
	}
}

// hasDataRace reports whether the race detector finds a race while it runs some tests.
func hasDataRace(t *testing.T, bin testprocess.Binary, tests []string) bool {
	record, err := bin.Test(t.Context(), testprocess.Tests{Tests: tests, Limit: time.Hour, Race: true})
	require.NoError(t, err)
	if len(record.Races(testprocess.Code{})) > 0 {
		return true
	}
	require.Zero(t, record.Exit, record.Printed())
	return false
}

// buildStages returns the students' tests with some stages in one binary.
func buildStages(t *testing.T, reader stageReader, stages []stage) *runner.Suite {
	course, lab := reader.course, reader.lab
	programs := make(map[string]map[string][]byte)
	for _, s := range stages {
		programs[s.name] = withSlowerFollowers(t, course, lab, s.files)
	}
	base := withSlowerFollowers(t, course, lab, reader.reference)
	suite, shared, err := course.BuildShared(lab, base, programs, lab.Dir, t.TempDir())
	require.NoError(t, err)
	require.ElementsMatch(t, slices.Collect(maps.Keys(programs)), shared, "recipes may only edit function bodies")
	return suite
}

// stageBinary returns the tests of one stage. If race is true, they can also run under the race detector.
func stageBinary(t *testing.T, shared *runner.Suite, s stage, race bool) testprocess.Binary {
	suite := shared.Solution(s.name, t.TempDir())
	plain, err := suite.Binary(t.Context(), false)
	require.NoError(t, err)
	bin := testprocess.Binary{Path: plain.Path, Dir: plain.Dir, Env: plain.Env}
	if race {
		racy, err := suite.Binary(t.Context(), true)
		require.NoError(t, err)
		bin.Racy = racy.Path
	}
	return bin
}

// withSlowerFollowers makes a program's Raft leader, if it has one, wait briefly before it sends. A test that needs a
// later step only when a follower falls behind would otherwise pass by luck.
func withSlowerFollowers(t *testing.T, course *runner.Course, lab *marks.Lab, files map[string][]byte) map[string][]byte {
	const raftDir = "lab4-raft"
	if !slices.Contains(lab.Dirs(), raftDir) {
		return files
	}
	raft, err := marks.FindLab(course.Labs, raftDir)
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

// checkpointsOf returns the tests that each checkpoint among some stages names.
func checkpointsOf(stages []stage) (all [][]string) {
	for _, s := range stages {
		if len(s.checkpoint) > 0 {
			all = append(all, s.checkpoint)
		}
	}
	return all
}

var (
	checkpointSentence = regexp.MustCompile("Make `Test[^.\n]*")
	testName           = regexp.MustCompile(`Test\w+`)
)

// checkpointsInHandouts returns the tests that each checkpoint names, by part.
func checkpointsInHandouts(t *testing.T, course *runner.Course) map[string][][]string {
	pages, err := filepath.Glob(course.Path("handouts/*.md"))
	require.NoError(t, err)
	all := make(map[string][][]string)
	for _, page := range pages {
		for _, sentence := range checkpointSentence.FindAllString(runnertest.ReadText(t, page), -1) {
			tests := testName.FindAllString(sentence, -1)
			part := partOfTest(course, tests[0])
			require.NotEmpty(t, part, "%s: %s doesn't belong to any part", page, tests[0])
			all[part] = append(all[part], tests)
		}
	}
	return all
}

// partOfTest returns the name of a test's part, or "" if the course has no such part.
func partOfTest(course *runner.Course, test string) string {
	for _, lab := range course.Labs {
		for _, part := range lab.Parts {
			if labcourse.PartOf(lab.Dir, test) == part.Name {
				return part.Name
			}
		}
	}
	return ""
}
