package journal

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/internal/disk"
)

// The command died after it renamed the commit into place, so the commit may not be on the disk yet.
func TestRecoveryKeepsItsStepsInOrder(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, disk.WriteAll(dir, map[string][]byte{
		undoList:          []byte(`[{"path": "a", "new": true}]`),
		commitList:        []byte(`[{"from": "_undo/pending/a", "to": "a"}]`),
		"_undo/pending/a": []byte("new"),
	}))
	var ops []disk.Op
	defer disk.Intercept(dir, func(op disk.Op) error {
		ops = append(ops, op)
		return nil
	})()
	require.NoError(t, Recover(dir))
	require.FileExists(t, filepath.Join(dir, "a"))

	journal := filepath.Join(dir, Folder)
	syncJournal := disk.Op{Kind: disk.Flush, Paths: []string{journal}}
	require.Equal(t, syncJournal, ops[0], "the commit must be durable before its first rename")
	require.Equal(t, []disk.Op{
		{Kind: disk.Remove, Path: filepath.Join(dir, undoList)},
		syncJournal,
		{Kind: disk.Remove, Path: journal},
		{Kind: disk.Flush, Paths: []string{dir}},
	}, ops[len(ops)-4:], "the undo list must be gone for good before the commit is removed")
}
