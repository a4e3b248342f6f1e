package runner

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"maps"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
)

// Each solution in a shared binary runs as it does alone, and its stack traces have the places in
// its own files.
func TestCopiesShareABinary(t *testing.T) {
	course := toyCourse(t)
	lab := course.Labs[0].Plain()
	base, err := course.Reference(lab)
	require.NoError(t, err)
	with := func(old, new string) map[string][]byte {
		files := maps.Clone(base)
		text := strings.Replace(string(files["counter.go"]), old, new, 1)
		require.NotEqual(t, string(files["counter.go"]), text)
		files["counter.go"] = []byte(text)
		return files
	}
	suite, held, err := course.BuildShared(lab, base, map[string]map[string][]byte{
		"counts-calls": with("c.sum += n", "c.sum++"),
		"panics":       with("c.sum += n", "panic(n)"),
		"same":         with("Add adds n.", "Add adds n to the sum."),
		"begins":       with("// Add adds n.", "func init() { panic(1) }\n"),
		"another-type": with("Value() int", "Value() any"),
	}, lab.Hidden(), t.TempDir())
	require.NoError(t, err)
	require.Equal(t, []string{"counts-calls", "panics", "same"}, held)
	run := func(name string) marks.Outcome {
		bin, err := suite.Solution(name, t.TempDir()).Binary(t.Context(), false)
		require.NoError(t, err)
		o, err := course.RunOnce(t.Context(), bin, lab.Parts[0].Tests[0], marks.RunConfig{Seed: 1, Processors: 1})
		require.NoError(t, err)
		return o
	}
	require.Equal(t, marks.Pass, run("same").Verdict)
	require.Equal(t, "Counts", run("counts-calls").Failures[0].Rule)
	panicked := run("panics").Failures[0]
	require.Equal(t, "Panic", panicked.Rule)
	line := 1 + strings.Count(strings.Split(string(base["counter.go"]), "c.sum += n")[0], "\n")
	require.Contains(t, panicked.Detail, "at counter.go:"+strconv.Itoa(line)+" in (*Counter).Add")
}

// A result that is assigned with := is a new variable in the block of another body.
func TestResultsInASharedBinary(t *testing.T) {
	const reads = `package p

func Two() (int, bool) { return 1, true }

func Get() (n int, ok bool) {
	m, ok := Two()
	if !ok {
		return 0, false
	}
	return m, true
}
`
	merge := func(base, old, new string) (text []byte, shared bool) {
		file, err := parseSource([]byte(base))
		require.NoError(t, err)
		merged := map[string]*mergedFile{"p.go": newMergedFile(file)}
		shared = addSolution(merged, "other", map[string][]byte{"p.go": []byte(strings.Replace(base, old, new, 1))})
		return merged["p.go"].source("/p.go"), shared
	}
	text, shared := merge(reads, "if !ok {", "if m > 1 {")
	require.True(t, shared)
	requireCompiles(t, text)
	_, shared = merge(strings.Replace(reads, "return 0, false", "return", 1), "if !ok {", "if m > 1 {")
	require.False(t, shared, "the compiler refuses a return without values where a result has been declared again")
}

// Two solutions cannot share a binary if they differ in more than the bodies of functions and further fields,
// or if both have a label in a function.
func TestWhatCanBeShared(t *testing.T) {
	const base = `package p

import "os"

type T struct{ n int }

type point struct{ x, y int }

type Args struct{ N int }

type Reply struct{}

func (t *T) Add() { t.n++ }

func Get() int {
l:
	for {
		break l
	}
	return os.Getpid()
}
`
	for _, tc := range []struct {
		old, new string
		shared   bool
	}{
		{"t.n++", "t.n--", true},
		{"import \"os\"", "// A comment.\nimport (\n\t\"errors\"\n\t\"os\"\n)", true},
		{"n int", "n int64", false},
		{"n int", "m []string; n, k int", true},
		{"n int", "m int", false},
		{"n int", "n, M int", false},
		{"n int", "n int; error", false},
		{"x, y int", "y, x int", false},
		{"N int", "N, m int", false},
		{"struct{}", "struct{ m int }", false},
		{"Add()", "Add(n int)", false},
		{"os.Getpid()", "0", false},
		{"func Get", "func More() {}\n\nfunc Get", false},
	} {
		file, err := parseSource([]byte(base))
		require.NoError(t, err)
		merged := map[string]*mergedFile{"p.go": newMergedFile(file)}
		changed := strings.Replace(base, tc.old, tc.new, 1)
		require.NotEqual(t, base, changed)
		require.Equal(t, tc.shared, addSolution(merged, "other", map[string][]byte{"p.go": []byte(changed)}), tc.new)
		if tc.shared {
			_, err = parseSource(merged["p.go"].source("/p.go"))
			require.NoError(t, err)
		}
	}
}

// Solutions may add the same field, but not different fields with the same name.
func TestFieldsInASharedBinary(t *testing.T) {
	const base = "package p\n\ntype T struct {\n\tn int\n}\n\nfunc (t *T) Add() { t.n++ }\n"
	file, err := parseSource([]byte(base))
	require.NoError(t, err)
	merged := map[string]*mergedFile{"p.go": newMergedFile(file)}
	add := func(name, fields, body string) bool {
		text := strings.NewReplacer("n int", "n int\n"+fields, "t.n++", body).Replace(base)
		return addSolution(merged, name, map[string][]byte{"p.go": []byte(text)})
	}
	require.True(t, add("counts", "calls int", "t.calls++"))
	require.True(t, add("remembers", "calls int\nlast struct {\nn int\nok bool\n}", "t.last.n = t.calls"))
	require.False(t, add("lists", "done bool\ncalls []int", "t.calls = nil"))
	require.True(t, add("ends", "done chan int", "close(t.done)"), "a solution that was refused has added nothing")
	requireCompiles(t, merged["p.go"].source("/p.go"))
}

func requireCompiles(t *testing.T, merged []byte) {
	t.Helper()
	set := token.NewFileSet()
	file, err := parser.ParseFile(set, "p.go", append(merged, "\nvar graderSolution string\n"...), 0)
	require.NoError(t, err)
	_, err = new(types.Config).Check("p", set, []*ast.File{file}, nil)
	require.NoError(t, err)
}
