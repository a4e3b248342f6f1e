package intake

import (
	"archive/tar"
	"compress/bzip2"
	"compress/gzip"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/klauspost/compress/zstd"
	"github.com/ulikunitz/xz"
)

// Archives are never written to disk, and only the .go files of the labs are kept. In a .zip, only these
// are unpacked. A .tar must be read completely, twice, so the size of its contents is limited, also in
// proportion to its own size.

// readTree reads the files of the labs in a folder or an archive.
func (h Source) readTree() (*Tree, error) {
	tree, err := openTree(h.Labs, h.Path)
	if err == nil {
		err = tree.load(h.Labs, h.course)
	}
	return tree, err
}

// openTree lists the files in a folder or an archive.
func openTree(labs []string, from string) (*Tree, error) {
	info, err := os.Stat(from)
	if err != nil {
		return nil, err
	}
	if !info.IsDir() {
		archive := &file{name: from, tree: newTree(0)}
		return openArchive(labs, archive, reopened(from), info.Size(), 1)
	}
	tree, err := openDir(from, newTree(0))
	if err == nil {
		err = tree.unpackOnly(labs)
	}
	return tree, err
}

// openArchive lists the files in an archive. depth is the number of nested archives, including this one.
func openArchive(labs []string, archive *file, from io.ReaderAt, size int64, depth int) (*Tree, error) {
	name := archive.name
	k := kindOf(name, headOf(from))
	if k == nil {
		return nil, refusalf("it is not an archive that the grader can read (%s)", strings.Join(readKinds, ", "))
	}
	if k.unread != "" {
		return nil, k.refusal()
	}
	isZip := k.endings[0] == ".zip"
	limit := int64(maxArchive)
	if _, isOnDisk := from.(reopened); isZip && isOnDisk {
		limit = maxZip
	}
	if size > limit {
		return nil, sizeRefusal(limit)
	}
	tree := newTree(depth)
	tree.in = archive
	var err error
	if isZip {
		err = tree.takeZip(from, size)
	} else {
		tree.streamed = true
		err = tree.takeTar(k, from, size)
	}
	if damaged := (damage{}); errors.As(err, &damaged) {
		ending := archiveKind(name)
		if other := kindOf(name, nil); other == nil || other.endings[0] != k.endings[0] {
			ending = k.endings[0]
		}
		return nil, refusalf("it is not a readable %s: %w", ending, damaged.error)
	}
	if err == nil {
		err = tree.unpackOnly(labs)
	}
	return tree, err
}

func sizeRefusal(limit int64) error {
	return refusalf("the archive is larger than %d MB; submit only the .go files, without the folder out", limit>>20)
}

// A damage is an error that reports a corrupt archive, as opposed to one that the grader refuses.
type damage struct{ error }

// asDamage marks an error from reading an archive as a damage, unless a limit or the file system caused it.
func asDamage(err error) error {
	if IsMistake(err) || errors.As(err, new(*fs.PathError)) {
		return err
	}
	return damage{err}
}

// takeTar lists the files in a .tar.
func (t *Tree) takeTar(k *kind, from io.ReaderAt, size int64) error {
	var all []*file // by their place in the archive; nil for other entries
	linked := make(map[string]*file)
	err := eachTarred(k, io.NewSectionReader(from, 0, size), func(h *tar.Header, text io.Reader) error {
		f := &file{at: h.ModTime, size: h.Size}
		all = append(all, f)
		mode := h.FileInfo().Mode()
		name := inside(tarredName(h.Name))
		if h.Typeflag == tar.TypeXGlobalHeader {
			return nil // written by git archive
		}
		if h.Typeflag == tar.TypeLink {
			if f.same = linked[inside(tarredName(h.Linkname))]; f.same == nil {
				mode |= fs.ModeSymlink
			}
		}
		f.open = func() (io.ReadCloser, error) { return io.NopCloser(text), nil } // only for archives in it
		err := t.take(name, mode, f)
		if f.open = nil; t.files[name] == f {
			linked[name] = f
		}
		return err
	})
	t.fetches = append(t.fetches, func(wanted map[*file]bool, keep func(*file, io.Reader) error) error {
		n := -1
		return eachTarred(k, io.NewSectionReader(from, 0, size), func(_ *tar.Header, text io.Reader) error {
			if n++; !wanted[all[n]] || all[n].same != nil {
				return nil
			}
			return keep(all[n], text)
		})
	})
	return err
}

