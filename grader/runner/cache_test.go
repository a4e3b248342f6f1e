//go:build unix

package runner

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/internal/fault"
)

// A private cache would need minutes to compile a suite. So a stand-in for the go command compiles three tiny packages
// instead, which don't need the standard library.
func TestADamagedCacheIsNotTheStudentsFault(t *testing.T) {
	course := &Course{Root: t.TempDir()}
	write := func(name, text string) {
		require.NoError(t, os.MkdirAll(filepath.Dir(course.Path(name)), 0o755))
		require.NoError(t, os.WriteFile(course.Path(name), []byte(text), 0o644))
	}
	write("go.mod", "module m\n")
	write("given/a.go", "package given\nvar N int")
	write("lab/a.go", "package lab\nfunc Twice(n int) int { return 2 * n }")
	t.Setenv("GOCACHE", t.TempDir())
	out, err := course.Go(t.Context(), "list", "-export", "-f", "{{.Export}}", "./lab", "./given").Output()
	require.NoError(t, err)
	entry, _, _ := strings.Cut(string(out), "\n")
	intact, err := os.ReadFile(entry)
	require.NoError(t, err)
	zerosFrom := func(n int) []byte { return slices.Concat(intact[:n], make([]byte, len(intact)-n)) }

	original, err := exec.LookPath("go")
	require.NoError(t, err)
	unreliable(t, "go")(1, 100,
		`case "$*" in *" -work "*) work=-work;; esac; exec '`+original+`' build $work -o suite.a ./suite`)
	builds := 0
	compile := func(cached []byte, function string) error {
		builds++
		write("suite/a.go", fmt.Sprintf(`package suite; import ("m/given"; "m/lab"); var N%d = lab.%s(given.N)`,
			builds, function))
		require.NoError(t, os.WriteFile(entry, cached, 0o644))
		output, err := course.compile(t.Context(), "suite", course.Path("suite.a"), "", false)
		require.NotContains(t, output, "WORK=")
		return err
	}

	require.NoError(t, compile(intact, "Twice"))
	require.ErrorIs(t, compile(intact, "Missing"), errDoesNotCompile)
	require.NoError(t, compile(intact[:len(intact)/2], "Twice"), "Go recompiles a truncated entry")
	for _, n := range []int{0, len(intact) * 3 / 4} { // the compiler doesn't notice the second
		err := compile(zerosFrom(n), "Twice")
		require.True(t, fault.Is(err), "zeros from byte %d: %v", n, err)
		require.ErrorContains(t, err, "m/lab. Run go clean -cache")
		require.NoFileExists(t, course.Path("suite.a"))
	}
	require.Contains(t, computersFault("a.go:2:8: could not import m/lab (can't find export data (EOF))"), cacheAdvice)
}

// Go also caches an index of each package's files. If that is damaged, Go says that a standard package doesn't exist.
func TestADamagedIndexIsNotTheStudentsFault(t *testing.T) {
	course := &Course{Root: t.TempDir()}
	cache := t.TempDir()
	t.Setenv("GOCACHE", cache)
	require.NoError(t, os.WriteFile(course.Path("go.mod"), []byte("module m\n"), 0o644))
	importing := func(path string) (output string) {
		require.NoError(t, os.WriteFile(course.Path("a.go"), fmt.Appendf(nil, "package a; import _ %q", path), 0o644))
		out, _ := course.Go(t.Context(), "list", "-deps", "-f", "{{/* only errors */}}", ".").CombinedOutput()
		return string(out)
	}

	require.Empty(t, importing("container/ring"))
	for _, mistake := range []string{"container", "container/rings"} {
		require.Empty(t, computersFault(importing(mistake)), mistake)
	}

	entries, err := filepath.Glob(filepath.Join(cache, "*", "*-d"))
	require.NoError(t, err)
	for _, entry := range entries {
		intact, err := os.ReadFile(entry)
		require.NoError(t, err)
		if strings.Contains(string(intact), "ring.go") {
			require.NoError(t, os.WriteFile(entry, make([]byte, len(intact)), 0o644))
		}
	}
	require.Contains(t, computersFault(importing("container/ring")), cacheAdvice)
	require.Contains(t, computersFault("corrupt index\n"), cacheAdvice)
}
