package intake

import (
	"archive/zip"
	"compress/bzip2"
	"errors"
	"io"
	"io/fs"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
)

// takeZip lists the files in a .zip.
func (t *Tree) takeZip(from io.ReaderAt, size int64) error {
	archive, err := newZip(from, size, maxZipIndex)
	if err != nil {
		return asDamage(err)
	}
	for _, f := range archive.File {
		if err := t.takeZipped(f, zippedName(f), refusingDamage(zipOpener(f))); err != nil {
			return err
		}
	}
	return nil
}

// newZip returns a reader for a .zip that also supports bzip2 compression, as unzip does. It refuses the
// archive if its index has more than indexLimit bytes.
func newZip(from io.ReaderAt, size, indexLimit int64) (*zip.Reader, error) {
	index := &indexMeter{ReaderAt: from, left: indexLimit}
	archive, err := zip.NewReader(index, size)
	index.isDone = true
	if err != nil && !errors.Is(err, zip.ErrInsecurePath) {
		return nil, err
	}
	const bzip2Method = 12
	archive.RegisterDecompressor(bzip2Method, func(r io.Reader) io.ReadCloser {
		return io.NopCloser(bzip2.NewReader(r))
	})
	return archive, nil
}

// An indexMeter limits how much of a .zip is read while it is opened.
type indexMeter struct {
	io.ReaderAt
	left   int64
	isDone bool
}

func (m *indexMeter) ReadAt(p []byte, at int64) (int, error) {
	if !m.isDone {
		if m.left -= int64(len(p)); m.left < 0 {
			return 0, refusalf("it contains too many files; submit only the .go files")
		}
	}
	return m.ReaderAt.ReadAt(p, at)
}

// zippedName returns the name of a file in a .zip. Some Windows programs write backslashes between folders,
// and names in the DOS encoding.
func zippedName(f *zip.File) string {
	name := f.Name
	if !utf8.ValidString(name) {
		name, _ = charmap.CodePage437.NewDecoder().String(name) // every byte is a letter there
	}
	return strings.ReplaceAll(name, `\`, "/")
}

// takeZipped adds one file of a .zip under a name.
func (t *Tree) takeZipped(f *zip.File, name string, open opener) error {
	mode := f.Mode()
	if strings.HasSuffix(name, "/") {
		mode |= fs.ModeDir
	}
	return t.take(name, mode, &file{at: f.Modified, open: open, size: int64(f.UncompressedSize64)})
}

func zipOpener(f *zip.File) opener {
	return func() (io.ReadCloser, error) {
		if f.Flags&1 != 0 {
			return nil, refusalf("it is protected by a password; submit it without one")
		}
		r, err := f.Open()
		if errors.Is(err, zip.ErrAlgorithm) {
			return nil, refusalf("it is compressed by a method (number %d) that the grader cannot read; "+
				"submit an ordinary .zip", f.Method)
		}
		return r, err
	}
}

// refusingDamage returns an opener for a file in a student's own .zip. Unlike a damaged export, the staff usually can't
// replace that archive with an intact one.
func refusingDamage(open opener) opener {
	return func() (io.ReadCloser, error) {
		r, err := open()
		return refusingReader{r}, refuseDamage(err)
	}
}

type refusingReader struct{ io.ReadCloser }

func (r refusingReader) Read(p []byte) (int, error) {
	n, err := r.ReadCloser.Read(p)
	return n, refuseDamage(err)
}

func refuseDamage(err error) error {
	if err != nil && err != io.EOF && errors.As(asDamage(err), new(damage)) {
		return refusalf("the archive is damaged: %w", err)
	}
	return err
}
