package intake

import (
	"archive/tar"
	"archive/zip"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/internal/format"
)

// Limits of an export.
const (
	maxMembers     = 1_000_000
	maxExportIndex = 256 << 20 // see maxZipIndex
)

// A listing holds the files and folders directly in a folder, on disk or in an archive.
type listing struct {
	path    string   // the folder or archive on disk
	top     string   // for an archive: the folder in it, which ends in a slash, or ""
	members []string // for an archive: the paths of all its files and folders; folders end in a slash

	dirs, files []string
	odd         []string // links and special files
	inCloud     []string // the names that iCloud's placeholders stand for

	zipped map[string]*zip.File // for a .zip: its files by path
}

// list lists a folder or an archive. It returns nil for everything else and for archives that
// cannot be read; reading them as a submission gives the error. indexLimit is maxZipIndex or maxExportIndex.
func list(path string, indexLimit int64) (*listing, error) {
	info, err := os.Stat(path)
	if err != nil {
		return nil, nil
	}
	if info.IsDir() {
		return listFolder(path)
	}
	file := reopened(path)
	k := kindOf(path, headOf(file))
	if k == nil || k.unread != "" {
		return nil, nil
	}
	if k.endings[0] == ".zip" {
		return listZip(path, file, info.Size(), indexLimit)
	}
	l := &listing{path: path, members: tarMembers(k, io.NewSectionReader(file, 0, info.Size()))}
	l.level()
	return l, nil
}

// listZip lists a .zip. path names the file on disk.
func listZip(path string, from io.ReaderAt, size, indexLimit int64) (*listing, error) {
	archive, err := newZip(from, size, indexLimit)
	if err != nil {
		return nil, nil
	}
	if len(archive.File) > maxMembers {
		return nil, fmt.Errorf("%s contains more than %d files", path, maxMembers)
	}
	l := &listing{path: path, zipped: make(map[string]*zip.File)}
	for _, f := range archive.File {
		name := zippedName(f)
		l.members = append(l.members, name)
		l.zipped[name] = f
	}
	l.level()
	return l, nil
}

// tarMembers returns the paths in a .tar, as far as it can be read.
func tarMembers(k *kind, from io.ReadSeeker) (names []string) {
	_ = eachTarred(k, from, func(h *tar.Header, _ io.Reader) error {
		name := tarredName(h.Name)
		if h.Typeflag == tar.TypeDir {
			name += "/"
		}
		names = append(names, name)
		return nil
	})
	return names
}

func listFolder(dir string) (*listing, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	l := &listing{path: dir}
	for _, e := range entries {
		switch {
		case inCloud(e.Name()):
			l.inCloud = append(l.inCloud, nameInCloud(e.Name()))
		case ignored(e.Name()):
		case e.IsDir():
			l.dirs = append(l.dirs, e.Name())
		case e.Type().IsRegular():
			l.files = append(l.files, e.Name())
		default:
			l.odd = append(l.odd, e.Name())
		}
	}
	return l, nil
}

// level sets dirs and files to the entries directly in the archive's folder l.top.
func (l *listing) level() {
	l.dirs, l.files, l.inCloud = nil, nil, nil
	for _, member := range l.members {
		name, below := strings.CutPrefix(member, l.top)
		if below && inCloud(name) && !strings.Contains(name, "/") {
			l.inCloud = append(l.inCloud, nameInCloud(name))
		}
		if !below || name == "" || slices.ContainsFunc(strings.Split(name, "/"), ignored) {
			continue
		}
		if dir, _, in := strings.Cut(name, "/"); in {
			l.dirs = append(l.dirs, dir)
		} else {
			l.files = append(l.files, name)
		}
	}
	slices.Sort(l.dirs)
	slices.Sort(l.files)
	l.dirs, l.files = slices.Compact(l.dirs), slices.Compact(l.files)
}

