package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/runner/store"
	"distlabs/grader/runner/store/storetest"
)

// A printed command never has a password, or a mask in its place.
func TestAddressFlag(t *testing.T) {
	const inVariable = "postgres://grader:secret@db/grades"
	t.Setenv(store.AddressVariable, inVariable)
	for address, want := range map[string]struct {
		flag    string
		hasNote bool
	}{
		inVariable:                             {},
		"postgres://grader:other@db/grades":    {hasNote: true},
		"postgres://db/grades?password=secret": {hasNote: true},
		"postgres://db/grades?user=a&port=1":   {flag: " -db 'postgres://db/grades?user=a&port=1'"},
	} {
		flag, note := addressFlag(address)
		require.Equal(t, want.flag, flag, address)
		require.Equal(t, want.hasNote, note != "", address)
	}
}

func TestStatusBeforeTheFirstBatch(t *testing.T) {
	check := func(t *testing.T, address string) {
		db, err := store.Open(t.Context(), address, store.Look)
		require.NoError(t, err)
		defer db.Close()
		var out strings.Builder
		require.NoError(t, status(t.Context(), &out, db, false, time.Now()))
		require.Equal(t, "no batch\n", out.String())
	}
	t.Run("file", func(t *testing.T) {
		file := filepath.Join(t.TempDir(), "empty.db")
		require.NoError(t, os.WriteFile(file, nil, 0o644))
		check(t, file)
	})
	t.Run("server", func(t *testing.T) { check(t, storetest.Postgres(t).Address) })
}
