package labcheck

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/internal/format"
	"distlabs/grader/marks/markstest"
	"distlabs/grader/runner/runnertest"
)

// soakOn runs a soak as a new process would, which has only the stored progress.
func soakOn(ctx context.Context, s *Soak, p format.Progress) (string, error) {
	var out strings.Builder
	next := &Soak{
		Course:   s.Course,
		Lab:      s.Lab,
		Runs:     s.Runs,
		After:    s.After,
		Race:     s.Race,
		Tests:    s.Tests,
		Jobs:     s.Jobs,
		Dir:      s.Dir,
		Out:      &out,
		Progress: p,
	}
	err := next.Run(ctx)
	return out.String(), err
}

// stopper stops a soak after its first row.
type stopper struct {
	format.Silent
	stop context.CancelFunc
}

func (s stopper) Done(int) { s.stop() }

// An interrupted soak continues where it was. After a change of the code it starts again.
func TestSoakGoesOn(t *testing.T) {
	runnertest.Slow(t)
	course := runnertest.CopyOfToy(t)
	s := &Soak{Course: course, Lab: &course.Labs[0], Runs: groupSeeds + 10, Jobs: 1, Dir: t.TempDir()}
	ctx, cancel := context.WithCancel(t.Context())
	out, err := soakOn(ctx, s, stopper{stop: cancel})
	require.ErrorIs(t, err, context.Canceled)
	require.Equal(t, "lab0-toy, plain: 50 of 180 runs are done and 0 failed; rerun the same command to continue\n",
		out)

	const all = "lab0-toy, plain: 180 of 180 runs passed (60 for each of 3 tests)\n"
	out, err = soakOn(t.Context(), s, format.Silent{})
	require.NoError(t, err)
	require.Equal(t, "50 of 180 runs are done\n"+all, out)
	out, err = soakOn(t.Context(), s, format.Silent{})
	require.NoError(t, err)
	require.Equal(t, "180 of 180 runs are done\n"+all, out)

	greet := filepath.Join(course.Root, "solutions/lab0-toy/greet.go")
	wrong := []byte("package toy\n\nfunc Greet(name string) string { return name }\n")
	require.NoError(t, os.WriteFile(greet, wrong, 0o644))
	out, err = soakOn(t.Context(), s, format.Silent{})
	require.ErrorContains(t, err, "lab0-toy: 60 of 180 runs of the reference failed")
	require.Equal(t, "the code has changed since the last soak, so this soak starts from the beginning\n"+
		"lab0-toy, plain: 120 of 180 runs passed (60 for each of 3 tests)\n", out)
	out, err = soakOn(t.Context(), s, format.Silent{})
	require.ErrorContains(t, err, "60 of 180 runs of the reference failed", "what failed before counts")
	require.Contains(t, out, "180 of 180 runs are done")
}

// A soak of some tests leaves the others for later.
func TestSoakOfAFewTests(t *testing.T) {
	runnertest.Slow(t)
	course := runnertest.CopyOfToy(t)
	s := &Soak{
		Course: course,
		Lab:    &course.Labs[0],
		Runs:   20,
		Jobs:   1,
		Dir:    t.TempDir(),
		Tests:  regexp.MustCompile("^TestGreets"),
	}
	out, err := soakOn(t.Context(), s, format.Silent{})
	require.NoError(t, err)
	require.Equal(t, "lab0-toy, plain: 20 of 20 runs passed (20 for each of 1 tests)\n", out)
	s.Tests = nil
	out, err = soakOn(t.Context(), s, format.Silent{})
	require.NoError(t, err)
	require.Contains(t, out, "20 of 60 runs are done\n")

	s.After = 10
	out, err = soakOn(t.Context(), s, format.Silent{})
	require.NoError(t, err)
	require.Equal(t, "lab0-toy, plain: 60 of 60 runs passed (20 for each of 3 tests, after the first 10)\n",
		out, "other seeds")
}

// listener keeps what is said.
type listener struct {
	format.Silent
	said *strings.Builder
}

func (l listener) Say(format string, args ...any) { fmt.Fprintf(l.said, format+"\n", args...) }

