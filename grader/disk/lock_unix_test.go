//go:build unix

package disk

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestWaitingForALockCanBeCancelled(t *testing.T) {
	dir := t.TempDir()
	unlock, err := LockFolder(dir)
	require.NoError(t, err)

	ctx, cancel := context.WithCancel(t.Context())
	_, err = LockFolderContext(ctx, dir, cancel)
	require.ErrorIs(t, err, context.Canceled)

	unlock, err = LockFolderContext(t.Context(), dir, unlock)
	require.NoError(t, err, "the lock became free during the wait")
	unlock()
}
