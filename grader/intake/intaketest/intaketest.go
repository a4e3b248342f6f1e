// Package intaketest creates submissions for tests: folders, archives, exports and git repositories.
package intaketest

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"compress/gzip"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/klauspost/compress/zstd"
	"github.com/stretchr/testify/require"
	"github.com/ulikunitz/xz"
)

// An Entry is a file, folder or link in an archive.
type Entry struct {
	Name string
	Text string
	Kind byte   // a type flag of package tar, such as tar.TypeReg
	Link string // the target of a link
}

// File returns an entry for a Go file that contains only a package clause.
func File(name string) Entry { return Entry{Name: name, Text: "package toy\n", Kind: tar.TypeReg} }

// Tar writes a tar archive of entries to the path at, and returns that path. The path's extension selects the
// compression.
func Tar(t *testing.T, at string, entries ...Entry) string {
	t.Helper()
	var b bytes.Buffer
	var to io.WriteCloser
	switch strings.ToLower(filepath.Ext(at)) {
	case ".gz", ".tgz":
		to = gzip.NewWriter(&b)
	case ".zst":
		z, err := zstd.NewWriter(&b)
		require.NoError(t, err)
		to = z
	case ".xz":
		z, err := xz.NewWriter(&b)
		require.NoError(t, err)
		to = z
	default:
		to = nopCloser{&b}
	}
	w := tar.NewWriter(to)
	for _, e := range entries {
		header := &tar.Header{Name: e.Name, Typeflag: e.Kind, Linkname: e.Link, Size: int64(len(e.Text)), Mode: 0o644}
		require.NoError(t, w.WriteHeader(header))
		_, err := io.WriteString(w, e.Text)
		require.NoError(t, err)
	}
	require.NoError(t, w.Close())
	require.NoError(t, to.Close())
	require.NoError(t, os.WriteFile(at, b.Bytes(), 0o644))
	return at
}

type nopCloser struct{ io.Writer }

func (nopCloser) Close() error { return nil }

// Zip writes a zip archive of entries to the path at, and returns that path.
func Zip(t testing.TB, at string, entries ...Entry) string {
	t.Helper()
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	for _, e := range entries {
		f, err := w.Create(e.Name)
		require.NoError(t, err)
		_, err = io.WriteString(f, e.Text)
		require.NoError(t, err)
	}
	require.NoError(t, w.Close())
	require.NoError(t, os.WriteFile(at, b.Bytes(), 0o644))
	return at
}

// Write writes files below root, and creates the folders that they need.
func Write(t *testing.T, root string, files map[string]string) {
	t.Helper()
	for name, text := range files {
		at := filepath.Join(root, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(at), 0o755))
		require.NoError(t, os.WriteFile(at, []byte(text), 0o644))
	}
}

// Packed returns the contents of an archive of entries. The extension of name selects the format.
func Packed(t *testing.T, name string, entries ...Entry) string {
	t.Helper()
	at := filepath.Join(t.TempDir(), name)
	if strings.HasSuffix(name, ".zip") {
		Zip(t, at, entries...)
	} else {
		Tar(t, at, entries...)
	}
	text, err := os.ReadFile(at)
	require.NoError(t, err)
	return string(text)
}

// Layouts writes an export in each form in which the staff may have it: as downloaded, unpacked, packed again
// with its folder, and inside other folders. It returns the path of each form, keyed by a description.
func Layouts(t *testing.T, entries ...Entry) map[string]string {
	t.Helper()
	root := t.TempDir()
	at := func(name string) string { return filepath.Join(root, name) }
	files := make(map[string]string)
	deeper := make([]Entry, len(entries))
	for i, e := range entries {
		files[e.Name] = e.Text
		deeper[i] = e
		deeper[i].Name = "lab 1 export/" + e.Name
	}
	Write(t, at("unpacked"), files)
	Write(t, at("below/a folder"), files)
	Write(t, at("below"), map[string]string{"roster.csv": "student"})
	Write(t, at("downloads"), map[string]string{"notes.txt": "n"})
	return map[string]string{
		"downloaded":        Zip(t, at("submissions.zip"), entries...),
		"unpacked":          at("unpacked"),
		"packed again":      Zip(t, at("again.zip"), deeper...),
		"below a folder":    at("below"),
		"alone in a folder": filepath.Dir(Zip(t, at("downloads/submissions.zip"), entries...)),
	}
}
