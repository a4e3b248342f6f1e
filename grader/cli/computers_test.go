package cli

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/stretchr/testify/require"

	"distlabs/grader/runner/runnertest"
)

// TestCostlyComputers runs the scripts in testdata/computers: the programs grader and lab with the real course, on
// computers that differ from ours. The programs are in $BIN, and the course is in $COURSE.
func TestCostlyComputers(t *testing.T) {
	runnertest.Costly(t)
	root := runnertest.Root(t)
	bin := filepath.Join(root, "out", "_computers") // a sandbox hides the folder for temporary files
	t.Cleanup(func() { os.RemoveAll(bin) })
	buildProgram(t, "./grader", filepath.Join(bin, "grader"))
	buildProgram(t, "./labrpc/cmd/lab-main", filepath.Join(bin, "lab"))
	goRoot := strings.TrimSpace(output(t, root, "go", "env", "GOROOT"))
	testscript.Run(t, testscript.Params{
		Dir: "testdata/computers",
		Setup: func(e *testscript.Env) error {
			e.Setenv("GOROOT", goRoot)
			e.Setenv("PATH", filepath.Join(goRoot, "bin")+string(os.PathListSeparator)+e.Getenv("PATH"))
			e.Setenv("HOME", e.WorkDir)
			e.Setenv("GOTELEMETRY", "off")
			e.Setenv("GOPROXY", "off")
			e.Setenv("BIN", bin)
			e.Setenv("COURSE", root)
			e.Setenv("DISTLABS_COURSE", root)
			return runnertest.ShareGoCaches(e)
		},
	})
}

// buildProgram compiles a command of the real course. It leaves out debug information, which takes long to link.
func buildProgram(t *testing.T, pkg, to string) {
	t.Helper()
	build := exec.Command("go", "build", "-buildvcs=false", "-ldflags=-s -w", "-o", to, pkg)
	build.Dir = runnertest.Root(t)
	out, err := build.CombinedOutput()
	require.NoError(t, err, "%s", out)
}

// inPlace returns a command that runs a shell script in a copy of the course. If the copy can be mounted at the
// checkout's path, Go reuses the checkout's builds. The script finds the copy at $PWD in either case.
func inPlace(t *testing.T, copyOfCourse, script string, args ...string) *exec.Cmd {
	program := filepath.Join(runnertest.Root(t), ".ci", "in-place")
	return exec.Command("sh", append([]string{program, copyOfCourse, "sh", "-ec", script, "sh"}, args...)...)
}

// output runs a program in a folder, and returns its standard output.
func output(t *testing.T, dir, program string, args ...string) string {
	t.Helper()
	cmd := exec.Command(program, args...)
	cmd.Dir = dir
	out, err := cmd.Output()
	require.NoError(t, err, "%s %v", program, args)
	return string(out)
}
