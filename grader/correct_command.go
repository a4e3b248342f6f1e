package main

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"distlabs/grader/class"
	"distlabs/grader/decision"
	"distlabs/grader/report"
	"distlabs/grader/say"
	"distlabs/grader/trial"
)

// A correctCommand grades a corrected copy of some files of a student, for example without a typing error that
// keeps the code from compiling.
type correctCommand struct {
	Report         string   `short:"r" placeholder:"DIR" help:"The folder of the report (default: the newest report of this student in out)."`
	Reason         string   `help:"The reason, which the student can read in the report."`
	Deduct         int      `placeholder:"POINTS" help:"The points that the student loses for the correction."`
	By             string   `help:"The name of the person who decided (default: your login)."`
	DB             string   `placeholder:"ADDRESS" help:"The database with the results of runs (default: the file of the report, or the server in GRADER_DB)."`
	Undo           bool     `help:"Grade the student's own files again."`
	Roster         string   `placeholder:"FILE" help:"A new grading worksheet of Moodle, or another roster, in place of that of the report. The files for upload then do not replace grades that were changed by hand."`
	Jobs           int      `help:"Processes at the same time (default: as many as there are processors, and 1 GB of memory each)."`
	Student        string   `arg:"" help:"The student's name, number or e-mail address, or the name of the student's folder in the report."`
	Files          []string `arg:"" optional:"" help:"The corrected copies. Each replaces the file of the same name; those of another lab are in a folder with its name, such as lab4-raft/raft.go."`
	sandboxOptions `embed:""`
}

// Run grades the student with the corrected files, and writes the report again.
func (k *correctCommand) Run(ctx context.Context, course *trial.Course) error {
	switch {
	case !k.Undo && len(k.Files) == 0:
		return errors.New("name the corrected files, or use -undo")
	case !k.Undo && strings.TrimSpace(k.Reason) == "":
		return errors.New("the reason is missing: add -reason; the student can read it")
	case k.Deduct < 0:
		return fmt.Errorf("-deduct %d: the number of points must not be negative", k.Deduct)
	}
	out, err := reportWith(course, k.Report, "", k.Student)
	if err != nil {
		return err
	}
	stored, err := class.Open(course, out)
	if err != nil {
		return err
	}
	if k.Roster != "" {
		if err := stored.UseRoster(k.Roster); err != nil {
			return err
		}
	}
	grade, err := report.Find(stored.Grades, k.Student)
	if err != nil {
		return err
	}
	if err := stored.Changeable("correct"); err != nil {
		return err
	}
	if stored.DB = databaseOf(stored.Kept, k.DB); stored.DB == "" {
		return fmt.Errorf("the results of %s are on a server: name it with -db or in GRADER_DB", out)
	}
	stored.Jobs = jobs(k.Jobs)
	old, err := stored.CorrectionOf(grade)
	if err != nil {
		return err
	}
	if k.Undo {
		if old == nil {
			return fmt.Errorf("there is no correction for %s", say.Plain(decision.NameOf(grade)))
		}
		if err := stored.Correct(ctx, grade, nil, nil, k.box); err != nil {
			return err
		}
		return sayImports(course, out)
	}
	if old != nil {
		fmt.Printf("this replaces the correction of %s (%s)\n", strings.Join(old.Files, ", "), say.Plain(old.Reason))
	}
	by := &decision.Correction{Deduct: k.Deduct, Reason: k.Reason, By: decidedBy(k.By), When: time.Now().UTC().Round(time.Second)}
	if err := stored.Correct(ctx, grade, by, k.Files, k.box); err != nil {
		return err
	}
	return sayImports(course, out)
}

// sayImports prints what the staff must know before they upload the grades of a report.
func sayImports(course *trial.Course, out string) error {
	stored, err := class.Open(course, out)
	if err != nil {
		return err
	}
	pages, err := stored.Pages(course, stored.Lab)
	if err != nil {
		return err
	}
	for _, line := range pages.Imports(stored.Grades) {
		fmt.Println(line)
	}
	return nil
}
