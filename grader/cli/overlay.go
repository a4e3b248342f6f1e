package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"distlabs/grader/intake"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/internal/locate"
	"distlabs/grader/labcheck"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
)

type overlayCommand struct {
	Lab   string   `required:"" placeholder:"LAB" help:"${lab}"`
	Out   string   `short:"o" placeholder:"DIR" help:"The output folder (default: out/_overlay, or one in your cache)."`
	Parts []string `placeholder:"PART" help:"Use the reference only for these parts and their prerequisites."`
	Dir   string   `arg:"" optional:"" help:"The submission (default: the reference)."`
}

func (*overlayCommand) Help() string {
	return "The overlay replaces the lab's stubs, and leaves out files that the grader rejects. The command prints its " +
		"path, for go test -overlay."
}

// submission reads the submission. With -parts, it returns the reference reduced to these parts.
func (o *overlayCommand) submission(ctx context.Context, course *runner.Course, lab *marks.Lab) (*intake.Submission, error) {
	if o.Parts == nil {
		sub, err := course.Submission(o.Dir, lab)
		refused := new(marks.Rejection)
		if errors.As(err, &refused) && len(lab.FilesOf(lab, sub.Files)) > 0 {
			fmt.Fprintf(os.Stderr, "%s; the overlay uses the reference instead\n", refused.Text)
			sub, err = course.OnReference(sub, lab)
			lab = lab.Alone()
		}
		if err == nil && o.Dir != "" {
			err = dropRejected(ctx, course, sub, lab)
		}
		if err != nil {
			return nil, fmt.Errorf("no overlay was written: %w", err)
		}
		return sub, nil
	}
	if o.Dir != "" {
		return nil, errors.New("-parts selects parts of the reference, so it cannot be used with a submission")
	}
	parts, files, err := labcheck.ReferenceWith(course, lab, o.Parts...)
	return intake.Of("the reference with "+strings.Join(parts, ", "), files), err
}

// Run writes an overlay and prints the path of its file.
func (o *overlayCommand) Run(ctx context.Context, course *runner.Course) error {
	lab, err := marks.FindLab(course.Labs, o.Lab)
	if err != nil {
		return err
	}
	sub, err := o.submission(ctx, course, lab)
	if err != nil {
		return err
	}
	if o.Dir == "" { // this is how make test SOLUTIONS=1 starts, with which an instructor tries a new test
		if err := warnAboutWeights(course, nil, *lab); err != nil {
			return err
		}
	}
	if dir := filepath.Join(o.Out, lab.Dir); o.Out != "" && locate.HasFiles(dir) && !disk.Exists(filepath.Join(dir, "overlay.json")) {
		return fmt.Errorf("%s is not empty and is not an overlay: choose another folder with -o", dir)
	}
	if o.Out == "" {
		if o.Out, err = overlayFolder(course); err != nil {
			return err
		}
		if o.Dir != "" { // overlays of several submissions can be used at the same time
			o.Out = filepath.Join(o.Out, format.Slug(locate.Absolute(o.Dir)))
		}
	}
	dir, err := filepath.Abs(filepath.Join(o.Out, lab.Dir))
	if err != nil {
		return err
	}
	// The empty file lets the next command recognise the folder after an interruption.
	if err := disk.ReplaceAll(dir, map[string][]byte{"overlay.json": nil}); err != nil {
		return err
	}
	overlay, err := course.Overlay(lab, sub.Files, sub.Deleted, sub.Paths, dir)
	if err != nil {
		return err
	}
	fmt.Println(overlay.File)
	return nil
}

// overlayFolder returns the default folder for overlays. A submission's overlay is in a subfolder that is named after
// its absolute path.
func overlayFolder(course *runner.Course) (string, error) {
	work, err := workFolder(course)
	return filepath.Join(work, "_overlay"), err
}