// eachTarred calls do with the entries of a .tar.
func eachTarred(k *kind, from io.ReadSeeker, do func(*tar.Header, io.Reader) error) error {
	entries, end, err := tarOf(k, from)
	if err != nil {
		return asDamage(err)
	}
	defer end()
	for {
		h, err := entries.Next()
		if err == io.EOF {
			return nil
		}
		if err != nil && !errors.Is(err, tar.ErrInsecurePath) {
			return asDamage(err)
		}
		if err := do(h, entries); err != nil {
			return err
		}
	}
}

// tarredName returns the name of an entry of a .tar in the form of a .zip.
func tarredName(name string) string {
	return strings.TrimSuffix(strings.TrimPrefix(strings.ReplaceAll(name, `\`, "/"), "./"), "/")
}

// tarOf returns a reader for a .tar, which may be compressed. Reading fails with a mistake if the contents
// are too large.
func tarOf(k *kind, packed io.ReadSeeker) (entries *tar.Reader, end func(), err error) {
	unpacked, end, err := k.decompress(packed)
	return tar.NewReader(&meter{from: unpacked, packed: packed}), end, err
}

// decompress returns a reader for the contents of a compressed file. For other kinds, it returns packed itself.
func (k *kind) decompress(packed io.Reader) (unpacked io.Reader, end func(), err error) {
	unpacked = packed
	end = func() {}
	switch k.endings[0] {
	case ".tar.gz":
		unpacked, err = gzip.NewReader(packed)
	case ".tar.bz2":
		unpacked = bzip2.NewReader(packed)
	case ".tar.xz":
		unpacked, err = xz.ReaderConfig{DictCap: maxArchive}.NewReader(packed)
	case ".tar.zst":
		var z *zstd.Decoder
		if z, err = zstd.NewReader(packed, zstd.WithDecoderConcurrency(1),
			zstd.WithDecoderMaxWindow(maxArchive), zstd.WithDecoderMaxMemory(maxUnpacked)); err == nil {
			unpacked, end = z, z.Close
		}
	}
	return unpacked, end, err
}

// A meter limits the size of an archive's contents.
type meter struct {
	from   io.Reader
	packed io.Seeker // the archive
	n      int64
}

func (m *meter) Read(p []byte) (int, error) {
	n, err := m.from.Read(p)
	m.n += int64(n)
	consumed, _ := m.packed.Seek(0, io.SeekCurrent) // this cannot fail
	switch {
	case m.n > maxUnpacked:
		return n, refusalf("it unpacks to more than %d MB", maxUnpacked>>20)
	case m.n > 8<<20 && m.n > maxRatio*consumed: // 8 MB are never too much
		return n, refusalf("it unpacks to more than %d times its own size", maxRatio)
	}
	return n, err
}

// openDir adds the files in a folder to a tree.
func openDir(dir string, tree *Tree) (*Tree, error) {
	root, err := os.OpenRoot(dir)
	if err != nil {
		return nil, err
	}
	defer root.Close()
	return tree, fs.WalkDir(root.FS(), ".", func(name string, e fs.DirEntry, err error) error {
		if err != nil || name == "." {
			return err
		}
		if e.IsDir() && ignored(e.Name()) {
			return fs.SkipDir
		}
		f := &file{open: func() (io.ReadCloser, error) { return os.OpenInRoot(dir, name) }}
		if info, err := e.Info(); err == nil {
			f.at = info.ModTime()
			f.size = info.Size()
			f.disk = filepath.Join(dir, name)
		}
		return tree.take(name, e.Type(), f)
	})
}
