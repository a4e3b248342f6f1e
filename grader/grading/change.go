package grading

import (
	"context"
	"path/filepath"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/journal"
	"distlabs/grader/internal/lock"
	"distlabs/grader/report"
)

// changeReport locks a report and changes it in one transaction; see [journal.Run].
func changeReport(out string, write func(*journal.Change) error) error {
	if err := report.CheckFeedbackFolder(out); err != nil {
		return err
	}
	if err := disk.MkdirSynced(out); err != nil {
		return err
	}
	unlock, err := journal.Lock(context.Background(), out, lock.Write) // commands already hold the lock
	if err != nil {
		return err
	}
	defer unlock()
	return journal.Run(out, CanRebuild, write)
}

// Restore undoes or finishes an interrupted change of a report. If another process is changing the report, Restore waits
// until it ends or ctx is done. [Read], [Grades] and [Open] also restore the report, but their wait can't be cancelled.
func Restore(ctx context.Context, out string) error {
	if !disk.Exists(filepath.Join(out, journal.Folder)) {
		return nil
	}
	unlock, err := Lock(ctx, out)
	if err != nil {
		return err
	}
	defer unlock()
	return journal.Recover(out)
}

// Lock locks the report in a folder against other processes until unlock is called. If it is locked, Lock waits until it
// is free or ctx is done, with a line on standard error. A command must call it before it reads the report.
// It does nothing if the folder does not exist. A read-only report can be locked too, but changing it will fail.
func Lock(ctx context.Context, out string) (unlock func(), err error) {
	return journal.Lock(ctx, out, lock.Read)
}
