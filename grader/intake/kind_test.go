package intake

import (
	"archive/tar"
	"archive/zip"
	"bytes"
	"encoding/base64"
	"hash/crc32"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/intaketest"
)

// The kind of an archive does not depend on its name.
func TestArchivesByTheirContent(t *testing.T) {
	for _, made := range []string{"x.zip", "x.tar", "x.tgz", "x.tar.zst", "x.tar.xz"} {
		text := intaketest.Packed(t, made, intaketest.File("counter.go"))
		for _, named := range []string{"ada.zip", "ada.tar.gz", "ada.rar", "ada.zip.download", "ada"} {
			class := t.TempDir()
			intaketest.Write(t, class, map[string]string{
				named:          text,
				"ben/" + named: text,
				"essay.docx":   intaketest.Packed(t, "x.zip"),
			})
			found, leftOut, err := Discover([]string{class}, toy)
			require.NoError(t, err, named)
			require.Len(t, found, 2, named)
			require.Len(t, leftOut, 1, named)
			for _, h := range found {
				tree, _, err := h.Read(nil)
				require.NoError(t, err, "%s, named %s", made, named)
				require.Equal(t, map[string][]byte{"counter.go": []byte("package toy\n")}, tree.Go, named)
			}
		}
	}
}

// The error for an archive that cannot be read names the kind and the file.
func TestArchivesThatAreNotRead(t *testing.T) {
	locked := func(method uint16, flags uint16) string {
		var b bytes.Buffer
		w := zip.NewWriter(&b)
		f, err := w.CreateRaw(&zip.FileHeader{
			Name:               "counter.go",
			Method:             method,
			Flags:              flags,
			CompressedSize64:   3,
			UncompressedSize64: 3,
		})
		require.NoError(t, err)
		_, err = f.Write([]byte("abc"))
		require.NoError(t, err)
		require.NoError(t, w.Close())
		return b.String()
	}
	for name, tc := range map[string]struct{ text, want string }{
		"a.rar": {"Rar!\x1a\x07\x01\x00", "it is a RAR archive"},
		"b.zip": {"7z\xbc\xaf\x27\x1c", "it is a 7-Zip archive"},
		"c.7z":  {"", "it is a 7-Zip archive"},
		"e.zip": {locked(zip.Deflate, 1), "counter.go: it is protected by a password"},
		"f.zip": {locked(9, 0), "counter.go: it is compressed by a method (number 9)"},
	} {
		class := t.TempDir()
		intaketest.Write(t, class, map[string]string{
			name:             tc.text,
			"folder/" + name: tc.text,
			"zoe/counter.go": "package toy",
		})
		found, _, err := Discover([]string{class}, toy)
		require.NoError(t, err, name)
		require.Len(t, found, 3, name)
		_, _, err = found[0].Read(nil)
		require.ErrorContains(t, err, tc.want, name)
		_, _, err = found[1].Read(nil)
		require.ErrorContains(t, err, name+": "+tc.want, name)
	}
}

// A hard link to an earlier file of the same archive is a copy of that file.
func TestHardLinks(t *testing.T) {
	at := filepath.Join(t.TempDir(), "ada.tar")
	link := intaketest.Entry{Name: `copy\counter.go`, Kind: tar.TypeLink, Link: "./lab0-toy/counter.go"}
	tree, err := readTree(nil, intaketest.Tar(t, at, intaketest.File("./lab0-toy/counter.go"), link))
	require.NoError(t, err)
	require.Equal(t, "package toy\n", string(tree.Go["copy/counter.go"]))
}

// Errors contain no paths of the grader's machine.
func TestErrorsShowNoPaths(t *testing.T) {
	dir := t.TempDir()
	intaketest.Write(t, dir, map[string]string{"lab/counter.go": "package toy"})
	require.NoError(t, os.Chmod(filepath.Join(dir, "lab/counter.go"), 0))
	if _, err := os.ReadFile(filepath.Join(dir, "lab/counter.go")); err == nil {
		t.Skip("root can read every file")
	}
	_, _, err := At(dir).Read(nil)
	require.ErrorContains(t, err, "lab/counter.go cannot be read")
	require.NotContains(t, err.Error(), dir)
}

// Some programs compress files in a .zip with bzip2, and unzip can unpack them.
func TestZipWithBzip2(t *testing.T) {
	const text = "package toy\n"
	encoded := "QlpoOTFBWSZTWS1jB6UAAATRgAAQQAAqiMQgIAAxANNNBABiLCNEBArxdyRThQkC1jB6UA=="
	packed, err := base64.StdEncoding.DecodeString(encoded)
	require.NoError(t, err)
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	f, err := w.CreateRaw(&zip.FileHeader{
		Name:               "counter.go",
		Method:             12,
		CRC32:              crc32.ChecksumIEEE([]byte(text)),
		CompressedSize64:   uint64(len(packed)),
		UncompressedSize64: uint64(len(text)),
	})
	require.NoError(t, err)
	_, err = f.Write(packed)
	require.NoError(t, err)
	require.NoError(t, w.Close())
	at := filepath.Join(t.TempDir(), "ada.zip")
	require.NoError(t, os.WriteFile(at, b.Bytes(), 0o644))
	unpack(t, at, "unzip", "-q", at, "-d")
	tree, err := readTree(nil, at)
	require.NoError(t, err)
	require.Equal(t, text, string(tree.Go["counter.go"]))
}
