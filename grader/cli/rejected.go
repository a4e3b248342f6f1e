package cli

import (
	"context"
	"errors"
	"fmt"
	"os"

	"distlabs/grader/intake"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
)

// vettedSubmission reads a submission without the files that the grader rejects. If path is "", it reads the reference.
func vettedSubmission(ctx context.Context, course *runner.Course, path string, lab *marks.Lab) (*intake.Submission, error) {
	sub, err := course.Submission(path, lab)
	if err == nil && path != "" {
		err = dropRejected(ctx, course, sub, lab)
	}
	return sub, err
}

// dropRejected removes the files that the grader wouldn't run, and prints why. It fails if no file remains.
func dropRejected(ctx context.Context, course *runner.Course, sub *intake.Submission, lab *marks.Lab) error {
	_, err := course.Vet(ctx, sub, lab)
	rejection := new(marks.Rejection)
	if !errors.As(err, &rejection) {
		return err
	}
	for _, line := range rejection.Lines {
		fmt.Fprintln(os.Stderr, format.Plain(line))
	}
	if _, err := course.Rest(ctx, sub, lab, rejection); err != nil {
		return err
	}
	for _, file := range marks.RefusedIn(sub.LeftOut) {
		fmt.Fprintf(os.Stderr, "this command leaves out %s, as the grader does\n", format.Plain(file.Path))
	}
	return nil
}
