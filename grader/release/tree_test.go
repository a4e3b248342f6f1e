package release

import (
	"io"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/internal/disk"
)

func TestAnInterruptedReleaseIsReplaced(t *testing.T) {
	dir := t.TempDir()
	tree := Tree{"README.md": []byte("a"), versionFile: []byte("b"), "site/index.html": []byte("c")}
	require.NoError(t, tree.WriteFolder(dir, io.Discard))
	for stopAt, finished := 0, false; !finished; stopAt++ {
		operations := 0
		stop := disk.Intercept(dir, func(disk.Op) error {
			if operations++; operations > stopAt {
				return syscall.ENOSPC
			}
			return nil
		})
		finished = tree.WriteFolder(dir, io.Discard) == nil
		stop()
		require.NoError(t, tree.WriteFolder(dir, io.Discard), "after %d operations", stopAt)
		require.NoFileExists(t, filepath.Join(dir, unfinishedMarker))
		require.FileExists(t, filepath.Join(dir, versionFile))
	}

	require.NoError(t, os.Remove(filepath.Join(dir, versionFile)))
	require.Error(t, tree.WriteFolder(dir, io.Discard), "nothing shows that the folder is a release")
}

func TestWorkInAReleaseFolderIsKept(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "release")
	edits := filepath.Join(filepath.Dir(dir), "_release-edits")
	first := Tree{versionFile: []byte("1"), "lab1/a.go": []byte("stub"), "reference/lab1/a.go": []byte("ours")}
	require.NoError(t, first.WriteFolder(dir, io.Discard))
	require.NoError(t, disk.WriteAll(dir, Tree{"out/test/trace": []byte("x"), "lab1/lab1.test": []byte("x")}))
	first[versionFile] = []byte("2")
	require.NoError(t, first.WriteFolder(dir, io.Discard))
	require.NoDirExists(t, edits)

	work := Tree{"lab1/a.go": []byte("mine"), "notes.txt": []byte("mine too")}
	require.NoError(t, disk.WriteAll(dir, work))
	require.NoError(t, os.WriteFile(ArchiveOf(dir), nil, 0o644))
	require.NoError(t, RemoveFolder(dir, io.Discard))
	require.NoDirExists(t, dir)
	require.NoFileExists(t, ArchiveOf(dir))
	kept, err := ReadPaths(edits, ".")
	require.NoError(t, err)
	same(t, work, kept)
}
