//go:build unix

package cli

import (
	"io/fs"
	"os"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestForgetChecksPermissionsFirst(t *testing.T) {
	if os.Geteuid() == 0 {
		t.Skip("root may delete anything")
	}
	c := newCrashClass(t)
	c.mustRun(c.grade())
	before := c.outcome()
	for _, folder := range []string{"class", "class/ada", "out/lab/staff/ada"} {
		require.NoError(t, os.Chmod(c.path(folder), 0o555))
		err := c.run(c.forget("ada"))
		require.NoError(t, os.Chmod(c.path(folder), 0o755))
		require.ErrorIs(t, err, fs.ErrPermission, folder)
		require.Equal(t, before, c.outcome(), folder)
		book, err := os.ReadFile(c.path("book.csv"))
		require.NoError(t, err)
		require.Contains(t, string(book), "Adler", folder)
	}
}
