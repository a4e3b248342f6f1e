package source

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// Beside a file that is open in an editor, there may be others, which go ignores.
func TestFilesOfEditors(t *testing.T) {
	dir := t.TempDir()
	for _, name := range []string{
		"raft.go", "raft_test.go", "_raft_old.go", ".raft.go.swp", "raft.go~", "raft.go___jb_tmp___",
		"#raft.go#", "4913", ".idea/raft.go",
	} {
		require.NoError(t, os.MkdirAll(filepath.Join(dir, filepath.Dir(name)), 0o777))
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte("package raft\n"), 0o666))
	}
	require.NoError(t, os.Symlink("ada@host.4711:1700000000", filepath.Join(dir, ".#raft.go"))) // Emacs
	require.NoError(t, os.Symlink(".idea", filepath.Join(dir, "folder.go")))

	files, err := StudentFiles(dir, nil)
	require.NoError(t, err)
	require.Equal(t, []string{filepath.Join(dir, "raft.go")}, slices.Collect(maps.Keys(files)))
	compiled, err := Compiled(dir, nil)
	require.NoError(t, err)
	require.Equal(t, []string{"raft.go"}, slices.Collect(maps.Keys(compiled)))
	copied, err := Copy([]string{dir}, map[string]string{}, t.TempDir())
	require.NoError(t, err)
	require.Len(t, copied, 1)

	require.NoError(t, os.Remove(filepath.Join(dir, "raft.go")))
	require.NoError(t, os.Symlink("nowhere", filepath.Join(dir, "raft.go")))
	_, err = Compiled(dir, nil)
	require.ErrorIs(t, err, os.ErrNotExist, "go does not ignore this one")
}
