package intake

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"maps"
	"path"
	"slices"
	"strings"

	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/labrpc/course"
)

// A packed is an archive inside a submission.
type packed struct {
	name string
	open opener // nil if it may not be unpacked, or cannot be read any more
	*file
}

func textOf(text []byte) opener {
	return func() (io.ReadCloser, error) { return io.NopCloser(bytes.NewReader(text)), nil }
}

// errEmptyFile is the error for an archive without a single byte. The folder or archive around it is intact, so the
// staff's download is not the cause.
var errEmptyFile = mistakef("the file is empty")

// list lists the files in the archive, which is inside depth others.
func (p packed) list(labs []string, depth int) (tree *Tree, err error) {
	from, size, err := p.contents()
	if err == nil && size == 0 {
		err = errEmptyFile
	}
	if err == nil {
		tree, err = openArchive(labs, p.file, from, size, depth+1)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", format.Plain(p.name), err)
	}
	return tree, nil
}

// contents reads the archive into memory, unless it can be read from disk.
func (p packed) contents() (from io.ReaderAt, size int64, err error) {
	if p.disk != "" {
		return reopened(p.disk), p.size, nil
	}
	if p.size > maxArchive {
		return nil, 0, sizeRefusal(maxArchive)
	}
	data, err := readAll(p.open, maxArchive+1)
	return bytes.NewReader(data), int64(len(data)), err
}

// head returns the beginning of the archive, or less if it cannot be read.
func (p packed) head() []byte {
	head, _ := readAll(p.open, 512)
	return head
}

// hasArchiveContents reports whether the file is an archive, whatever its name is.
func (p packed) hasArchiveContents() bool {
	if kindOf("", p.head()) == nil {
		return false
	}
	data, _ := readAll(p.open, maxFile)
	return beginsArchive(p.name, data)
}

// unpackOnly replaces the tree by the archives in it if it has no .go file: students pack archives again, and
// Moodle creates a folder around each file.
func (t *Tree) unpackOnly(labs []string) error {
	if len(t.files) > 0 || len(t.packed) == 0 || t.depth >= maxDepth {
		return nil
	}
	if t.streamed && len(t.packed) > 1 { // in a .tar, only the first archive can be read
		var names []string
		for _, p := range t.packed {
			names = append(names, format.Plain(p.name))
		}
		return refusalf("it contains no .go file, but several archives (%s); submit one archive of the .go files",
			strings.Join(names, ", "))
	}
	inner, err := unpackAll([]part{{"", t}}, labs)
	if err != nil {
		return err
	}
	t.LeftOut = inner.LeftOut
	t.files = inner.files
	t.modules = inner.modules
	t.fetches = inner.fetches
	t.packed = inner.packed
	t.others = inner.others
	return nil
}

// A part is one of several files or folders that a student submitted together.
type part struct {
	name string
	tree *Tree
}

// unpackAll joins everything that a student submitted together: .go files, folders and
// archives. An archive of an unknown kind is left out, unless nothing else remains.
func unpackAll(parts []part, labs []string) (*Tree, error) {
	if len(parts) == 1 && len(parts[0].tree.packed) == 0 {
		return parts[0].tree, nil
	}
	var all []part
	var unread error
	inMemory := int64(0) // the trees keep the archives that aren't on disk
	for _, p := range parts {
		all = append(all, p)
		archives := p.tree.packed
		p.tree.packed = nil
		for _, archive := range archives {
			if archive.open == nil {
				p.tree.packed = append(p.tree.packed, archive)
				continue
			}
			p.tree.LeftOut = slices.DeleteFunc(p.tree.LeftOut, func(l marks.LeftOut) bool { return l.Path == archive.name })
			if k := kindOf(archive.name, archive.head()); k != nil && k.unread != "" {
				unread = fmt.Errorf("%s: %w", format.Plain(archive.name), k.refusal())
				p.tree.leave(archive.name, k.refusal().Error())
				p.tree.packed = append(p.tree.packed, packed{name: archive.name, file: archive.file})
				continue
			}
			if archive.disk == "" {
				inMemory += min(archive.size, maxArchive)
			}
			if inMemory > maxUnpacked {
				return nil, refusalf("the archives in it are larger than %d MB together", maxUnpacked>>20)
			}
			inner, err := archive.list(labs, p.tree.depth)
			if errors.Is(err, errEmptyFile) {
				unread = cmp.Or(unread, err)
				p.tree.leave(archive.name, errEmptyFile.Error())
				continue
			}
			if err != nil {
				return nil, err
			}
			all = append(all, part{archive.name, inner})
		}
	}
	tree := join(all, labs)
	isEmptyBesideWork := errors.Is(unread, errEmptyFile) && len(tree.packed) > 0
	if len(tree.files) == 0 && unread != nil && !isEmptyBesideWork {
		return nil, unread
	}
	return tree, nil
}

// join makes one tree of several. It removes the folders around the files of each tree, except
// the folders of labs. The first of labs is the one that is graded.
func join(parts []part, labs []string) *Tree {
	with, inLab := 0, false // the number of parts with .go files; whether one has the graded lab's folder
	for _, p := range parts {
		if len(p.tree.files) > 0 {
			with++
		}
		for name := range p.tree.files {
			inLab = inLab || len(labs) > 0 && strings.HasPrefix(p.tree.place(name, labs), labs[0]+"/")
		}
	}
	joined := newTree(0)
	for _, p := range parts {
		joined.LeftOut = append(joined.LeftOut, p.tree.LeftOut...)
		joined.packed = append(joined.packed, p.tree.packed...)
		joined.others = append(joined.others, p.tree.others...)
		maps.Copy(joined.modules, p.tree.modules)
		joined.fetches = append(joined.fetches, p.tree.fetches...)
		for _, name := range slices.Sorted(maps.Keys(p.tree.files)) {
			at, f := name, p.tree.files[name]
			if with > 1 {
				at = p.tree.place(name, labs)
				if inLab && !strings.Contains(at, "/") {
					at = labs[0] + "/" + at
				}
			}
			f.from = p.name
			oldest := f
			for oldest.older != nil {
				oldest = oldest.older
			}
			oldest.older = joined.files[at]
			joined.files[at] = f
		}
	}
	return joined
}

// place returns the path of a file among the files of other trees: in the folder of its lab, or without a
// folder if all .go files of the tree are in the same one, which is not named after another lab.
func (t *Tree) place(name string, labs []string) string {
	if f := t.files[name]; f.isFromCourse() && fromTheCourse.MatchString(name) {
		return name // it must not compete with the student's file
	}
	dirs := strings.Split(path.Dir(name), "/")
	isLab := func(dir string) bool { return slices.Contains(labs, dir) || course.IsLab(dir) }
	if i := slices.IndexFunc(dirs, isLab); i >= 0 {
		return path.Join(path.Join(dirs[i:]...), path.Base(name))
	}
	for other := range t.files {
		if path.Dir(other) != path.Dir(name) {
			return name
		}
	}
	return path.Base(name)
}
