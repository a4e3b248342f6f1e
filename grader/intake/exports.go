package intake

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/internal/format"
)

// An export is a folder or archive in which a teaching platform gives the staff all submissions of a class.
// Only a path that the staff names alone can be an export. Among other submissions, an archive that looks
// like an export may come from a student, who could replace the submissions of others with it.
type export struct {
	form    string // such as "an export of Canvas"
	found   []Source
	leftOut []string
	added   []Source // see addStray
}

// addStray deals with an entry that the platform didn't write, as why explains. If it has code, the staff have added
// somebody's work, which must not leave that student with a zero.
func (e *export) addStray(l *listing, name, why string) {
	switch at := l.where(name); {
	case !l.packed() && goFiles(at) != nil:
		e.added = append(e.added, At(at))
	case !l.packed() && isFile(at) && goName.MatchString(name):
		e.added = append(e.added, looseCode(at))
	case l.packed() && (goName.MatchString(name) || packedName(name) || len(l.goFilesIn(name)) > 0):
		h := At(filepath.Join(l.path, format.Slug(name))) // the name comes from the export, so it must not become a path
		h.refused = fmt.Errorf("%s was added to the export; unpack the export, and grade that folder", format.Plain(name))
		e.added = append(e.added, h)
	default:
		e.leftOut = append(e.leftOut, at+": "+why)
	}
}

// A Member is a file or folder of an export that belongs to one student.
type Member struct {
	Name   string // its path in the export, which ends in a slash for a folder
	As     string // the name that the student gave it; "" for a folder
	Upload bool   // the student uploaded it, or the files in it, so its archives are unpacked
}

// forms are the functions that recognise the exports of each platform. They return nil for
// other listings.
var forms = []func(*listing) (*export, error){gradescopeExport, canvasExport, moodleExport}

// maxWrappers is the number of folders that may be around an export or a class.
const maxWrappers = 10

// exported returns the submissions of an export: the downloaded archive, the unpacked folder,
// or either of them packed again or with folders around it. It returns nil for everything else.
func exported(path string, indexLimit int64) (*export, error) {
	l, err := list(path, indexLimit)
	for range maxWrappers {
		if l == nil || err != nil {
			return nil, err
		}
		if found, err := recognise(l); found != nil || err != nil {
			return found, err
		}
		if inner := l.inner(); inner != nil {
			if found, err := recognise(inner); found != nil || err != nil {
				return nil, fmt.Errorf("%s contains another archive, %s, which is a class export: unpack %[1]s and "+
					"pass the inner archive instead", path, l.files[0])
			}
		}
		if l.hasGoFile() {
			return nil, nil
		}
		// Other files, such as lists and notes, may be next to an export.
		archives := l.archives()
		switch {
		case len(l.dirs) == 1 && len(archives) == 0:
			l, err = l.in(l.dirs[0])
		case !l.packed() && len(l.dirs) == 0 && len(archives) == 1:
			return exported(l.where(archives[0]), indexLimit)
		default:
			return nil, nil
		}
	}
	return nil, err
}

// exportedTogether returns the submissions of an export whose members are named one by one, as
// a shell does for "export/*". It returns nil for other paths.
func exportedTogether(paths []string) *export {
	if len(paths) < 2 {
		return nil
	}
	named := make(map[string]bool)
	dir := filepath.Dir(filepath.Clean(paths[0]))
	for _, path := range paths {
		if filepath.Dir(filepath.Clean(path)) != dir {
			return nil
		}
		named[filepath.Base(path)] = true
	}
	l, err := listFolder(dir)
	if err != nil {
		return nil
	}
	e, err := recognise(l)
	if e == nil || err != nil {
		return nil
	}
	e.found = slices.DeleteFunc(e.found, func(h Source) bool {
		isNamed := func(m Member) bool { return named[strings.TrimSuffix(m.Name, "/")] }
		isInCloud := h.refused != nil // the shell skips placeholders, because they are hidden
		return !named[filepath.Base(h.Path)] && !slices.ContainsFunc(h.Inside, isNamed) && !isInCloud
	})
	e.leftOut = slices.DeleteFunc(e.leftOut, func(line string) bool {
		path, _, _ := strings.Cut(line, ": ")
		return !named[filepath.Base(path)]
	})
	return e
}

// recognise returns the export that a listing is, or nil.
func recognise(l *listing) (*export, error) {
	l = l.withCloudFiles()
	for _, form := range forms {
		e, err := form(l)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", l.path, err)
		}
		if e == nil {
			continue
		}
		if l.packed() && l.zipped == nil {
			return nil, fmt.Errorf("%s is %s, but it is not a .zip: unpack it and pass the folder instead", l.path, e.form)
		}
		for _, odd := range l.odd {
			e.leftOut = append(e.leftOut, l.where(odd)+": a link or a special file")
		}
		for i := range e.found {
			l.refuseIfInCloud(&e.found[i])
		}
		e.found = append(e.found, e.added...)
		return e, nil
	}
	return nil, nil
}

// standInName returns a name for a group whose own name was lost in the export. The staff type it into the roster, so it
// must not change when other groups submit.
func (h Source) standInName() string { return h.marked("unnamed group", 4) }

// most reports whether is accepts at least half of the names, and the names of all .go files.
func most(names []string, is func(string) bool) bool {
	n := 0
	for _, name := range names {
		if is(name) {
			n++
		} else if strings.HasSuffix(name, ".go") {
			return false
		}
	}
	return n > 0 && 2*n >= len(names)
}

// compact returns the keys without empty and repeated ones.
func compact(keys ...string) (all []string) {
	for _, key := range keys {
		if key != "" && !slices.Contains(all, key) {
			all = append(all, key)
		}
	}
	return all
}
