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
	output(t, root, "go", "build", "-buildvcs=false", "-o", filepath.Join(bin, "grader"), "./grader")
	output(t, root, "go", "build", "-buildvcs=false", "-o", filepath.Join(bin, "lab"), "./labrpc/cmd/lab-main")
	names := []string{"GOROOT", "GOCACHE", "GOMODCACHE"}
	values := strings.Split(output(t, root, "go", append([]string{"env"}, names...)...), "\n")
	testscript.Run(t, testscript.Params{
		Dir: "testdata/computers",
		Setup: func(e *testscript.Env) error {
			for i, name := range names {
				e.Setenv(name, values[i])
			}
			e.Setenv("PATH", filepath.Join(e.Getenv("GOROOT"), "bin")+string(os.PathListSeparator)+e.Getenv("PATH"))
			e.Setenv("HOME", e.WorkDir)
			e.Setenv("GOTELEMETRY", "off")
			e.Setenv("GOPROXY", "off")
			e.Setenv("BIN", bin)
			e.Setenv("COURSE", root)
			e.Setenv("DISTLABS_COURSE", root)
			return nil
		},
	})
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
