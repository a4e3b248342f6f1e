package cli

import (
	"bytes"
	"cmp"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/locate"
	"distlabs/grader/labcheck/recipe"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/grader/term"
)

// sampleMarker is the file that identifies the folder of a sample class.
const sampleMarker = ".sample-class"

type sampleCommand struct {
	Lab  string `required:"" placeholder:"LAB" help:"${lab}"`
	Size int    `placeholder:"N" help:"The number of submissions (default: the whole sample class)."`
	Dir  string `arg:"" help:"The folder for the submissions."`
}

func (*sampleCommand) Help() string {
	return "If -size is larger than the sample class, the class is padded with the lab's mutants and then with " +
		"copies of the reference."
}

// Run writes the sample class.
func (s *sampleCommand) Run(course *runner.Course, scratch scratchFolder) error {
	lab, err := marks.FindLab(course.Labs, s.Lab)
	if err != nil {
		return err
	}
	switch {
	case !locate.HasFiles(s.Dir):
		note := []byte("This is a sample class, so grader total leaves out its report.\n")
		err = disk.Replace(filepath.Join(s.Dir, sampleMarker), disk.FileMode, disk.Text(note))
	case !isSampleClass([]string{s.Dir}): // the folder may also hold real submissions
		err = s.checkReplaceable(course, lab, scratch.path)
	}
	if err != nil {
		return err
	}
	n, err := s.write(course, lab, s.Dir)
	if err == nil {
		fmt.Printf("%d submissions for %s in %s\n", n, lab.Dir, s.Dir)
	}
	return err
}

// write writes the samples into a folder, and returns their number.
func (s *sampleCommand) write(course *runner.Course, lab *marks.Lab, dir string) (int, error) {
	n, err := recipe.WriteClass(course, lab, dir, s.Size)
	if err == nil && n < s.Size {
		return s.Size, recipe.FillClass(course, lab, dir, s.Size-n)
	}
	return n, err
}

// checkReplaceable returns an error if the samples would replace other files than their own.
func (s *sampleCommand) checkReplaceable(course *runner.Course, lab *marks.Lab, scratch string) error {
	if _, err := s.write(course, lab, scratch); err != nil {
		return err
	}
	samples, err := os.ReadDir(scratch)
	for _, sample := range samples {
		if !disk.Exists(filepath.Join(s.Dir, sample.Name())) {
			continue
		}
		err = cmp.Or(err, fs.WalkDir(os.DirFS(s.Dir), sample.Name(), func(name string, d fs.DirEntry, err error) error {
			if err != nil || d.IsDir() {
				return err
			}
			theirs, err := os.ReadFile(filepath.Join(s.Dir, name))
			if ours, _ := os.ReadFile(filepath.Join(scratch, name)); err == nil && !bytes.Equal(ours, theirs) {
				return fmt.Errorf("a sample would replace %s: choose a new folder", filepath.Join(s.Dir, sample.Name()))
			}
			return err
		}))
	}
	return err
}

// isSampleClass reports whether all paths are sample classes, or submissions in them.
func isSampleClass(paths []string) bool {
	isMarked := func(dir string) bool { return disk.Exists(filepath.Join(dir, sampleMarker)) }
	for _, path := range paths {
		if !term.IsFromMakeGrade(path) && !isMarked(path) && !isMarked(filepath.Join(path, "..")) {
			return false
		}
	}
	return len(paths) > 0
}
