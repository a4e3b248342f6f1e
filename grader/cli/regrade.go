package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"time"

	"distlabs/grader/grading"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/journal"
	"distlabs/grader/internal/lock"
	"distlabs/grader/review/record"
	"distlabs/grader/runner"
	"distlabs/grader/runner/store"
)

// A regradeCommand grades the submissions of a report again, after a change of a test or of the
// table of labs. An edit to any of a lab's tests repeats all of its runs. Overrides and corrections are kept.
type regradeCommand struct {
	Old    string `arg:"" help:"The report's folder."`
	New    string `arg:"" help:"A new folder for the updated report and the differences."`
	DB     string `placeholder:"ADDRESS" help:"${results}"`
	Roster string `placeholder:"FILE" help:"${new_roster}"`
	Jobs   int    `placeholder:"N" help:"${jobs}"`

	DespiteReference bool `help:"Write the upload files even if the reference solution fails a test."`

	sandboxOptions `embed:""`

	programFlags []string // see grading.Options.ProgramFlags
}

func (*regradeCommand) Help() string {
	return "Regrades the submissions in a report and prints the differences. " +
		"If you edited a test, all of the lab's tests run again, which takes as long as the first grading. " +
		"Overrides and corrections are kept. Final grades that fall are held until you accept them, " +
		"unless your own settings caused that. To discard the new report, delete its folder."
}

// databaseOf returns the database for a report: the one named with -db, the report's own, or GRADER_DB, in this order.
// If the report's database is gone or has stayed with the original of a copy, the one in the report's folder replaces it.
func databaseOf(state *grading.State, named string) grading.Database {
	stored, inside := string(state.DB), filepath.Join(state.Out, "grader.db")
	folder := filepath.Dir(stored)
	isOriginals := !state.Location.Owns(stored) && disk.Exists(filepath.Join(folder, grading.StateFile))
	if named == "" && stored != "" && (!disk.Exists(folder) || isOriginals) {
		fmt.Printf("using %s for the saved runs, because %s is no longer with the report; -db selects another file\n",
			inside, stored)
		return grading.Database(inside)
	}
	return cmp.Or(grading.Database(named), state.DB, grading.Database(os.Getenv(store.AddressVariable)))
}

// Run grades, and prints the differences.
func (r *regradeCommand) Run(ctx context.Context, program *Program, course *runner.Course) error {
	return refreshAfter(ctx, course, r.New, r.regrade(ctx, program, course))
}

// regrade locks both folders, and writes the new report.
func (r *regradeCommand) regrade(ctx context.Context, program *Program, course *runner.Course) error {
	unlock, err := grading.Lock(ctx, r.Old)
	if err != nil {
		return err
	}
	defer unlock()
	state, err := grading.Read(r.Old)
	if err != nil {
		return err
	}
	for _, path := range state.Paths {
		if !disk.Exists(path) {
			return submissionsGone(r.Old, path)
		}
	}
	again := &gradeOptions{Options: state.Options, sandboxOptions: r.sandboxOptions}
	if again.DB = databaseOf(state, r.DB); again.DB == "" {
		return fmt.Errorf("the results for %s are on a database server: give its address with -db or GRADER_DB, or "+
			"pass a new file to -db to redo all runs", r.Old)
	}
	if again.Commits, err = gradedCommits(r.Old); err != nil {
		return err
	}
	if err := grading.CheckCopies(r.Old); err != nil {
		return err
	}
	isNew := !disk.Exists(r.New)
	if err := disk.MkdirSynced(r.New); err != nil {
		return err
	}
	if disk.Same(r.Old, r.New) {
		return r.notEmptyError()
	}
	unlockNew, err := journal.Lock(ctx, r.New, lock.Write)
	if err != nil {
		return err
	}
	defer unlockNew()
	if err := r.prepareFolder(course); err != nil {
		return err
	}
	began := time.Now()
	again.Out = r.New
	again.Jobs = r.Jobs
	again.ProgramFlags = r.programFlags
	again.Roster = cmp.Or(r.Roster, state.Roster)
	again.Regrades = r.Old
	again.KeepMatches = r.Roster == ""
	again.DespiteReference = r.DespiteReference // not inherited: the staff accepted only the old failures
	gradeErr := again.grade(ctx, program, course)
	if ctx.Err() != nil {
		return gradeErr
	}
	if now, err := grading.Read(r.New); err != nil || now.When.Before(began) { // the grading wrote no report
		if isNew {
			gradeErr = errors.Join(gradeErr, r.removeFolder())
		}
		return cmp.Or(gradeErr, err)
	}
	if err := r.compare(ctx, state); err != nil || isFileError(gradeErr) {
		return errors.Join(gradeErr, err)
	}
	return errors.Join(gradeErr, disk.RemoveAll(r.claimFile()))
}

// compare links the old report to the new one, and prints and stores their differences.
func (r *regradeCommand) compare(ctx context.Context, old *grading.State) error {
	diff, err := grading.ReadDiff(r.Old, r.New)
	if err != nil {
		return err
	}
	// If the old report is read-only, it cannot get a decision by mistake either.
	if err := r.link(ctx, old); err != nil && !lock.IsDenied(err) {
		return err
	}
	fmt.Println("\ndifferences:")
	file := filepath.Join(r.New, grading.DiffFile)
	return errors.Join(diff.Write(os.Stdout), disk.RemoveUnfinished(file), disk.Replace(file, disk.FileMode, diff.Write))
}

// link stores the new report's path in the old report.
func (r *regradeCommand) link(ctx context.Context, old *grading.State) error {
	unlock, err := journal.Lock(ctx, r.Old, lock.Write)
	if err != nil {
		return err
	}
	defer unlock()
	old.EarlierRegrades = slices.DeleteFunc(old.RegradedCopies(), func(dir string) bool { return disk.Same(dir, r.New) })
	if old.RegradedTo, err = filepath.Abs(r.New); err != nil {
		return err
	}
	return journal.Run(r.Old, grading.CanRebuild, func(change *journal.Change) error {
		if err := change.MoveAside(grading.StateFile); err != nil {
			return err
		}
		return old.Write()
	})
}

// isFileError reports whether a file operation failed, in which case the staff will want to repeat the command.
func isFileError(err error) bool { return errors.As(err, new(syscall.Errno)) }

// gradedCommits returns the commits that were graded in a report, by the ID of the submission.
func gradedCommits(out string) (map[string]string, error) {
	grades, err := grading.Grades(out)
	if err != nil {
		return nil, err
	}
	commits := make(map[string]string)
	for _, g := range grades {
		commits[g.ID] = g.Commit
	}
	corrections, err := record.ReadCorrections(out)
	for _, c := range corrections {
		commits[c.ID] = cmp.Or(commits[c.ID], c.Commit) // the grade of a corrected copy names no commit
	}
	return commits, err
}
