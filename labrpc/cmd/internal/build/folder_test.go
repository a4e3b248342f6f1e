package build

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// Commands that run at the same time have different folders. The next command removes those that are not used any more.
func TestFoldersOfPrograms(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "out", "bin")
	use := func(want string) *folders {
		p := new(folders)
		for range 2 {
			got, err := p.folder(dir)
			require.NoError(t, err)
			require.Equal(t, filepath.Join(dir, want), got)
			require.NoError(t, os.WriteFile(filepath.Join(got, "lab.test"), []byte(want), 0o777))
		}
		return p
	}
	first, second, third := use(""), use("2"), use("3")
	second.close()
	require.FileExists(t, filepath.Join(dir, "2", "lab.test"), "it is faster to compile the same tests again")
	second = use("2")
	first.close()
	third.close()
	first = use("")
	require.FileExists(t, filepath.Join(dir, "2", "lab.test"))
	require.NoDirExists(t, filepath.Join(dir, "3"))
	first.close()
	second.close()
	use("").close()
	require.NoDirExists(t, filepath.Join(dir, "2"))
	require.FileExists(t, filepath.Join(dir, "lab.test"))
	new(folders).close() // of a command without tests
}
