package disk

import (
	"errors"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
)

// Only a power cut would show that a file wasn't synced. But Linux refuses to sync /dev/null, which shows that we asked.
func TestSyncReachesTheKernel(t *testing.T) {
	for _, isLast := range []bool{false, true} {
		require.ErrorIs(t, syncPath(os.DevNull, isLast), errors.ErrUnsupported)
		require.NoError(t, syncPath(t.TempDir(), isLast))
	}
}

func TestSyncVisitsEveryPath(t *testing.T) {
	for _, name := range []string{"a", "z"} {
		dir := t.TempDir()
		file, loop := filepath.Join(dir, "m"), filepath.Join(dir, name)
		require.NoError(t, errors.Join(os.WriteFile(file, nil, FileMode), os.Symlink(name, loop)))
		require.ErrorIs(t, Sync(file, loop), syscall.ELOOP)
	}
}
