package cli

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"distlabs/grader/grading"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/journal"
	"distlabs/grader/internal/locate"
	"distlabs/grader/internal/lock"
	"distlabs/grader/report"
	"distlabs/grader/review"
	"distlabs/grader/review/record"
	"distlabs/grader/runner"
)

// A regradeClaim is the first file that a regrade writes into its new folder, and the last one that it removes. It lets
// a repeated command tell its own unfinished folder from anybody else's.
type regradeClaim struct {
	From string `json:"from"` // the old report, relative to the new one

	// Copied is the time in the old report's record when its decisions were copied.
	Copied time.Time `json:"copied,omitzero"`

	// Decisions is the digest of the overrides and corrections that were copied.
	Decisions string `json:"decisions,omitempty"`
}

func (r *regradeCommand) claimFile() string { return filepath.Join(r.New, grading.RegradeClaim) }

// prepareFolder claims the new folder, which must be locked, and copies the old report's decisions into it.
func (r *regradeCommand) prepareFolder(course *runner.Course) error {
	claim, err := r.claim()
	if err != nil {
		return err
	}
	old, err := grading.ReadRecord(course, r.Old)
	if err != nil {
		return err
	}
	decisions, err := digestOfDecisions(r.Old)
	if err != nil {
		return err
	}
	if r.hasNewReport() { // the staff may have used it since the interruption
		if claim.Copied.Equal(old.WrittenAt) {
			return nil
		}
		if err := r.checkNoOwnDecisions(claim.Decisions, decisions); err != nil {
			return err
		}
	}
	written, err := review.ReadUploads(r.New)
	if err != nil {
		return err
	}
	return journal.Run(r.New, grading.CanRebuild, func(change *journal.Change) error {
		if err := change.MoveAside(append(report.Files(), grading.StateFile, grading.Lists, grading.RegradeClaim)...); err != nil {
			return err
		}
		if err := grading.CopyRecord(course, r.Old, r.New); err != nil {
			return err
		}
		claim.Copied = old.WrittenAt
		claim.Decisions = decisions
		old.OriginalFolder = cmp.Or(old.OriginalFolder, r.originalName())
		return errors.Join(old.Write(r.New), written.AddTo(r.New), disk.WriteJSON(r.claimFile(), claim))
	})
}

// originalName returns the old report's name, before any rename that made room for the new report.
func (r *regradeCommand) originalName() string {
	var stored grading.State // grading.Read would update the location
	if disk.ReadJSON(filepath.Join(r.Old, grading.StateFile), &stored) == nil && disk.Same(stored.Location.Folder, r.New) {
		return filepath.Base(locate.Absolute(r.New))
	}
	return filepath.Base(locate.Absolute(r.Old))
}

func (r *regradeCommand) hasNewReport() bool {
	return disk.Exists(filepath.Join(r.New, grading.StateFile))
}

// claim returns this regrade's claim on the new folder. It writes one if the folder is empty.
func (r *regradeCommand) claim() (claim regradeClaim, err error) {
	to, toErr := filepath.Abs(r.New)
	from, fromErr := filepath.Abs(r.Old)
	others, readErr := r.filesBesideClaim()
	if err := errors.Join(toErr, fromErr, readErr); err != nil {
		return claim, err
	}
	if disk.ReadJSON(r.claimFile(), &claim) == nil && disk.Same(filepath.Join(to, claim.From), from) {
		return claim, nil
	}
	if len(others) > 0 {
		return claim, r.notEmptyError()
	}
	if claim.From, err = filepath.Rel(to, from); err != nil {
		return claim, err
	}
	return claim, errors.Join(disk.RemoveUnfinished(r.claimFile()), disk.WriteJSON(r.claimFile(), claim))
}

func (r *regradeCommand) notEmptyError() error {
	return fmt.Errorf("%s is not empty: choose a new folder so that you can compare the two reports", r.New)
}

// filesBesideClaim lists the new folder, without the lock, the claim and its temporary files.
func (r *regradeCommand) filesBesideClaim() ([]os.DirEntry, error) {
	entries, err := os.ReadDir(r.New)
	isOurs := func(e os.DirEntry) bool {
		return e.Name() == lock.Name || strings.HasPrefix(e.Name(), grading.RegradeClaim)
	}
	return slices.DeleteFunc(entries, isOurs), err
}

// checkNoOwnDecisions returns an error if an override or a correction was made or undone in the new report. The
// arguments are the digests of the old report's decisions when they were copied, and now.
func (r *regradeCommand) checkNoOwnDecisions(copied, current string) error {
	own, err := digestOfDecisions(r.New)
	if err != nil {
		return err
	}
	if own != copied && own != current { // forget changes both reports
		return fmt.Errorf("the interrupted regrade can't continue, because %s has changed. Starting over would lose decisions "+
			"that you made in %s (see its %s and %s). Make the same decisions in %[1]s, then regrade into a new folder",
			r.Old, r.New, record.OverridesFile, record.CorrectionsFile)
	}
	return nil
}

// digestOfDecisions identifies the overrides and corrections in a report.
func digestOfDecisions(out string) (string, error) {
	sum := sha256.New()
	overrides, overridesErr := record.ReadOverrides(out)
	corrections, correctionsErr := record.ReadCorrections(out)
	for _, o := range overrides {
		fmt.Fprintln(sum, o.ID, o.Key, o.Test, o.Points, o.When.UnixNano())
	}
	for _, c := range corrections {
		fmt.Fprintln(sum, c.ID, c.When.UnixNano())
	}
	return fmt.Sprintf("%.8x", sum.Sum(nil)), errors.Join(overridesErr, correctionsErr)
}

// removeFolder removes the new folder after a failure, unless it holds a report. The claim goes last, in case the
// removal is interrupted too.
func (r *regradeCommand) removeFolder() error {
	if err := journal.Recover(r.New); err != nil || r.hasNewReport() {
		return err
	}
	others, err := r.filesBesideClaim()
	for _, e := range others {
		err = errors.Join(err, disk.RemoveAll(filepath.Join(r.New, e.Name())))
	}
	if err != nil {
		return err
	}
	return journal.RemoveLocked(r.New)
}
