package main

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/stretchr/testify/require"

	"distlabs/grader/release"
	"distlabs/grader/runner"
	"distlabs/grader/runner/batch"
	"distlabs/grader/runner/runnertest"
	"distlabs/grader/runner/store"
	"distlabs/grader/sandbox"
	"distlabs/labrpc/cmd/support/testcache"
)

var update = flag.Bool("update", false, "write the list of the handouts' headings again")

// TestMain also makes the test binary the processes that tests start: the command grader, and the inside of a sandbox.
func TestMain(m *testing.M) {
	sandbox.BecomeInside()
	// The settings of the instructor who runs the tests must not change their results.
	os.Setenv("DISTLABS_NO_SETTINGS", "1")
	os.Unsetenv(store.AddressVariable)
	testscript.Main(m, map[string]func(){"grader": main, "plain-grader": plainMain})
}

// plainMain is the grader without runs under the race detector or searches for short runs. It is for scripts that
// would only repeat them.
func plainMain() {
	batch.SearchBudget = 0
	for i := range labs {
		labs[i] = *labs[i].Plain()
	}
	main()
}

// TestScripts runs the commands that need the real course. The scripts in cli/testdata test all others.
func TestScripts(t *testing.T) { runScripts(t, "testdata/scripts") }

func TestCostlyScripts(t *testing.T) {
	runnertest.Costly(t)
	runScripts(t, "testdata/scripts/costly")
}

func runScripts(t *testing.T, dir string) {
	course := theCourse(t)
	testcache.Folders(t, course.Root) // the commands run in processes of their own
	testscript.Run(t, testscript.Params{
		Dir: dir,
		Setup: func(e *testscript.Env) error {
			e.Setenv("DISTLABS_COURSE", course.Root)
			return runnertest.ShareGoCaches(e)
		},
		Condition: func(name string) (bool, error) {
			if name != "sandbox" {
				return false, fmt.Errorf("unknown condition %q", name)
			}
			_, err := sandbox.Find(t.Context(), "auto")
			return err == nil, nil
		},
	})
}

// theCourse returns the real course. A test may change its fields.
func theCourse(t *testing.T) *runner.Course {
	t.Helper()
	return &runner.Course{Root: runnertest.Root(t), Labs: labs, Main: "distlabs/labrpc/simtest"}
}

// courseOnDisk reads all files of the real course.
func courseOnDisk(t *testing.T) *release.Course {
	t.Helper()
	tree, err := release.ReadPaths(runnertest.Root(t), ".")
	require.NoError(t, err)
	return &release.Course{Tree: tree, Labs: labs}
}

// runGrader runs the command grader on the real course. The error contains its output.
func runGrader(t *testing.T, args ...string) error {
	t.Helper()
	testcache.Folders(t, runnertest.Root(t))
	out, err := exec.CommandContext(t.Context(), "grader", args...).CombinedOutput()
	if err != nil {
		return fmt.Errorf("grader %q: %w\n%s", args, err, out)
	}
	return nil
}
