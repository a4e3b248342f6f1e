// Package handintest makes what students hand in, for tests.
package handintest

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"compress/gzip"

	"github.com/klauspost/compress/zstd"
	"github.com/stretchr/testify/require"
	"github.com/ulikunitz/xz"
)

// An Entry is a file, or something else, in an archive.
type Entry struct {
	Name string
	Text string
	Kind byte   // as in tar
	Link string // where it leads
}

// File is a file of Go.
func File(name string) Entry { return Entry{Name: name, Text: "package toy\n", Kind: tar.TypeReg} }

// Tar makes a .tar of entries, compressed as its name says, and returns where it
// is.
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

// Zip makes a .zip of files, and returns where it is.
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

// Write lays out files below root, and makes the folders that they need.
func Write(t *testing.T, root string, files map[string]string) {
	t.Helper()
	for name, text := range files {
		at := filepath.Join(root, name)
		require.NoError(t, os.MkdirAll(filepath.Dir(at), 0o755))
		require.NoError(t, os.WriteFile(at, []byte(text), 0o644))
	}
}

// Packed returns the content of an archive of entries, of the kind that its name
// tells.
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

// Layouts lays out an export as it reaches the staff's disk: as it was downloaded,
// unpacked, packed again with the folder, and below folders that unpackers and
// people made. It returns the paths by what they are.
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
