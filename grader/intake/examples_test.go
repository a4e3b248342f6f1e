package intake

import (
	"maps"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"

	"distlabs/grader/intake/intaketest"
)

// An example is a set of files in a txtar archive below testdata.
//
// The name a.zip!b.go stands for the file b.go in the archive a.zip. A file that consists of a quoted Go string has
// the value of that string, so that it can contain any bytes.
type example struct {
	files []intaketest.Entry
	want  string // the contents of the file want, which is not among the files
}

// eachExample runs a subtest for each archive in a folder of testdata.
func eachExample(t *testing.T, dir string, test func(*testing.T, example)) {
	paths, err := filepath.Glob(filepath.Join("testdata", dir, "*.txtar"))
	require.NoError(t, err)
	require.NotEmpty(t, paths)
	for _, path := range paths {
		t.Run(filepath.Base(path), func(t *testing.T) { test(t, readExample(t, path)) })
	}
}

func readExample(t *testing.T, path string) example {
	archive, err := txtar.ParseFile(path)
	require.NoError(t, err)
	var e example
	for _, f := range archive.Files {
		text := string(f.Data)
		if f.Name == "want" {
			e.want = strings.TrimSpace(text)
			continue
		}
		if unquoted, err := strconv.Unquote(strings.TrimSpace(text)); err == nil {
			text = unquoted
		}
		file := intaketest.File(f.Name)
		file.Text = text
		e.files = append(e.files, file)
	}
	e.files = packArchives(t, e.files)
	return e
}

// packArchives replaces the files whose names contain "!" with the archives that contain them.
func packArchives(t *testing.T, all []intaketest.Entry) (files []intaketest.Entry) {
	members := make(map[string][]intaketest.Entry) // by archive
	for _, file := range all {
		archive, name, inside := strings.Cut(file.Name, "!")
		if !inside {
			files = append(files, file)
			continue
		}
		file.Name = name
		members[archive] = append(members[archive], file)
	}
	for _, name := range slices.Sorted(maps.Keys(members)) {
		kind := filepath.Ext(name)
		if kind == "" {
			kind = ".zip"
		}
		archive := intaketest.File(name)
		archive.Text = intaketest.Packed(t, "archive"+kind, packArchives(t, members[name])...)
		files = append(files, archive)
	}
	return files
}

// write creates the files below dir.
func (e example) write(t *testing.T, dir string) {
	for _, file := range e.files {
		intaketest.Write(t, dir, map[string]string{file.Name: file.Text})
	}
}
