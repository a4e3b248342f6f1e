package intake

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/intaketest"
)

// The large file uses up the limit, so an edit of counter.go that keeps its size would go unnoticed.
func TestAFolderThatIsTooLargeToReadIsNotKnownToBeUnchanged(t *testing.T) {
	dir := t.TempDir()
	intaketest.Write(t, dir, map[string]string{"a.log": "", "counter.go": "package toy"})
	_, withNames := At(dir).ChecksumsOnDisk()
	require.NotEmpty(t, withNames)

	require.NoError(t, os.Truncate(filepath.Join(dir, "a.log"), maxZip))
	_, withNames = At(dir).ChecksumsOnDisk()
	require.Empty(t, withNames)
}
