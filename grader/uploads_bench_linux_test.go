package main

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/internal/disk"
)

// BenchmarkUpload measures a dry run on uploads that are within the limits, but make the search for unread work
// expensive. See docs/maintainers/speed.md.
func BenchmarkUpload(b *testing.B) {
	c := newMeasuredCourse(b)
	work, err := os.ReadFile("../solutions/lab1-clocks/lamport.go")
	require.NoError(b, err)
	stub, err := os.ReadFile("../lab1-clocks/lamport.go")
	require.NoError(b, err)

	tables := map[string][]byte{"lamport.go": work}
	for i := range 200 {
		text := []byte("package clocks\n")
		for j := range 1000 {
			text = fmt.Appendf(text, "const c%dx%d = 1\n", 100+i, 1000+j)
		}
		tables[fmt.Sprintf("table%d.go", i)] = text
	}
	withBackup := maps.Clone(tables)
	withBackup["backup.zip"] = zipped(b, zip.Deflate, tables)

	nested := zipped(b, zip.Store, map[string][]byte{"lamport.go": stub, "log.txt": make([]byte, 60<<20)})
	for range 18 {
		nested = zipped(b, zip.Store, map[string][]byte{"lamport.go": stub, "lab1.zip": nested})
	}
	nested = zipped(b, zip.Deflate, map[string][]byte{"lamport.go": stub, "lab1.zip": nested})

	for name, files := range map[string]map[string][]byte{
		"declarations": withBackup,
		"nested":       {"lamport.go": stub, "lab1.zip": nested},
	} {
		require.NoError(b, disk.WriteAll(filepath.Join(c.dir, name), files))
		c.measure(name, "grade", "-unsafe", "-lab", "lab1-clocks", "-parts", "1C", "-dry-run", "-o", "out-"+name, name)
	}
}

func zipped(b *testing.B, method uint16, files map[string][]byte) []byte {
	var archive bytes.Buffer
	w := zip.NewWriter(&archive)
	for name, text := range files {
		to, err := w.CreateHeader(&zip.FileHeader{Name: name, Method: method})
		require.NoError(b, err)
		_, err = io.Copy(to, bytes.NewReader(text))
		require.NoError(b, err)
	}
	require.NoError(b, w.Close())
	return archive.Bytes()
}
