package course

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// The messages of the go command about a package in another module lead to the file that must be deleted.
func TestOwnModule(t *testing.T) {
	for _, dir := range []string{"lab1-clocks", "lab1-clocks/clocksapi", "labrpc", ""} {
		root := t.TempDir()
		for name, text := range map[string]string{
			"go.mod": "module distlabs\n",
			"lab1-clocks/clock.go": "package clocks\n\nimport (\n" +
				"\t_ \"distlabs/lab1-clocks/clocksapi\"\n\t_ \"distlabs/labrpc/trace\"\n)\n",
			"lab1-clocks/clocksapi/time.go": "package clocksapi\n",
			"labrpc/trace/event.go":         "package trace\n",
			filepath.Join(dir, "go.mod"):    "module distlabs\n",
		} {
			path := filepath.Join(root, name)
			require.NoError(t, os.MkdirAll(filepath.Dir(path), 0o777))
			require.NoError(t, os.WriteFile(path, []byte(text), 0o666))
		}
		build := exec.Command("go", "build", "./lab1-clocks")
		build.Dir = root
		out, err := build.CombinedOutput()
		if dir == "" {
			require.NoError(t, err, string(out))
			require.Empty(t, OwnModule(root, "lab1-clocks/clock.go:3:4: undefined: x"))
			continue
		}
		require.Error(t, err, dir)
		require.Contains(t, OwnModule(root, string(out)), "Delete the file "+dir+"/go.mod.", string(out))
	}
}