// If a process ends early or does not explain a failure, its runs are made again alone, which shows
// the one that failed.
func TestSoakOfRowsThatDoNotTell(t *testing.T) {
	runnertest.Slow(t)
	for _, tc := range []struct {
		name, file, text string
		race             bool
		passed, says     string
	}{
		{
			name:   "a panic",
			file:   "greet.go",
			text:   "package toy\n\nfunc Greet(name string) string { panic(name) }\n",
			race:   false,
			passed: "20 of 30 runs passed",
			says:   "TestGreets0B, seed 7: Panic: Ada",
		},
		{
			name: "a race",
			file: "counter.go",
			text: "package toy\n\ntype Counter struct{ sum int }\n\n" +
				"func NewCounter() *Counter { return &Counter{} }\n\n" +
				"func (c *Counter) Add(n int) { c.sum += n }\n\nfunc (c *Counter) Value() int { return c.sum }\n",
			race:   true,
			passed: "20 of 30 runs passed",
			says:   "TestCountsForTwo0A, seed 7: DataRace: ",
		},
	} {
		t.Run(tc.name, func(t *testing.T) {
			course := runnertest.CopyOfToy(t)
			file := filepath.Join(course.Root, "solutions/lab0-toy", tc.file)
			require.NoError(t, os.WriteFile(file, []byte(tc.text), 0o644))
			s := &Soak{Course: course, Lab: &course.Labs[0], Runs: 10, Race: tc.race, Jobs: 1, Dir: t.TempDir()}
			var said strings.Builder
			out, err := soakOn(t.Context(), s, listener{said: &said})
			require.ErrorContains(t, err, "10 of 30 runs of the reference failed")
			require.Contains(t, out, tc.passed)
			require.Contains(t, said.String(), tc.says)
			require.Contains(t, said.String(), "reproduce:  go run ./grader replay -lab lab0-toy -test Test")
		})
	}
}

// remembersLast greets well once in a process.
const remembersLast = `package toy

var last string

func Greet(name string) string {
	if last != "" {
		return "you again"
	}
	last = name
	return Greeting + name
}
`

// A run that fails only after others in the same process counts as failed.
func TestSoakOfRunsThatMeetAnother(t *testing.T) {
	runnertest.Slow(t)
	course := runnertest.CopyOfToy(t)
	greet := filepath.Join(course.Root, "solutions/lab0-toy/greet.go")
	require.NoError(t, os.WriteFile(greet, []byte(remembersLast), 0o644))
	s := &Soak{
		Course: course,
		Lab:    &course.Labs[0],
		Runs:   10,
		Jobs:   1,
		Dir:    t.TempDir(),
		Tests:  regexp.MustCompile("^TestGreets"),
	}
	var said strings.Builder
	_, err := soakOn(t.Context(), s, listener{said: &said})
	require.ErrorContains(t, err, "5 of 10 runs of the reference failed")
	require.Contains(t, said.String(), "TestGreets0B, seed 2: Greets: "+
		"Greet(Ada) is \"you again\" (after other runs in the same process; it passes on its own)")
}

// A soak repeats a run that has no verdict.
func TestSoakOfUndecidedRuns(t *testing.T) {
	runnertest.Slow(t)
	for _, tc := range []struct{ test, passed string }{
		{"TestTellsInTheEnd", "lab0-toy, plain: 4 of 4 runs passed"},
		{"TestCannotTell", "lab0-toy, plain: 2 of 4 runs passed"},
	} {
		course := runnertest.CopyOfToy(t)
		lab := markstest.Only(course.Labs[0], tc.test)
		var said strings.Builder
		soak := &Soak{Course: course, Lab: lab, Runs: 2, Jobs: 1, Dir: t.TempDir()}
		out, err := soakOn(t.Context(), soak, listener{said: &said})
		require.Contains(t, out, tc.passed)
		require.Equal(t, tc.test == "TestCannotTell", err != nil)
	}
}

// A soak uses the references of both labs.
func TestSoakOfASet(t *testing.T) {
	course := runnertest.Toy(t)
	soak := &Soak{Course: course, Lab: &course.Labs[1], Runs: 3, Jobs: 1, Dir: t.TempDir()}
	out, err := soakOn(t.Context(), soak, format.Silent{})
	require.NoError(t, err)
	require.Equal(t, "lab1-till, plain: 6 of 6 runs passed (3 for each of 2 tests)\n", out)
}
