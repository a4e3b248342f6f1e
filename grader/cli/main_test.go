package cli

import (
	"context"
	"errors"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/marks/markstest"
	"distlabs/grader/runner"
	"distlabs/grader/runner/runnertest"
	"distlabs/grader/runner/store"
	"distlabs/grader/sandbox"
	"distlabs/labrpc/course"
)

// TestMain also makes the test binary the processes that tests start: the inside of a sandbox, the command grader
// of the scripts, and the jobs of batch_test.go.
func TestMain(m *testing.M) {
	sandbox.BecomeInside()
	if as := os.Getenv("GRADER_TEST_AS"); as != "" {
		helper(as)
		return
	}
	testscript.Main(withToyFolder{m}, map[string]func(){"grader": scriptedGrader})
}

// withToyFolder runs the tests, and then removes their results.
type withToyFolder struct{ *testing.M }

func (m withToyFolder) Run() int {
	// The settings of the instructor who runs the tests must not change their results.
	os.Setenv("DISTLABS_NO_SETTINGS", "1")
	os.Unsetenv("GRADER_SALT")
	os.Unsetenv(store.AddressVariable)

	var err error
	if toyFolder, err = os.MkdirTemp("", "grader-test-"); err != nil {
		panic(err)
	}
	defer os.RemoveAll(toyFolder)
	bin := filepath.Join(toyFolder, "bin")
	if err := errors.Join(os.Mkdir(bin, 0o755), runnertest.Remember(bin, "go", "")); err != nil {
		panic(err)
	}
	os.Setenv("PATH", bin+string(os.PathListSeparator)+os.Getenv("PATH"))
	defer func() { closeToyResults() }()
	return m.M.Run()
}

// runGrader runs the grader with these arguments in this process. It is for tests that cannot be scripts, because
// they change the table of labs or need a simulated platform.
func runGrader(ctx context.Context, course *runner.Course, args ...string) error {
	line := newCommandLine()
	if err := line.parse(line.newParser(), args); err != nil {
		return err
	}
	line.AnyGo = true // the toy course cannot try a version of Go
	return line.run(ctx, func(string) (*runner.Course, error) { return course, nil })
}

// mustRunGrader is like runGrader, but ends the test if the command fails.
func mustRunGrader(t *testing.T, course *runner.Course, args ...string) {
	t.Helper()
	require.NoError(t, runGrader(t.Context(), course, args...), "grader %q", args)
}

// parseCommand returns the command that the arguments select, for tests of one of its steps.
func parseCommand[C any](t *testing.T, args ...string) *C {
	t.Helper()
	line := newCommandLine()
	require.NoError(t, line.parse(line.newParser(), args))
	return line.command.(*C)
}

// toyProgram returns the grader with the labs of the toy course.
func toyProgram() *Program {
	labs := markstest.Toys()
	return &Program{Labs: labs, Limits: labs[0].Limits}
}

// newCommandLine returns an empty command line of toyProgram.
func newCommandLine() *commandLine { return &commandLine{program: toyProgram()} }

// realCourse returns the real course with a made-up table, for tests that need real labs but not their points. The
// table lists the tests of the hidden suites, with one to three points each.
func realCourse(t *testing.T) *runner.Course {
	t.Helper()
	c := &runner.Course{Root: runnertest.Root(t), Main: "distlabs/labrpc/simtest"}
	// Listing the top folder would invalidate the test cache after most git commands, which change the time of .git.
	dirs, err := course.Labs(filepath.Join(c.Root, "grader", "hidden"))
	require.NoError(t, err)
	for _, dir := range dirs {
		lab := marks.Lab{Dir: dir, Title: dir, On: course.Find(dir).On, Tells: marks.TellAll}
		names, err := c.SuiteNames(&lab)
		require.NoError(t, err)
		tests := make(map[string][]marks.Test)
		for i, name := range names {
			part := course.PartOf(dir, name)
			tests[part] = append(tests[part], marks.Test{Name: name, Points: 1 + i%3})
		}
		for _, part := range slices.Sorted(maps.Keys(tests)) {
			lab.Parts = append(lab.Parts, marks.Part{Name: part, Title: "part " + part, Tests: tests[part]})
		}
		c.Labs = append(c.Labs, lab)
	}
	return c
}
