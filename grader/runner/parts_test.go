package runner

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/marks"
)

// A file with forbidden code costs only the parts that need it.
func TestARefusedFileCostsWhatNeedsIt(t *testing.T) {
	skipInMakeTest(t)
	course := toyCourse(t)
	lab := &course.Labs[0]
	const refused = `package toy

var count int

type Counter struct{}

func (c *Counter) Add() int { count++; return count }

func hello() string { return Greeting }
`
	for _, tc := range []struct {
		name, greet string
		kept        []string // nil if nothing is graded
	}{
		{
			name:  "the other file needs nothing of it",
			greet: "package toy\n\nfunc Greet(name string) string { return Greeting + name }\n",
			kept:  []string{"greet.go"},
		},
		{
			name:  "the other file needs it",
			greet: "package toy\n\nfunc Greet(name string) string { return hello() + name }\n",
		},
		{
			name:  "the other file is refused, too",
			greet: "package toy\n\nimport _ \"unsafe\"\n\nfunc Greet(name string) string { return name }\n",
		},
	} {
		t.Run(tc.name, func(t *testing.T) {
			sub := intake.Of("ada", map[string][]byte{"counter.go": []byte(refused), "greet.go": []byte(tc.greet)})
			warnings, err := course.VetParts(t.Context(), sub, lab)
			if tc.kept == nil {
				var rejection *marks.Rejection
				require.ErrorAs(t, err, &rejection)
				require.Equal(t, marks.CauseLint, rejection.Cause)
				require.Len(t, sub.Files, 2, "nothing is taken out")
				return
			}
			require.NoError(t, err)
			require.Contains(t, warnings[0], "counter.go:3: PackageState")
			require.NotContains(t, sub.Files, "counter.go")
			require.Contains(t, sub.Files, "greet.go")
			require.Equal(t, []string{"counter.go"}, sub.StandIns)
			require.Equal(t, "counter.go", sub.LeftOut[0].Path)
		})
	}
}

// A file that does not compile costs only the parts that need it.
func TestAFileThatDoesNotCompileCostsWhatNeedsIt(t *testing.T) {
	skipInMakeTest(t)
	course := toyCourse(t)
	lab := &course.Labs[0]
	const greets = "package toy\n\nfunc Greet(name string) string { return Greeting + name }\n"
	for _, tc := range []struct {
		name, counter, greet string
		kept                 bool
	}{
		{
			name:    "a typing error",
			counter: "package toy\n\ntype Counter struct{}\n\nfunc (c *Counter) Add() int { retrun 1 }\n",
			greet:   greets,
			kept:    true,
		},
		{
			name:    "an unknown name",
			counter: "package toy\n\ntype Counter struct{}\n\nfunc (c *Counter) Add() int { return one }\n",
			greet:   greets,
			kept:    true,
		},
		{
			name:    "another file needs it",
			counter: "package toy\n\nfunc hello() string { return one }\n",
			greet:   "package toy\n\nfunc Greet(name string) string { return hello() + name }\n",
		},
		{
			name:    "a method is missing, so that only the tests do not compile",
			counter: "package toy\n\ntype Counter struct{}\n",
			greet:   greets,
		},
	} {
		t.Run(tc.name, func(t *testing.T) {
			sub := intake.Of("ada", map[string][]byte{"counter.go": []byte(tc.counter), "greet.go": []byte(tc.greet)})
			_, err := course.VetParts(t.Context(), sub, lab)
			if err == nil {
				err = course.compiles(t.Context(), sub, lab)
			}
			if rejection := new(marks.Rejection); errors.As(err, &rejection) {
				_, err = course.Rest(t.Context(), sub, lab, rejection)
			}
			if !tc.kept {
				var rejection *marks.Rejection
				require.ErrorAs(t, err, &rejection)
				require.Equal(t, marks.CauseCompile, rejection.Cause)
				require.Len(t, sub.Files, 2)
				return
			}
			require.NoError(t, err)
			require.NotContains(t, sub.Files, "counter.go")
			require.Equal(t, []string{"counter.go"}, sub.StandIns)
			require.Equal(t, "it does not compile; the rest was graded without it", sub.LeftOut[0].Why)
		})
	}
}

// If a file only lacks one that was left out, the report says so, and shows no error in it.
func TestAFileThatNeedsOneThatWasLeftOut(t *testing.T) {
	skipInMakeTest(t)
	course := toyCourse(t)
	lab := &course.Labs[0]
	sub := intake.Of("ada", map[string][]byte{
		"counter.go": []byte("package toy\n\ntype Counter struct{ n int }\n\n" +
			"func NewCounter() *Counter { return new(Counter) }\n\n" +
			"func (c *Counter) Add(n int) { c.n += n }\n\nfunc (c *Counter) Value() int { return c.n }\n"),
		"greet.go": []byte("package toy\n\nfunc Greet(name string) string { return hello() + name }\n\n" +
			"func hand() {}\n"),
		"wave.go":  []byte("package toy\n\nfunc wave() { hand() }\n"),
		"hello.go": []byte("package toy\n\nfunc hello() string { return one }\n"),
	})
	rejection := new(marks.Rejection)
	require.ErrorAs(t, course.compiles(t.Context(), sub, lab), &rejection)
	warnings, err := course.Rest(t.Context(), sub, lab, rejection)
	require.NoError(t, err)
	grade := marks.Score(lab, sub.Submitted(), marks.Plan{}, warnings, nil, nil)
	require.Equal(t, []marks.Refused{
		{Path: "hello.go", Cause: marks.CauseCompile, Lines: []string{"hello.go:3:30: undefined: one"}},
		{Path: "greet.go", Cause: marks.CauseCompile, Needs: "hello.go"},
		{Path: "wave.go", Cause: marks.CauseCompile, Needs: "hello.go"},
	}, grade.Refused())
	require.Empty(t, grade.OtherWarnings())
	require.Contains(t, grade.Refused()[1].String(), "greet.go does not compile without hello.go")
}
