package labcheck

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/grader/runner/runnertest"
)

// addSwitches adds the package to the course that a program with switches imports.
func addSwitches(t *testing.T, course *runner.Course) {
	const from, to = "../../labrpc/switches", "distlabs/labrpc/switches"
	require.NoError(t, os.CopyFS(course.Path(to), os.DirFS(from)))
	require.NoError(t, os.WriteFile(course.Path("distlabs/go.mod"), []byte("module distlabs\n\ngo 1.27.0\n"), 0o644))
	mod := runnertest.ReadText(t, course.Path("go.mod")) +
		"\nrequire distlabs v0.0.0\n\nreplace distlabs => ./distlabs\n"
	require.NoError(t, os.WriteFile(course.Path("go.mod"), []byte(mod), 0o644))
}

// A statement that no test needs is found, unless a reason explains it. A check finds reasons for
// statements that are gone.
func TestStatements(t *testing.T) {
	runnertest.Slow(t)
	course := runnertest.CopyOfToy(t)
	addSwitches(t, course)
	lab := course.Labs[0].Plain()
	counter := filepath.Join(course.Path(lab.Solution()), "counter.go")
	text := strings.Replace(runnertest.ReadText(t, counter), "\tc.sum += n",
		"\tif n < 0 {\n\t\tn = 0\n\t}\n\tc.sum += n", 1)
	require.NoError(t, os.WriteFile(counter, []byte(text), 0o644))
	var mistakes string
	survey := func(changes int) (int, string) {
		files, err := course.Reference(lab)
		require.NoError(t, err)
		reasons, err := ReadReasons(course, lab)
		require.NoError(t, err)
		var out strings.Builder
		s := &Survey{
			Course:   course,
			Lab:      lab,
			Files:    files,
			Plan:     marks.Plan{Runs: 2, Salt: "test", All: true},
			Jobs:     2,
			Only:     regexp.MustCompile("Counter.Add"),
			Changes:  changes,
			Mistakes: mistakes,
			Reasons:  reasons,
			Verbose:  true,
			Scratch:  t.TempDir(),
			Out:      &out,
			Progress: format.Silent{},
		}
		unexplained, err := s.Run(t.Context())
		require.NoError(t, err, out.String())
		return unexplained, out.String()
	}

	unexplained, out := survey(0)
	require.Equal(t, 2, unexplained)
	require.Contains(t, out, "counter.go:21  if n < 0\n    no test fails (in Counter.Add)\n")
	require.Contains(t, out, "counter.go:24  c.sum += n\n    TestCountsUp0A, ")
	require.Contains(t, out, "tests fail for 3, 0 others have a reason, 2 have none")

	unexplained, out = survey(100)
	require.Contains(t, out, "counter.go:21  n < 0 → n <= 0\n    no test fails (in Counter.Add)\n")
	require.Contains(t, out, "counter.go:21  n < 0 → true\n    TestCountsUp0A, ")
	all := unexplained

	mistakes = t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(mistakes, "list.txt"), nil, 0o644))
	write := func(name, program string) {
		dir := filepath.Join(mistakes, name)
		require.NoError(t, os.CopyFS(dir, os.DirFS(course.Path(lab.Solution()))))
		require.NoError(t, os.WriteFile(filepath.Join(dir, "counter.go"), []byte(program), 0o644))
	}
	for name, program := range map[string]string{
		"1": strings.Replace(text, "n < 0", "n <= 0", 1),
		"2": strings.Replace(text, "c.sum += n", "c.sum++", 1),
		// This one cannot share a binary.
		"3": strings.Replace(text, "c.sum += n", "c.add()", 1) + "\nfunc (c *Counter) add() { c.sum++ }\n",
	} {
		write(name, program)
	}
	unexplained, out = survey(0)
	require.Equal(t, 1, unexplained, out)
	require.Contains(t, out, "1\n    no test fails (in this program)\n")
	require.Contains(t, out, "3 programs; tests fail for 2,")
	mistakes = t.TempDir()
	for name, path := range map[string]string{"1": "math/rand", "2": "math/rand/v2"} { // they do not compile together
		random := strings.NewReplacer(`import "sync"`, `import ("sync"; "`+path+`")`,
			"c.sum += n", "c.sum += rand.Int()")
		write(name, random.Replace(text))
	}
	_, out = survey(0)
	require.Contains(t, out, "2 programs; tests fail for 2,")
	mistakes = ""

	file := course.Path(ReasonsFile(lab))
	require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o755))
	const reasons = "Counter.Add\tif n < 0\tNobody adds a negative number.\nCounter.Add\tn = 0\tAs above.\n"
	require.NoError(t, os.WriteFile(file, []byte(reasons), 0o644))
	unexplained, _ = survey(0)
	require.Zero(t, unexplained)
	unexplained, _ = survey(100)
	require.Less(t, unexplained, all, "the reasons also hold for changes of these statements")
	check := checkOf(t, course, new(strings.Builder))
	require.NoError(t, check.reasons(t.Context()))
	require.NoError(t, os.WriteFile(file, []byte("Counter.Add\t*\tNobody calls it.\n"), 0o644))
	require.NoError(t, check.reasons(t.Context()))
	require.NoError(t, os.WriteFile(file, []byte("Counter.Add\tn < 0 → n <= 0\tZero changes nothing.\n"), 0o644))
	require.NoError(t, check.reasons(t.Context()))
	require.NoError(t, os.WriteFile(file, []byte("Counter.Add\tn < 7 → n <= 7\tIt is gone.\n"), 0o644))
	require.ErrorContains(t, check.reasons(t.Context()), "Counter.Add no longer contains the statement")
	require.NoError(t, os.WriteFile(file, []byte(reasons+"Counter.Add\tc.sum--\tIt is gone.\n"), 0o644))
	require.ErrorContains(t, check.reasons(t.Context()), `Counter.Add no longer contains the statement or change "c.sum--"`)
	require.NoError(t, os.WriteFile(file, []byte("Counter.Add c.sum--\n"), 0o644))
	require.ErrorContains(t, check.reasons(t.Context()), "line 1 must have three tab-separated fields")
}
