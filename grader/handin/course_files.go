package handin

import (
	"maps"
	"path"
	"slices"
	"strings"

	"distlabs/labrpc/source"
)

// ModuleFile is the name of the file that sets a module's Go version.
const ModuleFile = "go.mod"

// maxCourseFiles is more than the number of the course's files that a student's code can import.
const maxCourseFiles = 100

// A CourseFile is a student's copy of a file that the course provides. It is never compiled.
type CourseFile struct {
	Path     string // its path in the submission
	InCourse string // its slash-separated path in the course
	Text     []byte
}

// loadCourseFiles reads the copies of go.mod and of the packages that the files of the labs can import. They may explain
// why the code does not compile. They are not graded, so an error only leaves them out. It also sets t.Harness.
func (t *Tree) loadCourseFiles() {
	wanted := make(map[*file]bool)
	found := make(map[*file]CourseFile)
	for _, files := range []map[string]*file{t.modules, t.files} {
		for _, name := range slices.Sorted(maps.Keys(files)) {
			if inCourse := t.inCourse(name); inCourse != "" && len(wanted) < maxCourseFiles {
				wanted[files[name]] = true
				found[files[name]] = CourseFile{Path: name, InCourse: inCourse}
			}
		}
	}
	if t.fetch(wanted) != nil {
		return
	}
	for f, copied := range found {
		if f.text == nil && f.open != nil { // fetch opens only .go files
			f.text, _ = readAll(f.open, maxFile+1)
		}
		if copied.InCourse == versionFile {
			t.setHarness(f.text)
		} else if copied.Text = f.text; f.text != nil && len(f.text) <= maxFile {
			t.CourseFiles = append(t.CourseFiles, copied)
		}
	}
	slices.SortFunc(t.CourseFiles, func(a, b CourseFile) int { return strings.Compare(a.Path, b.Path) })
}

// inCourse returns the path in the course of a file that loadCourseFiles reads, or "".
func (t *Tree) inCourse(name string) string {
	dir, base := path.Dir(name), path.Base(name)
	for _, folder := range slices.Sorted(maps.Keys(t.Labs)) {
		root := path.Dir(folder)
		switch {
		case base == ModuleFile && dir == root && path.Base(folder) == t.Labs[folder]:
			return base
		case name == path.Join(root, versionFile):
			return versionFile
		case !source.IsStudentFile(base):
		case path.Dir(dir) == folder && strings.HasSuffix(dir, "api"):
			return path.Join(t.Labs[folder], path.Base(dir), base)
		case dir == path.Join(root, "labrpc"), dir == path.Join(root, "labgob"):
			return path.Join(path.Base(dir), base)
		}
	}
	return ""
}
