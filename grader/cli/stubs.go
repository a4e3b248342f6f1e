package cli

import (
	"fmt"

	"distlabs/grader/internal/format"
	"distlabs/grader/runner"
)

type stubsCommand struct{}

// Run prints the differences between the stubs and the reference solutions on disk.
func (stubsCommand) Run(course *runner.Course) error {
	source, err := courseNow(course)
	if err != nil {
		return err
	}
	differences := 0
	for _, lab := range source.Labs {
		found, err := source.Drift(lab)
		if err != nil {
			return fmt.Errorf("%s: %w", lab.Dir, err)
		}
		for _, f := range found {
			fmt.Println(f)
		}
		if len(found) == 0 {
			fmt.Printf("%s: all declarations in the stubs match the reference\n", lab.Dir)
		}
		differences += len(found)
	}
	if differences > 0 {
		return fmt.Errorf("stubs and references differ in %d %s", differences, format.Plural(differences, "place"))
	}
	return nil
}
