package build

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/files"
)

func TestOnlyDamagedProgramsAreRemoved(t *testing.T) {
	const intact = "a program with more than a header"
	for _, found := range []string{intact, "", intact[:20], string(make([]byte, len(intact)))} {
		path := filepath.Join(t.TempDir(), "program")
		require.NoError(t, os.WriteFile(path, []byte(intact), 0o777))
		require.NoError(t, os.WriteFile(path+".stamp", []byte(stampOf(path)), 0o666))
		require.NoError(t, os.WriteFile(path, []byte(found), 0o777))

		_, err := buildProgram(exec.Command("go", "version"), path)
		require.NoError(t, err)
		require.Equal(t, found == intact, files.Exists(path), "%q", found)
	}
}
