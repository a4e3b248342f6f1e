package grading

import (
	"context"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/internal/journal"
	"distlabs/grader/internal/lock"
)

func TestCancellingStopsTheWaitToRestore(t *testing.T) {
	out := t.TempDir()
	pending := filepath.Join(out, journal.Folder)
	require.NoError(t, os.Mkdir(pending, 0o755))
	other, err := lock.OnThisMachine(t.Context(), out, nil)
	require.NoError(t, err)
	ctx, cancel := context.WithCancel(t.Context())
	cancel()

	require.ErrorIs(t, Restore(ctx, out), context.Canceled)
	require.DirExists(t, pending, "the other command is still changing the report")

	other.Release()
	require.NoError(t, Restore(t.Context(), out))
	require.NoDirExists(t, pending)
}
