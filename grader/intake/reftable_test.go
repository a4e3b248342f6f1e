package intake

import (
	"archive/zip"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// Git lists the branches and tags that are stored as a reftable. An older git than 2.45 cannot, and the message names
// this version. The repository in testdata was made with "git init --ref-format=reftable"; it has two commits on main,
// and the tag handed-in on the first one.
func TestReftable(t *testing.T) {
	archive, err := zip.OpenReader("testdata/reftable.zip")
	require.NoError(t, err)
	defer archive.Close()
	dir := filepath.Join(t.TempDir(), "ada.git")
	require.NoError(t, os.CopyFS(dir, archive))
	require.True(t, isRepository(dir))

	can := exec.Command("git", "--git-dir="+dir, "for-each-ref").Run() == nil
	for at, want := range map[Revision]string{
		{}:                  "package toy // 2\n",
		{Name: "main"}:      "package toy // 2\n",
		{Name: "handed-in"}: "package toy\n",
	} {
		h := At(dir)
		h.Revision = at
		tree, _, err := h.Read(nil)
		if !can {
			require.ErrorIs(t, err, errOldGit)
			continue
		}
		require.NoError(t, err)
		require.Equal(t, want, string(tree.Go["lab0-toy/counter.go"]))
	}
}
