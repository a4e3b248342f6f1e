package intake

import (
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"distlabs/grader/internal/stubs"
	"distlabs/labrpc/course"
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

// expected describes the files that the course puts into the labs' folders. See [Source.WithStubs].
type expected struct {
	stubs       map[string][]byte
	given       []string
	byFileTimes bool // see Source.ByFileTimes
	skipsCode   bool // see Source.ReadDocument
}

func (e expected) isStub(text []byte) bool {
	for _, stub := range e.stubs {
		if stubs.Untouched(text, stub) {
			return true
		}
	}
	return false
}

// noteRoot adds the folder that a file shows to be a copy of the course, if any, to t.roots.
func (t *Tree) noteRoot(name string) {
	if dir := path.Dir(name); path.Base(name) == ModuleFile {
		t.roots[dir] = true
	} else if path.Ext(name) == ".go" && course.IsLab(path.Base(dir)) {
		t.roots[path.Dir(dir)] = true
	}
}

// courseFolder matches the folders in a copy of the course that contain nothing of the student's.
var courseFolder = regexp.MustCompile(`^(handouts|labgob|labrpc|out|reference|schedules|site|update|vendor|` +
	`lab\d+-[^/]+/(\w+api|\w+test|internal|live|testdata))/`)

// isFromCourse reports whether a file came with a release, or was written by the lab command.
func (f *file) isFromCourse() bool {
	for root := path.Dir(f.name); ; root = path.Dir(root) {
		if f.tree.roots[root] && courseFolder.MatchString(strings.TrimPrefix(f.name, root+"/")) {
			return true
		}
		if root == path.Dir(root) {
			return false
		}
	}
}

// isInOtherLab reports whether a file is in the folder of a lab that isn't among labs. Only the numbers are compared,
// because a student may call a folder lab1-final.
func (f *file) isInOtherLab(labs []string) bool {
	dir := path.Base(path.Dir(f.name))
	number, _, _ := strings.Cut(dir, "-")
	return course.IsLab(dir) && !slices.ContainsFunc(labs, func(lab string) bool { return strings.HasPrefix(lab, number+"-") })
}
