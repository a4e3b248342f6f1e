package build

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/files"
)

// Commands that run at the same time have different folders. The next command removes those that are not used any more.
func TestFoldersOfPrograms(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "out", "bin")
	use := func(want string) *Builder {
		p := new(Builder)
		for range 2 {
			got, err := p.folders.folder(dir)
			require.NoError(t, err)
			require.Equal(t, filepath.Join(dir, want), got)
			require.NoError(t, os.WriteFile(filepath.Join(got, "lab.test"), []byte(want), 0o777))
		}
		return p
	}
	first, second, third := use(""), use("2"), use("3")
	second.Close()
	require.FileExists(t, filepath.Join(dir, "2", "lab.test"), "it is faster to compile the same tests again")
	second = use("2")
	first.Close()
	third.Close()
	first = use("")
	require.FileExists(t, filepath.Join(dir, "2", "lab.test"))
	require.NoDirExists(t, filepath.Join(dir, "3"))
	first.Close()
	second.Close()
	use("").Close()
	require.NoDirExists(t, filepath.Join(dir, "2"))
	require.FileExists(t, filepath.Join(dir, "lab.test"))
	new(Builder).Close() // of a command without tests
}

func TestOnlyDamagedProgramsAreRemoved(t *testing.T) {
	const intact = "a program with more than a header"
	for _, found := range []string{intact, "", intact[:20], string(make([]byte, len(intact)))} {
		path := filepath.Join(t.TempDir(), "program")
		require.NoError(t, os.WriteFile(path, []byte(intact), 0o777))
		require.NoError(t, os.WriteFile(path+".stamp", []byte(stampOf(path)), 0o666))
		require.NoError(t, os.WriteFile(path, []byte(found), 0o777))

		_, err := buildProgram(exec.Command("go", "version"), path)
		require.NoError(t, err)
		require.Equal(t, found == intact, files.Exists(path), "%q", found)
	}
}
