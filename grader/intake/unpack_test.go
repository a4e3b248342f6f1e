package intake

import (
	"archive/tar"
	"bytes"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/intaketest"
	"distlabs/grader/marks"
)

// All kinds of archives give the same files.
func TestArchivesOfEveryKind(t *testing.T) {
	entries := []intaketest.Entry{
		{Name: "./", Kind: tar.TypeDir},
		{Name: "./lab0-toy/", Kind: tar.TypeDir},
		intaketest.File("./lab0-toy/counter.go"), intaketest.File("lab0-toy/greet.go"),
		intaketest.File("lab0-toy/.#counter.go"), intaketest.File("__MACOSX/lab0-toy/._counter.go"),
		intaketest.File("lab0-toy/.git/hooks/pre-commit"),
		{Name: "notes.txt", Text: "n", Kind: tar.TypeReg}, {Name: "old.zip", Text: "PK", Kind: tar.TypeReg},
	}
	for _, name := range []string{"ada.tar", "ada.tar.gz", "ada.TGZ", "ada.tar.zst", "ada.tar.xz", "ada.zip"} {
		at := filepath.Join(t.TempDir(), name)
		if name == "ada.zip" {
			intaketest.Zip(t, at, entries[3:]...)
		} else {
			intaketest.Tar(t, at, entries...)
		}
		tree, err := readTree(nil, at)
		require.NoError(t, err, name)
		for _, file := range []string{"counter.go", "greet.go"} {
			if name == "ada.zip" && file == "counter.go" {
				continue
			}
			require.Equal(t, "package toy\n", string(tree.Go["lab0-toy/"+file]), name)
		}
		require.Equal(t, []marks.LeftOut{
			{Path: "notes.txt", Why: "not a .go file"},
			{Path: "old.zip", Why: "archives inside a submission are not unpacked; submit the files directly"},
		}, tree.LeftOut, name)
	}
}

// Everything that is not a .go file of a lab is left out, with the reason. Only the lab's files count for the
// limits of size.
func TestEntriesThatAreLeftOut(t *testing.T) {
	large := strings.Repeat("/", maxFile+1)
	for _, tc := range []struct {
		entry intaketest.Entry
		want  string
	}{
		{intaketest.Entry{Name: "lab0-toy/link.go", Kind: tar.TypeSymlink, Link: "/etc/passwd"}, "a link"},
		{intaketest.Entry{Name: "lab0-toy/link.go", Kind: tar.TypeLink, Link: "/etc/passwd"}, "a link"},
		{intaketest.Entry{Name: "old", Kind: tar.TypeSymlink, Link: "/"}, "a link"},
		{intaketest.Entry{Name: "lab0-toy/zero.go", Kind: tar.TypeChar}, "a special file"},
		{intaketest.Entry{Name: "sda", Kind: tar.TypeBlock}, "a special file"},
		{intaketest.Entry{Name: "lab0-toy/pipe.go", Kind: tar.TypeFifo}, "a special file"},
		{intaketest.File(strings.Repeat("a/", 600) + "a.go"), "its path is too long"},
		{intaketest.File("lab0-toy/" + strings.Repeat("a", 300) + ".go"), "its path is too long"},
		{intaketest.File("lab0-toy-old/counter.go"), "not in the lab's folder"},
		{intaketest.Entry{Name: "old/counter.go", Text: large, Kind: tar.TypeReg}, "not in the lab's folder"},
		{intaketest.Entry{Name: "lab0-toy/long_test.go", Text: large, Kind: tar.TypeReg}, "larger than 1 MB"},
		{intaketest.File("r\xe9sum\xe9.txt"), "not a .go file"},
	} {
		for _, kind := range []string{".tar", ".tgz", ".tar.zst"} {
			archive := intaketest.Tar(t, filepath.Join(t.TempDir(), "ada"+kind),
				intaketest.File("lab0-toy/counter.go"), tc.entry)
			tree, err := readTree(toy, archive)
			require.NoError(t, err, tc.entry.Name)
			require.Equal(t, map[string][]byte{"lab0-toy/counter.go": []byte("package toy\n")}, tree.Go)
			require.Len(t, tree.LeftOut, 1)
			require.Equal(t, tc.want, tree.LeftOut[0].Why, tc.entry.Name)
		}
	}
	tooLarge := intaketest.Entry{Name: "lab0-toy/counter.go", Text: large, Kind: tar.TypeReg}
	_, err := readTree(toy, intaketest.Tar(t, filepath.Join(t.TempDir(), "ada.tar"), tooLarge))
	require.ErrorContains(t, err, "lab0-toy/counter.go is larger than 1 MB")
	var many []intaketest.Entry
	for i := range maxAllFiles/maxFile + 1 {
		many = append(many, intaketest.Entry{
			Name: fmt.Sprintf("lab0-toy/%d.go", i),
			Text: large[:maxFile],
			Kind: tar.TypeReg,
		})
	}
	for _, at := range []string{
		intaketest.Tar(t, filepath.Join(t.TempDir(), "ada.tar"), many...),
		intaketest.Zip(t, filepath.Join(t.TempDir(), "ada.zip"), many...),
	} {
		_, err = readTree(toy, at)
		require.ErrorContains(t, err, "larger than 16 MB together")
	}
	for _, kind := range readKinds {
		at := filepath.Join(t.TempDir(), "broken"+kind)
		require.NoError(t, os.WriteFile(at, bytes.Repeat([]byte("no archive "), 100), 0o644))
		_, err := readTree(nil, at)
		require.ErrorContains(t, err, "it is not a readable "+kind)
	}
}

