package release

import (
	"archive/zip"
	"bytes"
	"io/fs"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/course"
)

// The archive has the files of the course as this release has them, with the instructor's changes.
func TestOriginals(t *testing.T) {
	c := toy(t)
	c.Tree["lab1-toy/given.go"] = append(c.Tree["lab1-toy/given.go"], "// changed by the instructor\n"...)
	r := released(t, c, Options{Labs: []string{"lab1-toy"}})
	data := r.Files[course.Originals]
	archive, err := zip.NewReader(bytes.NewReader(data), int64(len(data)))
	require.NoError(t, err)
	for stored, name := range map[string]string{
		"go.mod":                                 "go.mod",
		"lab1-toy/given.go":                      "lab1-toy/given.go",
		"lab1-toy/more_test.go":                  "lab1-toy/more_test.go",
		course.OriginalStubs + "lab1-toy/toy.go": "lab1-toy/toy.go",
	} {
		text, err := fs.ReadFile(archive, stored)
		require.NoError(t, err)
		require.Equal(t, string(r.Files[name]), string(text))
	}
	for _, name := range []string{"lab1-toy/toy.go", "lab1-toy/own_test.go", "lab1-toy/live/main.go", "lab2-shop"} {
		_, err := fs.Stat(archive, name)
		require.ErrorIs(t, err, fs.ErrNotExist, name)
	}
}