// in lists a folder of the listing.
func (l *listing) in(dir string) (*listing, error) {
	if !l.packed() {
		return listFolder(filepath.Join(l.path, dir))
	}
	deeper := *l
	deeper.top += dir + "/"
	deeper.level()
	return &deeper, nil
}

// packed reports whether the listing describes an archive.
func (l *listing) packed() bool { return l.members != nil }

func (l *listing) open(name string) (io.ReadCloser, error) {
	if !l.packed() {
		return os.OpenInRoot(l.path, name)
	}
	f := l.zipped[l.top+name]
	if f == nil {
		return nil, fmt.Errorf("%s cannot be read", format.Plain(name))
	}
	return zipOpener(f)()
}

// where returns the location of a file, for messages.
func (l *listing) where(name string) string {
	if l.packed() {
		return l.path + ": " + format.Plain(l.top+name)
	}
	return filepath.Join(l.path, name)
}

// archives returns the files that are archives by their names.
func (l *listing) archives() []string {
	return slices.DeleteFunc(slices.Clone(l.files), func(name string) bool { return !packedName(name) })
}

// inner lists the .zip that is the only file of a .zip, if it is small. Otherwise it returns nil.
func (l *listing) inner() *listing {
	if l.zipped == nil || len(l.dirs) > 0 || len(l.files) != 1 || !packedName(l.files[0]) {
		return nil
	}
	return l.nested(l.files[0])
}

// nested lists a .zip inside the listed .zip. It returns nil if the file is too large, or isn't a readable .zip.
func (l *listing) nested(name string) *listing {
	f := l.file(name)
	from, size, err := packed{open: f.open, file: f}.contents()
	if err != nil {
		return nil
	}
	inner, _ := listZip(l.path, from, size, maxZipIndex)
	return inner
}

// member returns the submission that consists of some members of the listing.
func (l *listing) member(inside ...Member) Source {
	whole := *l
	whole.top = ""
	h := Source{Path: l.path, export: &whole}
	for _, m := range inside {
		m.Name = l.top + m.Name
		h.Inside = append(h.Inside, m)
	}
	return h
}

// openInside lists the files in the members of an export that belong to one student.
func openInside(l *listing, inside []Member, labs []string) (*Tree, error) {
	var parts []part
	single := newTree(0) // files that are in no folder
	uploads := false
	for _, m := range inside {
		uploads = uploads || m.Upload
		folder := strings.TrimSuffix(m.Name, "/")
		tree := newTree(0)
		err := error(nil)
		switch {
		case folder == m.Name:
			f := l.file(m.Name)
			f.older = single.files[m.As] // two labs can have files with the same name
			if err := single.take(m.As, 0, f); err != nil {
				return nil, err
			}
			continue
		case !l.packed():
			tree, err = openDir(filepath.Join(l.path, folder), tree)
		default:
			for _, name := range l.members {
				if in, below := strings.CutPrefix(name, m.Name); below && in != "" && err == nil {
					err = tree.takeZipped(l.zipped[name], in, zipOpener(l.zipped[name]))
				}
			}
		}
		if err != nil {
			return nil, err
		}
		parts = append(parts, part{folder, tree})
	}
	if single.entries > 0 {
		parts = append([]part{{"the files without a folder", single}}, parts...)
	}
	if uploads {
		return unpackAll(parts, labs)
	}
	if len(parts) == 1 {
		return parts[0].tree, parts[0].tree.unpackOnly(labs)
	}
	return join(parts, labs), nil
}

// file returns a file of the listing.
func (l *listing) file(name string) *file {
	f := &file{open: func() (io.ReadCloser, error) { return l.open(name) }}
	if z := l.zipped[l.top+name]; z != nil {
		f.at = z.Modified
		f.size = int64(z.UncompressedSize64)
	} else if info, err := os.Stat(l.where(name)); err == nil && !l.packed() {
		f.at = info.ModTime()
		f.size = info.Size()
		f.disk = l.where(name)
	}
	return f
}
