package lab

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/labrpc/course"
	"distlabs/labrpc/files"
	"distlabs/labrpc/internal/project"
)

// A Workspace is where a command runs. It decides which course the command uses.
type Workspace struct {
	Dir     string // the working directory
	Course  string // the folder given by -course; may be ""
	Program string // the path of this program; "" if no course is installed with it
}

// Path makes a path of the command line absolute. "" remains "".
func (w Workspace) Path(p string) string {
	if p == "" || filepath.IsAbs(p) {
		return p
	}
	return filepath.Join(w.Dir, p)
}

// root returns the folder of the course: the one given by -course; otherwise the
// nearest one that contains the working directory; otherwise the one that was installed
// with this program.
func (w Workspace) root() (string, error) {
	if w.Course != "" {
		root := filepath.Clean(w.Path(w.Course))
		if !isCourse(root) {
			return "", fmt.Errorf("%s is not the course folder (the one that contains go.mod and the labs)", root)
		}
		return root, nil
	}
	if root := course.Root(w.Dir, w.Program, isCourse); root != "" {
		return root, nil
	}
	return "", fmt.Errorf("%s is outside the course folder; cd into the course, or use -course", w.Dir)
}

// isCourse reports whether a folder contains a go.mod and labs.
func isCourse(dir string) bool {
	names, err := course.Labs(dir)
	return err == nil && len(names) > 0 && files.Exists(filepath.Join(dir, "go.mod"))
}

// IsInstalled reports whether a course was installed with this program.
func (w Workspace) IsInstalled() bool { return isCourse(course.Installed(w.Program)) }

// Self returns the command that starts this program.
func (w Workspace) Self() string {
	if w.IsInstalled() {
		return "lab"
	}
	root, err := w.root()
	if err != nil {
		root = w.Dir
	}
	return course.Command(root)
}

// Find returns the lab with a name, a path, a number, or the beginning of a name.
func (w Workspace) Find(name string) (Lab, error) {
	root, err := w.root()
	if err != nil {
		return Lab{}, err
	}
	names, err := course.Labs(root)
	if err != nil {
		return Lab{}, err
	}
	name = strings.TrimSuffix(filepath.ToSlash(filepath.Clean(name)), "/")
	if files.Exists(filepath.Join(root, project.Folder)) {
		names = append(names, project.Folder)
	} else if name == project.Folder {
		return Lab{}, fmt.Errorf("there is no folder named %s in %s; to start a project, see %s", name, root, project.Tutorial)
	}
	if !slices.Contains(names, name) {
		var begin []string
		for _, n := range names {
			if strings.HasPrefix(n, name+"-") || strings.HasPrefix(n, "lab"+name+"-") {
				begin = append(begin, n)
			}
		}
		if len(begin) != 1 {
			return Lab{}, fmt.Errorf("there is no lab %s; the labs are: %s", name, strings.Join(names, ", "))
		}
		name = begin[0]
	}
	l := Lab{
		Name:   name,
		Root:   root,
		Dir:    filepath.Join(root, name),
		Out:    filepath.Join(root, "out"),
		Self:   w.Self(),
		Course: w.Course,
	}
	if !l.Contains(w.Dir) {
		l.Out = filepath.Join(w.Dir, "out") // the course may not be writable
	}
	return l, nil
}

// AnyLab returns a lab of the course, for commands that only need the course.
func (w Workspace) AnyLab() (Lab, error) {
	root, err := w.root()
	if err != nil {
		return Lab{}, err
	}
	names, err := course.Labs(root)
	if err != nil {
		return Lab{}, err
	}
	return w.Find(names[0])
}
