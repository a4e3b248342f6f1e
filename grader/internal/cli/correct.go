package cli

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"distlabs/grader/class"
	"distlabs/grader/decision"
	"distlabs/grader/say"
	"distlabs/grader/trial"
)

// A correctCommand grades a submission in which the staff have replaced some files, for example to fix a typo that
// keeps the code from compiling.
type correctCommand struct {
	Report  string   `short:"r" placeholder:"DIR" help:"${report}"`
	Reason  string   `placeholder:"TEXT" help:"${reason}"`
	Deduct  int      `placeholder:"POINTS" help:"The points that the correction costs the student."`
	By      string   `placeholder:"NAME" help:"${by}"`
	DB      string   `placeholder:"ADDRESS" help:"${results}"`
	Undo    bool     `help:"Go back to the student's own files."`
	Roster  string   `placeholder:"FILE" help:"${new_roster}"`
	Jobs    int      `placeholder:"N" help:"${jobs}"`
	Student string   `arg:"" help:"${student}"`
	Files   []string `arg:"" optional:"" name:"file" help:"The corrected files."`

	sandboxOptions `embed:""`
}

func (*correctCommand) Help() string {
	return `Each FILE replaces the student's file with the same name. Put files of an earlier lab into a folder with
that lab's name, such as lab4-raft/raft.go. The report shows the reason and the deduction.

    grader correct ada fixed/raft.go -deduct 5 -reason 'a typo'`
}

// Run grades the student with the corrected files, and writes the report again.
func (k *correctCommand) Run(ctx context.Context, program *Program, course *trial.Course) error {
	switch {
	case !k.Undo && len(k.Files) == 0:
		return errors.New("name the corrected files, or use -undo")
	case !k.Undo && strings.TrimSpace(k.Reason) == "":
		return errNoReason
	case k.Deduct < 0:
		return fmt.Errorf("-deduct %d: the number of points must not be negative", k.Deduct)
	}
	query := reportQuery{named: k.Report, student: k.Student}
	return changeReport(ctx, course, query, k.Roster, "correct", func(stored *class.Stored) error {
		stored.Jobs = program.jobs(k.Jobs)
		if err := k.change(ctx, stored); err != nil {
			return err
		}
		printLines(stored.News())
		return nil
	})
}

// change applies the command to the opened report.
func (k *correctCommand) change(ctx context.Context, stored *class.Stored) error {
	grade, err := stored.Find(k.Student)
	if err != nil {
		return err
	}
	if !decision.Submitted(grade) {
		return fmt.Errorf("%s has no submission to correct", say.Plain(grade.Student))
	}
	if stored.DB = databaseOf(stored.Kept, k.DB); stored.DB == "" {
		return fmt.Errorf("the results of %s are on a server: name it with -db or in GRADER_DB", stored.Out)
	}
	switch old, err := stored.CorrectionOf(grade); {
	case err != nil:
		return err
	case k.Undo && old == nil:
		return fmt.Errorf("there is no correction for %s", say.Plain(decision.NameOf(grade)))
	case k.Undo:
		return stored.Correct(ctx, grade, nil, nil, k.box)
	case old != nil:
		fmt.Printf("this replaces the correction of %s (%s)\n", strings.Join(old.Files, ", "), say.Plain(old.Reason))
	}
	by := &decision.Correction{
		Deduct: k.Deduct,
		Reason: k.Reason,
		By:     decidedBy(k.By),
		When:   time.Now().UTC().Round(time.Second),
	}
	return stored.Correct(ctx, grade, by, k.Files, k.box)
}
