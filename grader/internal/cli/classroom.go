package cli

import (
	"fmt"
	"os"

	"distlabs/grader/trial"
)

type classroomCommand struct {
	workflowCommand `embed:""`
}

// Run prints a deprecation notice, and then writes the same file as grader workflow.
func (k *classroomCommand) Run(course *trial.Course) error {
	fmt.Fprintln(os.Stderr, "grader classroom is deprecated because GitHub Classroom shut down on 28 August 2026. "+
		"Use grader workflow, which writes the same file and doesn't need a classroom, or grader classroom50 for "+
		"Classroom 50.")
	return k.workflowCommand.Run(course)
}
