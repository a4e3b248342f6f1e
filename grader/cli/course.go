package cli

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"golang.org/x/mod/modfile"

	"distlabs/grader/internal/disk"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/labrpc/course"
)

// openCourse returns the course of a command. It prints a warning if the course's table of labs differs from
// the one that this program was built with.
func (p *Program) openCourse(named string) (*runner.Course, error) {
	program, err := os.Executable()
	if err != nil {
		return nil, err
	}
	root, err := locateCourse(named, ".", program)
	if err != nil {
		return nil, err
	}
	if file := p.changedTableFile(root); file != "" {
		fmt.Fprintf(os.Stderr, "grader: %s has changed since this program was built, so the program is still using "+
			"the old points, tests and limits. Run make install in the course folder, or use go run ./grader.\n", file)
	}
	return p.courseIn(root)
}

// locateCourse returns the absolute path of the course's folder. It is the first of:
//
//   - the named one;
//   - the checkout that dir is in;
//   - the one that was installed with the program: PREFIX/share/distlabs for PREFIX/bin/grader.
func locateCourse(named, dir, program string) (string, error) {
	if named != "" {
		root, err := filepath.Abs(named)
		if err == nil && !isCourse(root) {
			err = fmt.Errorf("%s is not a course folder: it must contain a grader folder and the go.mod for "+
				"module distlabs", root)
		}
		return root, err
	}
	dir, err := filepath.Abs(dir)
	if err != nil {
		return "", err
	}
	if program, err = filepath.EvalSymlinks(program); err != nil {
		program = "" // no course was installed with it
	}
	if root := course.Root(dir, program, isCourse); root != "" {
		return root, nil
	}
	return "", fmt.Errorf("%s is not inside a course, and no course was installed with this program: change to the "+
		"course folder, or specify it with -course or %s", dir, course.Variable)
}

// isCourse reports whether dir is the top folder of a course with the staff's files, as opposed to a release.
func isCourse(dir string) bool {
	mod, err := os.ReadFile(filepath.Join(dir, "go.mod"))
	return err == nil && modfile.ModulePath(mod) == "distlabs" && disk.Exists(filepath.Join(dir, "grader"))
}

// changedTableFile returns the path of a file in the course's table of labs that was added, edited or removed since this
// program was built, or "". A course without labs.go, as in an autograder, has no table to compare.
func (p *Program) changedTableFile(root string) string {
	dir := filepath.Join(root, "grader")
	if !disk.Exists(filepath.Join(dir, "labs.go")) {
		return ""
	}
	onDisk := os.DirFS(dir)
	for _, files := range []fs.FS{onDisk, p.TableFiles} {
		names, _ := fs.Glob(files, "*.go") // the pattern is valid
		for _, name := range slices.DeleteFunc(names, func(name string) bool { return !marks.IsTableFile(name) }) {
			built, _ := fs.ReadFile(p.TableFiles, name) // a missing file is empty, and so it differs
			now, _ := fs.ReadFile(onDisk, name)
			if !bytes.Equal(built, now) {
				return filepath.Join(dir, name)
			}
		}
	}
	return ""
}

// courseIn returns the course in a folder.
func (p *Program) courseIn(root string) (*runner.Course, error) {
	course := &runner.Course{Root: root, Labs: p.Labs, Main: "distlabs/labrpc/simtest"}
	version, err := harnessVersion(course)
	if err != nil {
		return nil, err
	}
	course.Harness = version // for reports
	return course, nil
}

// workFolder returns the folder for temporary files such as overlays: out if the command runs in the
// course's folder, and otherwise one in the user's cache.
func workFolder(c *runner.Course) (string, error) {
	dir, err := os.Getwd()
	if err != nil {
		return "", err
	}
	if disk.IsBelow(c.Root, dir) {
		return "out", nil
	}
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", errors.Join(errors.New("no temporary folder is available: choose a folder with -o"), err)
	}
	return filepath.Join(cache, "distlabs"), nil
}

// selectLabs returns the named lab, or all labs in use if name is "", with the course's settings applied.
func selectLabs(course *runner.Course, name string) ([]marks.Lab, error) {
	labs := course.Settings.Apply(course.Labs, nil)
	if name == "" {
		unused := func(lab marks.Lab) bool { return course.Settings != nil && course.Settings.Lab(lab.Dir) == nil }
		return slices.DeleteFunc(labs, unused), nil
	}
	lab, err := marks.FindLab(labs, name)
	if err != nil {
		return nil, err
	}
	return []marks.Lab{*lab}, nil
}
