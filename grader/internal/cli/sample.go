package cli

import (
	"fmt"

	"distlabs/grader/marks"
	"distlabs/grader/recipe"
	"distlabs/grader/trial"
)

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
func (s *sampleCommand) Run(course *trial.Course) error {
	lab, err := marks.FindLab(course.Labs, s.Lab)
	if err != nil {
		return err
	}
	n, err := recipe.WriteClass(course, lab, s.Dir, s.Size)
	if err == nil && n < s.Size {
		err = recipe.FillClass(course, lab, s.Dir, s.Size-n)
		n = s.Size
	}
	if err != nil {
		return err
	}
	fmt.Printf("%d submissions for %s in %s\n", n, lab.Dir, s.Dir)
	return nil
}
