package labcheck

import (
	"context"
	"io/fs"
	"os"
	"path/filepath"

	"distlabs/grader/labcheck/mutate"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
)

// changesOf returns all changes of the lab's own files in a solution.
func changesOf(ctx context.Context, course *runner.Course, lab *marks.Lab,
	files map[string][]byte) (*mutate.Program, []mutate.Change, error) {
	own := lab.FilesOf(lab, files)
	given := make(map[string][]byte)
	for _, name := range lab.Given {
		if filepath.Ext(name) != ".go" {
			continue
		}
		text, err := os.ReadFile(course.Path(lab.Dir + "/" + name))
		if err != nil {
			return nil, nil, err
		}
		given[name] = text
	}
	program, err := mutate.Load(ctx, course.Root, own, given)
	if err != nil {
		return nil, nil, err
	}
	usual, err := usualValues(course, lab)
	return program, program.Changes(usual), err
}

// usualValues returns the values that options usually have in the tests of the lab.
func usualValues(course *runner.Course, lab *marks.Lab) (map[string]string, error) {
	files := make(map[string][]byte)
	for _, dir := range []string{lab.Dir, lab.Hidden()} {
		err := filepath.WalkDir(course.Path(dir), func(path string, d fs.DirEntry, err error) error {
			if err != nil || d.IsDir() || filepath.Ext(path) != ".go" {
				return err
			}
			files[path], err = os.ReadFile(path)
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	return mutate.UsualValues(files), nil
}
