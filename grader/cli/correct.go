package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"distlabs/grader/grading"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/review/record"
	"distlabs/grader/runner"
	"distlabs/labrpc/source"
)

// A correctCommand grades a submission in which the staff have replaced some files, for example to fix a typo that
// keeps the code from compiling.
type correctCommand struct {
	Report  string   `short:"r" placeholder:"DIR" help:"The report (default: the only one in out for the files' lab)."`
	Reason  string   `placeholder:"TEXT" help:"${reason}"`
	Deduct  int      `placeholder:"POINTS" help:"How many points to deduct for the correction."`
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
	return `Each FILE replaces the student's version of it, even if the names differ, or is added if there is none. To
correct an earlier lab's file, such as lab4-raft/raft.go for lab 5, choose the report with -r. The report shows the
reason and the deduction.

    grader correct ada fixed/raft.go -deduct 5 -reason 'a typo'`
}

// Run grades the student with the corrected files, and writes the report again.
func (k *correctCommand) Run(ctx context.Context, program *Program, course *runner.Course) error {
	if err := checkPlaceholder(k.Reason); err != nil {
		return err
	}
	switch {
	case !k.Undo && len(k.Files) == 0:
		return errors.New("specify the corrected files, or use -undo")
	case !k.Undo && strings.TrimSpace(k.Reason) == "":
		return errNoReason
	case k.Deduct < 0:
		return fmt.Errorf("-deduct %d: the number of points must not be negative", k.Deduct)
	}
	query := reportQuery{named: k.Report, student: k.Student}
	query.narrow = func(all []*grading.Stored) []*grading.Stored { return k.likelyReports(course, all) }
	return changeReport(ctx, course, query, k.Roster, "correct", func(stored *grading.Stored) error {
		stored.Jobs = program.jobs(k.Jobs)
		if err := k.change(ctx, course, stored); err != nil {
			return err
		}
		printLines(stored.News())
		return nil
	})
}

// likelyReports returns the reports on the corrected files' lab or, with -undo, those with a correction to undo.
func (k *correctCommand) likelyReports(course *runner.Course, all []*grading.Stored) []*grading.Stored {
	if k.Undo {
		return preferReports(all, func(s *grading.Stored) bool {
			grade, err := s.Find(k.Student)
			if err != nil {
				return false
			}
			correction, _ := s.CorrectionOf(grade) // the command reports an unreadable file later
			return correction != nil
		})
	}
	var labs []string
	for _, file := range k.Files {
		labs = append(labs, labsOfFile(course, file)...)
	}
	return preferReports(all, func(s *grading.Stored) bool { return slices.Contains(labs, s.Lab.Dir) })
}

// labsOfFile returns the lab with the file's package name, or else the labs that have a file with the same name.
func labsOfFile(course *runner.Course, file string) (labs []string) {
	text, _ := os.ReadFile(file) // the command reports a missing file later
	for _, lab := range course.Labs {
		if source.PackageName(text) == lab.Package {
			return []string{lab.Dir}
		}
		if disk.Exists(course.Path(lab.Dir + "/" + filepath.Base(file))) {
			labs = append(labs, lab.Dir)
		}
	}
	return labs
}

// change applies the command to the opened report.
func (k *correctCommand) change(ctx context.Context, course *runner.Course, stored *grading.Stored) error {
	grade, err := stored.Find(k.Student)
	if err != nil {
		return err
	}
	if !record.Submitted(grade) {
		return fmt.Errorf(`%s has no submission to correct. If the work arrived in another way, see "Work that arrives `+
			`by email" in grader/docs/complaints.md`, format.Plain(grade.Student))
	}
	for _, file := range k.Files {
		isGraded := func(lab string) bool { return slices.Contains(stored.Lab.Dirs(), lab) }
		if labs := labsOfFile(course, file); k.Report == "" && labs != nil && !slices.ContainsFunc(labs, isGraded) {
			return fmt.Errorf("%s belongs to %s, but %s is a report on %s: choose a report with -r",
				file, strings.Join(labs, " or "), stored.Out, stored.Lab.Dir)
		}
	}
	if stored.DB = databaseOf(stored.State, k.DB); stored.DB == "" {
		return fmt.Errorf("the results for %s are on a database server: give its address with -db or GRADER_DB", stored.Out)
	}
	switch old, err := stored.CorrectionOf(grade); {
	case err != nil:
		return err
	case k.Undo && old == nil:
		return fmt.Errorf("there is no correction for %s", format.Plain(record.NameOf(grade)))
	case k.Undo:
		return stored.Correct(ctx, grade, nil, nil, k.box)
	case old != nil:
		fmt.Printf("this replaces the correction of %s (%s)\n", strings.Join(old.Files, ", "), format.Plain(old.Reason))
	}
	by := &record.Correction{
		Deduct: k.Deduct,
		Reason: k.Reason,
		By:     decidedBy(k.By),
		When:   time.Now().UTC().Round(time.Second),
	}
	if err := stored.Correct(ctx, grade, by, k.Files, k.box); err != nil {
		return err
	}
	for _, name := range by.Added {
		fmt.Printf("%s is a new file, so it was added to the submission\n", format.Plain(name))
	}
	return nil
}
