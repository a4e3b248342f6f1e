package lab

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/course"
)

// The first archive of originals still shows which files a student has changed, and what the stubs were.
// grader/testdata/frozen/README.md lists all frozen samples.
func TestFrozenOriginals(t *testing.T) {
	const sample = "../../lab-main/testdata/frozen/originals.zip"
	l := Lab{Name: "lab1-clocks", Root: t.TempDir()}
	write := func(name string, text []byte) {
		file := filepath.Join(l.Root, filepath.FromSlash(name))
		require.NoError(t, os.MkdirAll(filepath.Dir(file), 0o777))
		require.NoError(t, os.WriteFile(file, text, 0o666))
	}
	originals, err := readArchive(sample)
	require.NoError(t, err)
	for name, text := range originals {
		write(strings.TrimPrefix(name, course.OriginalStubs), text)
	}
	archive, err := os.ReadFile(sample)
	require.NoError(t, err)
	write(course.Originals, archive)
	write("labrpc/network.go", []byte("package labrpc\n"))
	write("lab1-clocks/lamport.go", []byte("package clocks\n"))

	r, err := l.CompareWithOriginals()
	require.NoError(t, err)
	require.Equal(t, []string{"labrpc/network.go was changed"}, r.Changes)
	stubs, err := l.releasedStubs()
	require.NoError(t, err)
	require.Contains(t, string(stubs["lab1-clocks/lamport.go"]), "Your code here")
}
