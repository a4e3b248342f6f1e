package runner

import (
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/marks"
	"distlabs/labrpc/result"
)

// If a submission uses a function that the grader's version of Go does not have, the message names this version.
func TestVersionInCompileErrors(t *testing.T) {
	course := toyCourse(t)
	sub := &intake.Submission{Student: "ada", Files: map[string][]byte{"counter.go": []byte("package toy\n")}}
	suite, err := course.Build(&course.Labs[0], sub, course.Labs[0].Hidden(), t.TempDir())
	require.NoError(t, err)
	lines := suite.compileErrors("# toycourse\nlab0-toy/counter.go:3:15: undefined: strings.Newest\n")
	require.Len(t, lines, 2)
	require.Contains(t, lines[1], "The grader compiles with go1.")
	require.Contains(t, lines[1], "strings.Newest")
	require.Len(t, suite.compileErrors("lab0-toy/counter.go:3:15: undefined: own\n"), 1)
}

// A function may differ from its stub as long as the tests can call it.
func TestOtherSignature(t *testing.T) {
	course := toyCourse(t)
	const variadic = "package toy\n\nfunc Greet(name string, more ...string) string { return Greeting + name }\n"
	suite := suiteOf(t, course, "greet.go", variadic)
	bin, err := suite.Binary(t.Context(), false)
	require.NoError(t, err)
	o, err := course.RunOnce(t.Context(), bin, marks.Test{Name: "TestGreets0B"}, marks.RunConfig{})
	require.NoError(t, err)
	require.Equal(t, marks.Pass, o.Verdict, o.Failures)
}

// A program that compiles only with fewer changes is built that way.
func TestFallbackOfTheRewriting(t *testing.T) {
	if testing.Short() {
		t.Skip("compiles a lab")
	}
	root, err := filepath.Abs(filepath.Join("..", ".."))
	require.NoError(t, err)
	course := &Course{Root: root, Main: "distlabs/labrpc/simtest"}
	lab := &marks.Lab{Dir: "lab1-clocks", Limits: toyCourse(t).Labs[0].Limits}
	for _, c := range []struct {
		name, text string
		note       bool
	}{
		{"seeded", `import "time"; func wait(c chan int) int { time.Sleep(1); return<-c }`, false},
		{"pauses", `import (. "time"; "time"); var _ *Timer = (*time.Timer)(nil)`, false},
		{"unchanged", `import ("sync"; again "sync"); var _ *again.Mutex = new(sync.Mutex)`, true},
	} {
		files, err := course.Reference(lab)
		require.NoError(t, err)
		files["more.go"] = []byte("package clocks; " + c.text)
		suite, err := course.Build(lab, intake.Of("ada", files), lab.Hidden(), t.TempDir())
		require.NoError(t, err)
		bin, err := suite.Binary(t.Context(), false)
		require.NoError(t, err, c.name)
		o, err := course.RunOnce(t.Context(), bin, marks.Test{Name: "TestLamportRules1C"}, marks.RunConfig{Seed: 1, Processors: 1})
		require.NoError(t, err)
		require.Equal(t, marks.Pass, o.Verdict, o.Failures)
		noted := slices.ContainsFunc(o.Notes, func(n marks.Note) bool { return n.Rule == result.NoPauses })
		require.Equal(t, c.note, noted, c.name)
	}
}

func TestWhoIsBlamedForABuildError(t *testing.T) {
	const heading = "# distlabs/grader/hidden/lab1-clocks.test\n"
	for output, isStudents := range map[string]bool{
		"lab1-clocks/lamport.go:3:1: syntax error":                               true,
		"lab1-clocks/lamport.test.go:3:16: undefined: missing":                   true,
		"./my.test-2.go:3:16: undefined: missing":                                true,
		"found packages clocks (a.go) and main (b.go)":                           true,
		"distlabs/lab1-clocks.New: relocation target runtime.gone not defined":   true,
		"too much data, last section SNOPTRBSS (3221329704, over 2e+09 bytes)":   true,
		`compile: version "go1.26.9" does not match go tool version "go1.26.8"`:  false,
		"distlabs/grader/hidden/lab1-clocks.test: /home/ta/.go/link: exit 1":     false,
		"panic: bad index\n\nmain.main()\n\tcmd/link/internal/ld/main.go:7 +0x5": false,
	} {
		require.Equal(t, isStudents, blamesCode(heading+output+"\n", []string{"lab1-clocks"}), output)
	}
}
