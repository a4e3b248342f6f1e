package main

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/labrpc/course"
	"distlabs/labrpc/files"
	"distlabs/labrpc/internal/project"
	"distlabs/labrpc/tool/why"
)

// A lab is a folder of the course, or the student's own project.
type lab struct {
	name string // "lab1-clocks"
	root string // the absolute path of the course
	dir  string // root/name
	out  string // the absolute path of the folder for the files of runs

	self    string // the command that starts this program
	course  string // the value of -course; may be ""
	overlay string // the value of -overlay as an absolute path; may be ""
	without string // the value of -without; may be ""
}

// isProject reports whether the folder is the student's own project, which has no parts and isn't graded.
func (l lab) isProject() bool { return l.name == project.Folder }

// short returns the name without the number: "clocks".
func (l lab) short() string {
	_, after, _ := strings.Cut(l.name, "-")
	return cmp.Or(after, l.name)
}

// rel returns a path relative to the course's folder, with slashes.
func (l lab) rel(path string) string {
	if r, err := filepath.Rel(l.root, path); err == nil && !strings.HasPrefix(r, "..") {
		path = r
	}
	return filepath.ToSlash(path)
}

// shown returns a path relative to the course's folder, for files that one opens. In the old shell of Windows,
// this needs backslashes.
func (l lab) shown(path string) string { return filepath.FromSlash(l.rel(path)) }

// findCourse returns the folder of the course: the one given by -course; otherwise the
// nearest one that contains the working directory; otherwise the one that was installed
// with this program.
func findCourse(s session) (string, error) {
	if s.course != "" {
		root := filepath.Clean(s.path(s.course))
		if !isCourse(root) {
			return "", fmt.Errorf("%s is not the course folder (the one that contains go.mod and the labs)", root)
		}
		return root, nil
	}
	if root := course.Root(s.dir, s.program, isCourse); root != "" {
		return root, nil
	}
	return "", fmt.Errorf("%s is outside the course folder; cd into the course, or use -course", s.dir)
}

// isCourse reports whether a folder contains a go.mod and labs.
func isCourse(dir string) bool {
	names, err := course.Labs(dir)
	return err == nil && len(names) > 0 && files.Exists(filepath.Join(dir, "go.mod"))
}

// self returns the command that starts this program.
func (s session) self() string {
	if isCourse(course.Installed(s.program)) {
		return "lab"
	}
	root, err := findCourse(s)
	if err != nil {
		root = s.dir
	}
	return course.Command(root)
}

// findLab returns the lab with a name, a path, a number, or the beginning of a name.
func findLab(s session, name string) (lab, error) {
	root, err := findCourse(s)
	if err != nil {
		return lab{}, err
	}
	names, err := course.Labs(root)
	if err != nil {
		return lab{}, err
	}
	name = strings.TrimSuffix(filepath.ToSlash(filepath.Clean(name)), "/")
	if files.Exists(filepath.Join(root, project.Folder)) {
		names = append(names, project.Folder)
	} else if name == project.Folder {
		return lab{}, fmt.Errorf("there is no folder named %s in %s; to start a project, see %s", name, root, project.Tutorial)
	}
	if !slices.Contains(names, name) {
		var begin []string
		for _, n := range names {
			if strings.HasPrefix(n, name+"-") || strings.HasPrefix(n, "lab"+name+"-") {
				begin = append(begin, n)
			}
		}
		if len(begin) != 1 {
			return lab{}, fmt.Errorf("there is no lab %s; the labs are: %s", name, strings.Join(names, ", "))
		}
		name = begin[0]
	}
	l := lab{
		name:   name,
		root:   root,
		dir:    filepath.Join(root, name),
		out:    filepath.Join(root, "out"),
		self:   s.self(),
		course: s.course,
	}
	if !l.contains(s.dir) {
		l.out = filepath.Join(s.dir, "out") // the course may not be writable
	}
	return l, nil
}

// contains reports whether a folder is in the lab's course.
func (l lab) contains(dir string) bool {
	rel, err := filepath.Rel(l.root, dir)
	return err == nil && filepath.IsLocal(rel)
}

// flags returns the flags -without, -overlay and -course that a printed command needs to test the same program.
func (l lab) flags() (flags string) {
	if l.without != "" {
		flags += " -without " + quote(l.without)
	}
	if l.overlay != "" {
		flags += " -overlay " + quotePath(l.overlay)
	}
	if l.course != "" {
		flags += " -course " + quotePath(l.course)
	}
	return flags
}

// flagsFor returns [lab.flags], with -package if the tests are not in the lab's folder.
func (l lab) flagsFor(tests *binary) string {
	if tests.dir != l.dir {
		return " -package " + quote(l.rel(tests.dir)) + l.flags()
	}
	return l.flags()
}

// checkTest returns an error unless name is one of the tests.
func (l lab) checkTest(tests []string, name string) error {
	if slices.Contains(tests, name) {
		return nil
	}
	if similar, err := l.choose(tests, "", "(?i)"+name); err == nil {
		return fmt.Errorf("%s has no test named %s; similar names: %s", l.name, name, strings.Join(similar, ", "))
	}
	if l.isProject() {
		return fmt.Errorf("%s has no test named %s; the tests are: %s", l.name, name, strings.Join(tests, ", "))
	}
	stress := l.self + " stress " + l.name
	if part := l.partOf(name); slices.Contains(l.partsOf(tests), part) {
		stress += " -part " + part
	}
	return fmt.Errorf("%s has no test named %s. Check the spelling.\n"+
		"If the name comes from your graded report, it may be a hidden test, which only the grader can run.\n"+
		"Recreate the report's scenario in %[1]s/own_test.go, then try it with many seeds:\n    %[3]s",
		l.name, name, stress+l.flags())
}

// nameTest returns the error for a command without the name of a test. test is an example.
func (l lab) nameTest(command, test string) error {
	return fmt.Errorf("missing test name; for example: %s %s %s %s", l.self, command, l.name, test)
}

// partOf returns the part of a test, or "".
func (l lab) partOf(test string) string {
	if l.isProject() {
		return ""
	}
	return course.PartOf(l.name, test)
}

// checkPart returns an error unless name is one of the parts.
func (l lab) checkPart(parts []why.Part, name string) error {
	var names []string
	for _, p := range parts {
		names = append(names, p.Name)
	}
	if slices.Contains(names, name) {
		return nil
	}
	return l.noPart(name, names)
}

func (l lab) noPart(name string, parts []string) error {
	if l.isProject() {
		return fmt.Errorf("%s has no parts, so leave out -part", l.name)
	}
	return fmt.Errorf("%s has no part %s; the parts are: %s", l.name, name, strings.Join(parts, ", "))
}
