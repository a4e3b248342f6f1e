package skip

import (
	"go/ast"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/ci"
	"distlabs/labrpc/course"
	"distlabs/labrpc/source"
	"distlabs/labrpc/tool/attempt"
)

const (
	marker = "\n// Your code here (1A, 1B).\n"
	stub   = "func Less(a, b int) bool {" + marker + "return false }\n"
	solved = "func Less(a, b int) bool { return a < b }\n"
	helper = "func (c *Clock) Describe() string { return name(c) }\n"
)

// newCourse writes a course whose lab has this code next to one stub, and returns its folder.
func newCourse(t *testing.T, code string) string {
	const wrapper = "func Make() *Clock { return MakeWith(1) }\n"
	root := t.TempDir()
	for name, text := range map[string]string{
		"lab1-toy/less.go":                 code,
		"lab1-toy/clock.go":                wrapper + "func MakeWith(n int) *Clock {" + marker + "return &Clock{} }",
		"lab1-toy/a_test.go":               "func TestPublic1A(t *testing.T) { toy.Less(1, 2); toy.Make() }",
		"solutions/lab1-toy/all.go":        solved + helper + wrapper,
		"grader/hidden/lab1-toy/b_test.go": "func TestSecret1A(t *testing.T) {}",
	} {
		require.NoError(t, os.MkdirAll(filepath.Dir(filepath.Join(root, name)), 0o755))
		require.NoError(t, os.WriteFile(filepath.Join(root, name), []byte("package toy\n"+text), 0o644))
	}
	return root
}

func TestOnlyStubsAreUntouched(t *testing.T) {
	for name, code := range map[string]string{
		"a stub":                        stub,
		"other placeholders":            "func Start() (int, api.ID) {" + marker + "return -1, api.Nobody }",
		"a private helper":              stub + "func logf(s string) { println(s) }",
		"an exported helper":            stub + "func (c *Clock) Dump() { println(c) }",
		"a helper in the reference too": stub + helper,
	} {
		require.True(t, untouched(newCourse(t, code), "lab1-toy"), name)
	}
	for name, code := range map[string]string{
		"code below the marker": strings.Replace(stub, "false", "a > b", 1),
		"a constant answer":     strings.Replace(stub, "false", "true", 1),
		"a variable's field":    "var last T\n" + strings.Replace(stub, "false", "last.less", 1),
		"no marker":             "func Less(a, b int) bool { return a > b }",
		"the reference's code":  solved,
		"a syntax error":        "func {",
	} {
		root := newCourse(t, code)
		require.False(t, untouched(root, "lab1-toy"), name)
		require.NoError(t, os.RemoveAll(filepath.Join(root, "solutions")))
		require.False(t, untouched(root, "lab1-toy"), "%s, without the reference", name)
	}
}

// Our stubs are untouched until any one of their functions is replaced with the reference's.
func TestEachStubOfTheCourseIsRecognised(t *testing.T) {
	ci.Editorial(t) // somebody may be solving the labs in this checkout
	if testing.Short() {
		t.Skip("reads the references")
	}
	labs, err := course.Labs("../..")
	require.NoError(t, err)
	for _, lab := range labs {
		stubs, solution := readCode("../..", lab), readCode("../../solutions", lab)
		isTested := namedByTests("../..", lab)
		require.False(t, attempt.Work{Lab: lab, Files: stubs, Solutions: solution}.HasCode(isTested), lab)
		require.False(t, isTested("Logf"), "an instructor may add this helper to %s", lab)
		written := functionsIn(solution)
		for name, text := range functionsIn(stubs) {
			if !strings.Contains(text, "Your code here") || strings.HasSuffix(written[name], "{}") {
				continue
			}
			work := attempt.Work{Lab: lab, Files: maps.Clone(stubs), Solutions: solution}
			for file, code := range stubs {
				work.Files[file] = []byte(strings.Replace(string(code), text, written[name], 1))
			}
			if !work.HasCode(isTested) {
				t.Errorf("%s: go test would skip this code:\n%s", lab, written[name])
			}
		}
	}
}

// functionsIn returns the text of each function, by name.
func functionsIn(files map[string][]byte) map[string]string {
	texts := make(map[string]string)
	p := source.New(files)
	for _, file := range p.Syntax {
		text := files[p.Set.File(file.FileStart).Name()]
		for _, d := range file.Decls {
			if f, ok := d.(*ast.FuncDecl); ok {
				texts[source.FuncName(f)] = string(text[f.Pos()-file.FileStart : f.End()-file.FileStart])
			}
		}
	}
	return texts
}

// TestMain lets this program stand in for a lab's tests.
func TestMain(m *testing.M) {
	switch os.Getenv("SKIP_TEST_FOLDER") {
	case "lab1-toy":
		Public(m)
	case "grader/hidden/lab1-toy":
		Hidden(m)
	default:
		m.Run()
	}
}

func TestSelectedHiddenTestsNeverPassWithoutRunning(t *testing.T) {
	require.Empty(t, os.Getenv("SKIP_TEST_FOLDER"), "the stand-in must skip this test")
	const public, hidden = "lab1-toy", "grader/hidden/lab1-toy"
	root := newCourse(t, stub)
	program, err := os.Executable()
	require.NoError(t, err)
	for _, tc := range []struct {
		flags   string
		failsIn []string
	}{
		{"", nil},
		{"-test.run=^$", nil},
		{"-test.run=Other/Secret", nil},
		{"-test.run=Secret -test.list=.", nil},
		{"-test.run=Secret -test.skip=1A", nil},
		{"-test.run=1A", []string{hidden}},
		{"-test.run=^TestSecret1A$/seed", []string{public, hidden}},
		{"-test.run=Other/x|(Secret|Rare)", []string{public, hidden}},
		{"-test.run=Secret -test.skip=1A/seed", []string{public, hidden}},
	} {
		for _, folder := range []string{public, hidden} {
			cmd := exec.Command(program, strings.Fields(tc.flags)...)
			cmd.Dir = filepath.Join(root, folder)
			cmd.Env = append(cmd.Environ(), "SKIP_TEST_FOLDER="+folder)
			out, err := cmd.CombinedOutput()
			require.Equal(t, slices.Contains(tc.failsIn, folder), err != nil, "%s in %s: %s", tc.flags, folder, out)
			if err != nil {
				require.Contains(t, string(out), "make test LAB=lab1-toy TEST=TestSecret1A SOLUTIONS=1\n")
			}
		}
	}
}