// Archives with too large contents are refused before they are completely unpacked.
func TestBombsAreRefused(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds; make test-all runs it")
	}
	zeros := intaketest.Entry{Name: "zeros.bin", Text: string(make([]byte, 32<<20)), Kind: tar.TypeReg}
	for _, kind := range []string{".tgz", ".tar.zst", ".tar.xz"} {
		bomb := intaketest.Tar(t, filepath.Join(t.TempDir(), "bomb"+kind), intaketest.File("counter.go"), zeros)
		_, err := readTree(nil, bomb)
		require.ErrorContains(t, err, "more than 100 times its own size", kind)
	}
	m := &meter{from: strings.NewReader(strings.Repeat("x", 100)), packed: strings.NewReader(""), n: maxUnpacked}
	_, err := io.ReadAll(m)
	require.ErrorContains(t, err, "more than 256 MB")

	many := make([]intaketest.Entry, maxEntries+1)
	for i := range many {
		many[i] = intaketest.Entry{Name: "a", Kind: tar.TypeReg}
	}
	_, err = readTree(nil, intaketest.Tar(t, filepath.Join(t.TempDir(), "many.tar"), many...))
	require.ErrorContains(t, err, "more than 20000 files")
	_, err = readTree(nil, intaketest.Zip(t, filepath.Join(t.TempDir(), "many.zip"), many...))
	require.ErrorContains(t, err, "more than 20000 files")

	for name, limit := range map[string]int64{"large.zip": maxZip, "large.tgz": maxArchive} {
		large := filepath.Join(t.TempDir(), name)
		require.NoError(t, os.WriteFile(large, nil, 0o644))
		require.NoError(t, os.Truncate(large, limit+1))
		_, err = readTree(nil, large)
		require.EqualError(t, err, sizeRefusal(limit).Error())
	}

	// The depth of nested archives is limited.
	at := intaketest.Zip(t, filepath.Join(t.TempDir(), "inner.zip"), intaketest.File("counter.go"))
	for depth := range maxDepth + 1 {
		tree, err := readTree(nil, at)
		require.NoError(t, err)
		require.Equal(t, depth < maxDepth, len(tree.Go) == 1, depth)
		require.Equal(t, depth == maxDepth, len(tree.LeftOut) == 1, depth)
		inner, err := os.ReadFile(at)
		require.NoError(t, err)
		at = intaketest.Zip(t, filepath.Join(t.TempDir(), "outer.zip"),
			intaketest.Entry{Name: "inner.zip", Text: string(inner)})
	}
}
