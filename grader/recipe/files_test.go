package recipe

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/handin/handintest"
	"distlabs/grader/marks/markstest"
	"distlabs/grader/trial"
	"distlabs/grader/trial/trialtest"
)

// mixedCourse returns a course with files in the usual and in the deprecated places.
func mixedCourse(t *testing.T) *trial.Course {
	course := &trial.Course{Root: t.TempDir(), Labs: markstest.Toys()}
	handintest.Write(t, course.Root, map[string]string{
		"solutions/lab0-toy/mutants/b.mutant":     "our b\n",
		"solutions/lab0-toy/mutants/c.mutant":     "our c\n",
		"solutions/lab0-toy/reasons.tsv":          "our reason\n",
		"solutions/lab1-till/till.go":             "package till\n",
		"grader/samples/attacks/spins.txtar":      "our attack\n",
		"grader/mutants/lab0-toy/a.mutant":        "own a\n",
		"grader/mutants/lab0-toy/c.mutant":        "own c\n",
		"grader/variants/lab0-toy/v.variant":      "own variant\n",
		"grader/parts/lab0-toy/0B.without":        "own part\n",
		"grader/reasons/lab0-toy.tsv":             "own reason\n",
		"grader/reasons/lab1-till.tsv":            "own reason for the till\n",
		"grader/testdata/class/lab0-toy/zo.txtar": "own submission\n",
		"grader/testdata/attacks/waits.txtar":     "own attack\n",
	})
	return course
}

// requireMixedFiles requires that the texts of mixedCourse are found.
func requireMixedFiles(t *testing.T, course *trial.Course) {
	t.Helper()
	toy, till := &course.Labs[0], &course.Labs[1]
	lines := func(l Location) (all []string) {
		paths, err := l.Find(course)
		require.NoError(t, err)
		for _, path := range paths {
			all = append(all, strings.Split(strings.TrimSpace(trialtest.ReadText(t, path)), "\n")...)
		}
		return all
	}
	require.Equal(t, []string{"own a", "our b", "own c"}, lines(MutantFiles(toy)))
	require.Equal(t, []string{"own variant"}, lines(VariantFiles(toy)))
	require.Equal(t, []string{"own part"}, lines(PartFiles(toy)))
	require.ElementsMatch(t, []string{"our reason", "own reason"}, lines(ReasonFiles(toy)))
	require.Equal(t, []string{"own reason for the till"}, lines(ReasonFiles(till)))
	require.Equal(t, []string{"own submission"}, lines(ClassFiles(toy)))
	require.Equal(t, []string{"our attack", "own attack"}, lines(AttackFiles()))
	require.Empty(t, lines(MutantFiles(till)))
	for name, text := range map[string]string{"a": "own a\n", "b": "our b\n", "c": "own c\n"} {
		require.Equal(t, text, trialtest.ReadText(t, MutantFiles(toy).Path(course, name)))
	}
}

// Files in both places are found. Of two with the same name, the instructor's is used.
func TestDeprecatedPlacesAreRead(t *testing.T) {
	requireMixedFiles(t, mixedCourse(t))
}

// The advised command moves all files, and the same texts are found afterwards.
func TestMoveAdviceWorks(t *testing.T) {
	course := mixedCourse(t)
	advice := MoveAdvice(course)
	require.NotContains(t, advice, "\n")
	_, move, found := strings.Cut(advice, "run: ")
	require.True(t, found, advice)

	const commit = "git init -q && git add . && git -c user.name=test -c user.email=test@invalid commit -qm test"
	cmd := exec.Command("sh", "-c", commit+" && "+move)
	cmd.Dir = course.Root
	cmd.Env = append(cmd.Environ(), "GIT_CONFIG_GLOBAL="+filepath.Join(t.TempDir(), "none"))
	out, err := cmd.CombinedOutput()
	require.NoError(t, err, "%s\n%s", move, out)

	require.Empty(t, MoveAdvice(course))
	requireMixedFiles(t, course)
}
