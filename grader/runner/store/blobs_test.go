package store

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// Blob returns an error for damaged data.
func TestBlobsAreChecked(t *testing.T) {
	s, err := Open(t.Context(), filepath.Join(t.TempDir(), "grader.db"), Work)
	require.NoError(t, err)
	defer s.Close()
	digest, err := s.PutBlob(t.Context(), []byte("data"))
	require.NoError(t, err)
	_, err = s.db.ExecContext(t.Context(), `UPDATE grader_blobs SET data = $1`, packer.EncodeAll([]byte("other"), nil))
	require.NoError(t, err)
	_, err = s.Blob(t.Context(), digest)
	require.ErrorContains(t, err, "damaged")
}

// Only package server can open the database of a server.
func TestOnlyFiles(t *testing.T) {
	_, err := Open(t.Context(), "postgres://db/grades", Look)
	require.ErrorIs(t, err, errOnlyFiles)
}
