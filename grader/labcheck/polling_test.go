package labcheck

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/labcheck/recipe"
	"distlabs/grader/marks"
	"distlabs/grader/runner/runnertest"
)

// A lock that polls meets other situations than the reference of 2D, which waits for a GRANT and for Kill.
func TestCostlyLockThatPolls(t *testing.T) {
	runnertest.Costly(t)
	t.Parallel()
	course := theCourse(t)
	lab, err := marks.FindLab(course.Labs, "lab2-election")
	require.NoError(t, err)
	variety, err := readVariants(course, lab)
	require.NoError(t, err)
	variants, err := variety.matching(regexp.MustCompile("^member-polls$"))
	require.NoError(t, err)
	require.Len(t, variants, 1)
	correct := variants[0].Files

	paths, err := filepath.Glob("testdata/polling/*.txtar")
	require.NoError(t, err)
	require.NotEmpty(t, paths)
	programs := map[string]map[string][]byte{"correct": correct}
	var mistakes []*recipe.Recipe
	for _, path := range paths {
		r, err := recipe.Read(path, "caught-by")
		require.NoError(t, err)
		programs[r.Name], err = r.Apply(correct)
		require.NoError(t, err)
		mistakes = append(mistakes, r)
	}
	binaryOf := buildForStudents(t, course, lab, correct, programs)

	// The grader and lab give a run one processor, which hides goroutines that overtake the dispatcher.
	t.Run("passes on several processors", func(t *testing.T) {
		bin := binaryOf(t, "correct", false)
		cmd := exec.CommandContext(t.Context(), bin.Path, "-test.cpu=8", "-test.count=5", "-test.run=2D$")
		cmd.Dir = bin.Dir
		cmd.Env = append(os.Environ(), bin.Env...)
		out, err := cmd.CombinedOutput()
		require.NoError(t, err, "%s", out)
	})
	for _, r := range mistakes {
		t.Run(r.Name, func(t *testing.T) {
			failure := firstFailure(t, binaryOf(t, r.Name, false), r.List("caught-by"), nil).text
			require.Contains(t, failure, "AtMostOneHolder")
		})
	}
}
