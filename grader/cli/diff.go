package cli

import (
	"context"
	"os"

	"distlabs/grader/grading"
)

type diffCommand struct {
	Old string `arg:"" help:"A report's folder."`
	New string `arg:"" help:"The folder of another report on the same lab."`
}

// Run prints the differences between the grades in two reports.
func (d *diffCommand) Run(ctx context.Context) error {
	if err := awaitChanges(ctx, d.Old, d.New); err != nil {
		return err
	}
	diff, err := grading.ReadDiff(d.Old, d.New)
	if err != nil {
		return err
	}
	return diff.Write(os.Stdout)
}
