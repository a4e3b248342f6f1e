package runner

import (
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// The keys of stored outcomes depend on the files of Source, but not on the others. So these files
// must compile alone.
func TestSourceNeedsNoOtherFile(t *testing.T) {
	skipInMakeTest(t)
	entries, err := Source.ReadDir(".")
	require.NoError(t, err)
	args := []string{"build", "-o", filepath.Join(t.TempDir(), "runner")}
	for _, e := range entries {
		args = append(args, e.Name())
	}
	out, err := exec.Command("go", args...).CombinedOutput()
	require.NoError(t, err, "add the files that declare these names to Source:\n%s", out)
}
