package trial

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/handin"
	"distlabs/grader/marks"
)

// If a submission uses a function that the grader's version of Go does not have, the message names this version.
func TestVersionInCompileErrors(t *testing.T) {
	course := toyCourse(t)
	sub := &handin.Submission{Student: "ada", Files: map[string][]byte{"counter.go": []byte("package toy\n")}}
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
	o, err := course.RunOnce(t.Context(), bin, marks.Test{Name: "TestGreets0B"}, marks.Shot{})
	require.NoError(t, err)
	require.Equal(t, marks.Pass, o.Verdict, o.Failures)
}
