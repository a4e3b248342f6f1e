package labcheck

import (
	"bytes"
	"go/ast"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/runner"
	"distlabs/grader/runner/runnertest"
	"distlabs/labrpc/source"
)

// The check fails if a test needs a part on which its own part does not build. The output names the
// test and the finished parts.
func TestPartsNeedNoOthers(t *testing.T) {
	runnertest.Slow(t)
	course := runnertest.CopyOfToy(t)
	suite := filepath.Join(course.Root, "grader/hidden/lab0-toy/toy_test.go")
	text, err := os.ReadFile(suite)
	require.NoError(t, err)
	change := func(old, new string) {
		text = bytes.Replace(text, []byte(old), []byte(new), 1)
		require.NoError(t, os.WriteFile(suite, text, 0o644))
	}
	parts := func() (string, error) {
		var out strings.Builder
		check := checkOf(t, course, &out)
		check.slots = runner.NewSlots(check.Jobs)
		err := check.parts(t.Context())
		return out.String(), err
	}
	const old, greets = `"after Add(2) and Add(3) the counter shows %d", got)`, `toy.Greet("") == ""`
	change("if got := c.Value(); got != 5", "if got := c.Value(); got != 5 || "+greets)
	out, err := parts()
	require.EqualError(t, err, "lab0-toy: tests fail on a program that implements only the part and its prerequisites: 0A")
	require.Regexp(t, `(?m)^  with only 0A: TestCountsUp0A, seed \d+: Counts `, out)
	require.Contains(t, out, "parts: 1 of 2 earn all their points without the others")

	// The table can say that one test uses more than its part does.
	course.Labs[0].Parts[0].Tests[0].On = "0B"
	out, err = parts()
	require.NoError(t, err, out)
	require.Contains(t, out, "parts: 2 of 2 earn")
}

func TestPartialsOfALabThatStandsOnAnother(t *testing.T) {
	course := runnertest.Toy(t)
	till := &course.Labs[1]
	partials, err := partialsOf(course, till)
	require.NoError(t, err)
	require.Equal(t, []partial{{
		part:  "1A",
		parts: []string{"0A", "1A"},
		tests: till.Parts[0].Tests,
	}, {
		part:  "1B",
		parts: []string{"0B", "1B"},
		tests: till.Parts[1].Tests,
	}}, partials)

	till.Parts[1].On = []string{"1A"}
	till.Parts[1].Tests[0].On = "0B"
	partials, err = partialsOf(course, till)
	require.NoError(t, err)
	require.Equal(t, partial{
		part:  "1B",
		parts: []string{"0A", "1A", "1B"},
		tests: till.Parts[0].Tests,
	}, partials[1], "with the tests of the part before")
	require.Equal(t, partial{
		part:  "1B",
		parts: []string{"0A", "0B", "1A", "1B"},
		tests: till.Parts[1].Tests,
	}, partials[2])

	till.Parts[1].On = []string{"9Z"}
	_, err = partialsOf(course, till)
	require.EqualError(t, err, `"9Z" is not a part of lab1-till or lab0-toy; choose from: 0A, 0B, 1A, 1B`)
}

// A recipe removes the code for a missing part from functions that remain.
func TestWithoutRecipes(t *testing.T) {
	course := runnertest.CopyOfToy(t)
	dir := filepath.Join(course.Root, "solutions/lab0-toy/parts")
	require.NoError(t, os.MkdirAll(dir, 0o755))
	recipe := "No sum.\n\n-- counter.go: old --\n\tc.sum += n\n-- counter.go: new --\n"
	require.NoError(t, os.WriteFile(filepath.Join(dir, "0B-1A.without"), []byte(recipe), 0o644))
	for parts, adds := range map[string]bool{"0A": false, "0A 0B": true, "0A 1A": true, "0A 0B 1A 1B": true} {
		files, err := withParts(course, &course.Labs[1], strings.Fields(parts))
		require.NoError(t, err)
		require.Equal(t, adds, strings.Contains(string(files["lab0-toy/counter.go"]), "c.sum += n"), parts)
	}
}

func TestPutStubs(t *testing.T) {
	stubs := map[string][]byte{"a.go": []byte(`package a

import "io"

// T is a type.
type T struct{}

// One is for two parts.
func (t *T) One() {
	// Your code here (1A, 1B).
}

// Two is for one.
func (t *T) Two() error {
	// Your code here (1B).
	return io.EOF
}
`)}
	solution := map[string][]byte{"b.go": []byte(`package a

import (
	"errors"
	"math/rand/v2"
)

// T is a type.
type T struct{ n int }

// One is for two parts.
func (t *T) One() { t.n = rand.Int() }

// Two is for one.
func (t *T) Two() error { return errors.New("no") }
`)}
	files, err := putStubs(solution, stubs, []string{"1A"})
	require.NoError(t, err)
	require.Equal(t, `package a

import "io"

// Two is for one.
func (t *T) Two() error {
	// Your code here (1B).
	return io.EOF
}
`, string(files["stub_a.go"]))
	require.Equal(t, `package a

import (
	"math/rand/v2"
)

// T is a type.
type T struct{ n int }

// One is for two parts.
func (t *T) One() { t.n = rand.Int() }
`, string(files["b.go"]))

	files, err = putStubs(solution, stubs, []string{"1B"})
	require.NoError(t, err)
	require.Equal(t, solution, files)

	_, err = putStubs(nil, stubs, []string{"1A"})
	require.EqualError(t, err, "the solution does not declare T.Two")
}

// Each stub that students complete names parts in the table of labs. All other functions are the
// same as in the reference.
func TestStubsNameTheirParts(t *testing.T) {
	runnertest.Slow(t) // reads all references
	course := theCourse(t)
	known := make(map[string]bool)
	for _, lab := range course.Labs {
		for _, part := range lab.Parts {
			known[part.Name] = true
		}
	}
	for i := range course.Labs {
		lab := &course.Labs[i]
		stubs, err := course.StubsOf(lab)
		require.NoError(t, err)
		reference, err := course.Reference(lab)
		require.NoError(t, err)
		all := slices.Concat(slices.Collect(maps.Values(reference))...)
		for name, text := range stubs {
			stub, err := parseSource(name, text)
			require.NoError(t, err)
			for _, decl := range stub.Decls {
				f, ok := decl.(*ast.FuncDecl)
				if !ok {
					continue
				}
				parts := runner.PartsOf(stub.File, f)
				if parts == nil {
					code := string(text[f.Pos()-stub.FileStart : f.End()-stub.FileStart])
					require.Contains(t, string(all), code, "%s/%s: %s names no part", lab.Dir, name, source.FuncName(f))
				}
				for _, part := range parts {
					require.True(t, known[part], "%s/%s: %s is for %s, which is no part",
						lab.Dir, name, source.FuncName(f), part)
				}
			}
		}
	}
}
