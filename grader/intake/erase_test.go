package intake

import (
	"archive/zip"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/intaketest"
	"distlabs/grader/internal/disk"
)

// Only the files of one student are removed from an export, packed or not.
func TestErase(t *testing.T) {
	files := map[string]string{
		"Ada Ny_17_assignsubmission_file/greet.go": "package toy",
		"Ben Li_18_assignsubmission_file/greet.go": "package toy // ben",
	}
	dir := filepath.Join(t.TempDir(), "export")
	intaketest.Write(t, dir, files)
	packed := filepath.Join(t.TempDir(), "export.zip")
	texts := make(map[string][]byte)
	for name, text := range files {
		texts[name] = []byte(text)
	}
	require.NoError(t, disk.Create(packed, func(w io.Writer) error { return disk.WriteZip(w, texts, nil) }))
	for _, path := range []string{dir, packed} {
		found, _, err := Discover([]string{path}, []string{"lab0-toy"})
		require.NoError(t, err)
		require.Len(t, found, 2)
		require.NoError(t, found[0].Erase())
	}
	left, err := os.ReadDir(dir)
	require.NoError(t, err)
	require.Len(t, left, 1)
	require.Equal(t, "Ben Li_18_assignsubmission_file", left[0].Name())
	archive, err := zip.OpenReader(packed)
	require.NoError(t, err)
	defer archive.Close()
	require.Len(t, archive.File, 1)
	require.Equal(t, "Ben Li_18_assignsubmission_file/greet.go", archive.File[0].Name)
}
