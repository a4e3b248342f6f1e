package cli

import (
	"context"

	"distlabs/grader/runner"
	"distlabs/grader/term/forget"
)

type forgetCommand struct {
	In      string `short:"r" placeholder:"DIR" default:"out" help:"The folder to search for reports."`
	DB      string `env:"GRADER_DB" placeholder:"ADDRESS" help:"Also delete the results from this database server."`
	Yes     bool   `help:"Delete the data instead of just listing what would be deleted."`
	Student string `arg:"" help:"${student}"`
}

func (*forgetCommand) Help() string {
	return "Deletes the student's code, results and pages from all reports and their databases. It also deletes the " +
		"student's original submissions and roster rows that those reports were based on."
}

func (f *forgetCommand) database() string { return f.DB }

// Run lists the places that store data about the student. With -yes, it deletes the data.
func (f *forgetCommand) Run(ctx context.Context, course *runner.Course) error {
	overlays, _ := overlayFolder(course) // without that folder, there are no overlays either
	err := forget.Run(ctx, course, forget.Options{
		Overlays: overlays,
		Student:  f.Student,
		In:       f.In,
		Clones:   clonesFolder,
		DB:       f.DB,
		Yes:      f.Yes,
	})
	if err != nil || !f.Yes {
		return err
	}
	return refreshAfter(ctx, course, f.In, nil)
}
