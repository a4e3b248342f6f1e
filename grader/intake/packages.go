package intake

import (
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"distlabs/labrpc/course"
	"distlabs/labrpc/source"
)

// A version is one of the files that a submission has at a path.
type version struct {
	*file
	name string
}

// otherPackage holds, by lab, the package of another lab that students often submit with it.
var otherPackage = map[string]string{"lab4-raft": "kvraft", "lab5-kvraft": "raft"}

// packageOf returns the package of a lab: raft for lab4-raft.
func packageOf(lab string) string {
	_, name, _ := strings.Cut(lab, "-")
	return name
}

// byPackage returns the student's files by their package, or nil if they are too many or cannot be read. It leaves out
// the solutions that a release has handed out.
func (t *Tree) byPackage() map[string][]version {
	var all []version
	wanted := make(map[*file]bool)
	for _, name := range slices.Sorted(maps.Keys(t.files)) {
		isOurs := isSolution(path.Dir(name), path.Base(path.Dir(name))) && course.IsLab(path.Base(path.Dir(name)))
		for f := t.files[name]; f != nil && source.IsStudentFile(name) && !isOurs; f = f.older {
			all = append(all, version{f, name})
			wanted[f] = true
		}
	}
	if len(wanted) > maxGoFiles || t.fetch(wanted) != nil {
		for f := range wanted {
			f.text = nil // it may be incomplete
		}
		return nil
	}
	packages := make(map[string][]version)
	for _, v := range all {
		name := source.PackageName(v.text)
		packages[name] = append(packages[name], v)
	}
	return packages
}

// sortByPackage finds a lab by the package lines of the files if no folder has its name, or if that folder holds only
// the other lab. A lab is found if only one folder has files of its package.
func (t *Tree) sortByPackage(labs []string) {
	packages := sync.OnceValue(t.byPackage)
	holds := func(dir, pkg string) bool {
		return pkg != "" && slices.ContainsFunc(packages()[pkg], func(v version) bool { return path.Dir(v.name) == dir })
	}
	unnamed := slices.Clone(labs)
	for dir, lab := range t.Labs {
		if holds(dir, otherPackage[lab]) && !holds(dir, packageOf(lab)) {
			delete(t.Labs, dir)
		} else {
			unnamed = slices.DeleteFunc(unnamed, func(lab string) bool { return lab == path.Base(dir) })
		}
	}
	for _, lab := range unnamed {
		files := packages()[packageOf(lab)]
		inProject := func(v version) bool { return slices.Contains(strings.Split(path.Dir(v.name), "/"), "project") }
		if outside := slices.DeleteFunc(slices.Clone(files), inProject); len(outside) > 0 {
			files = outside // a student's own project may contain a copy of the lab
		}
		inOtherFolder := func(v version) bool { return path.Dir(v.name) != path.Dir(files[0].name) }
		if files == nil || slices.ContainsFunc(files, inOtherFolder) {
			continue
		}
		dir := path.Dir(files[0].name)
		maps.DeleteFunc(t.Labs, func(_, of string) bool { return of == lab })
		if t.Labs[dir] != "" { // it has the files of two labs
			t.move(files, lab)
			dir = lab
		}
		t.Labs[dir] = lab
	}
	if len(labs) == 1 && otherPackage[labs[0]] != "" {
		other := otherPackage[labs[0]]
		isApart := func(v version) bool { return t.Labs[path.Dir(v.name)] == "" }
		t.move(slices.DeleteFunc(packages()[other], isApart), other)
	}
}

// move moves files into a folder. Other versions with the same path stay.
func (t *Tree) move(files []version, dir string) {
	for _, v := range slices.Backward(files) {
		if t.files[v.name] == v.file {
			t.files[v.name] = v.older
		}
		for f := t.files[v.name]; f != nil; f = f.older {
			if f.older == v.file {
				f.older = v.older
			}
		}
		to := path.Join(dir, path.Base(v.name))
		v.older = t.files[to]
		t.files[to] = v.file
	}
	maps.DeleteFunc(t.files, func(_ string, f *file) bool { return f == nil })
}

// holdsLabs reports whether the folders or archives at a path are one student's labs: each lab's package is in exactly
// one of them, and two labs are there.
func holdsLabs(at string, labs []string) bool {
	if l, err := listFolder(at); err == nil && len(labs) > 0 {
		lacksLab := func(name string) bool { return gitDir(l.where(name)) == "" || !isDir(filepath.Join(at, name, labs[0])) }
		if len(slices.DeleteFunc(l.dirs, lacksLab)) > 1 {
			return false // these are the class's clones, and listing all of their files would be slow
		}
	}
	t, err := openTree(labs, at)
	if err != nil || len(t.packed) > 0 {
		return false
	}
	packages := t.byPackage()
	for _, lab := range labs {
		files := packages[packageOf(lab)]
		isElsewhere := func(v version) bool { return v.from != files[0].from || path.Dir(v.name) != path.Dir(files[0].name) }
		if files == nil || slices.ContainsFunc(files, isElsewhere) {
			return false
		}
	}
	return len(labs) > 1 || len(labs) == 1 && otherPackage[labs[0]] != "" && packages[otherPackage[labs[0]]] != nil
}

// hasSeveralEntries reports whether a folder has several folders or archives. A single one is named after a student.
func hasSeveralEntries(dir string) bool {
	l, err := listFolder(dir)
	return err == nil && len(l.dirs)+len(l.archives()) > 1
}
