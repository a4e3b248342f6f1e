package class

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"

	"distlabs/grader/disk"
)

// A change of a report replaces many files: the students' pages, the class pages, and the decisions. Before a file or
// folder is replaced, the change moves the old one into the folder _undo, and adds it to a list there. If the process
// ends before the change is complete, the next command that opens the report finds the list, and puts everything back.

const (
	undoFolder = "_undo"
	undoList   = "changes.json" // in this folder. Without it, the change is complete
)

// A replacedPath is a file or folder that a change replaces.
type replacedPath struct {
	Path string `json:"path"`          // relative to the report
	New  bool   `json:"new,omitempty"` // there was none before
}

// A change is a change of a report that has begun.
type change struct {
	out string
	all []replacedPath
}

// changeReport calls write, which must call moveAside before it replaces anything. If write fails or the process ends,
// the report stays as it was.
func changeReport(out string, write func(*change) error) error {
	return whileLocked(context.Background(), out, func() error { // commands already hold the lock
		err := write(&change{out: out})
		if err == nil {
			err = os.RemoveAll(filepath.Join(out, undoFolder, undoList))
		}
		return errors.Join(err, undo(out)) // without the list, undo only removes the old files
	})
}

// moveAside moves the files and folders that the change will replace into the undo folder. They need not exist.
func (c *change) moveAside(paths ...string) error {
	for _, path := range paths {
		c.all = append(c.all, replacedPath{path, !disk.Exists(filepath.Join(c.out, path))})
	}
	if err := disk.WriteJSON(filepath.Join(c.out, undoFolder, undoList), c.all); err != nil {
		return err
	}
	for _, r := range c.all[len(c.all)-len(paths):] {
		if r.New {
			continue
		}
		old := c.old(r.Path)
		made := os.MkdirAll(filepath.Dir(old), 0o755)
		moved := os.Rename(filepath.Join(c.out, r.Path), old)
		if err := errors.Join(made, moved); err != nil {
			return err
		}
	}
	return nil
}

// old returns where the old version of a file or folder is.
func (c *change) old(path string) string { return filepath.Join(c.out, undoFolder, "old", path) }

// Restore undoes an interrupted change of a report. If another process is changing the report, Restore waits until
// it finishes or ctx is done. [Read], [Grades] and [Open] also restore the report, but their wait can't be cancelled.
func Restore(ctx context.Context, out string) error {
	if !disk.Exists(filepath.Join(out, undoFolder)) {
		return nil
	}
	return whileLocked(ctx, out, func() error { return nil })
}

// locked is the set of the reports that this process has locked with [Lock], by their absolute paths.
var locked sync.Map

// Lock locks the report in a folder against other processes until unlock is called, and waits if it is locked, with a
// line on standard error. A command must call it before it reads the report.
// It does nothing if the folder does not exist.
func Lock(out string) (unlock func(), err error) { return LockContext(context.Background(), out) }

// LockContext is like [Lock], but stops waiting when ctx is done.
func LockContext(ctx context.Context, out string) (unlock func(), err error) {
	path, err := filepath.Abs(out)
	if _, isLocked := locked.Load(path); err != nil || isLocked || !disk.Exists(out) {
		return func() {}, err
	}
	release, err := disk.LockFolderContext(ctx, out, func() {
		fmt.Fprintf(os.Stderr, "waiting for another command that has locked %s\n", out)
	})
	if err != nil {
		return nil, err
	}
	locked.Store(path, true)
	return func() {
		locked.Delete(path)
		release()
	}, nil
}

// whileLocked locks the report, undoes an interrupted change, and calls f. Cancelling ctx only ends a wait for the
// lock, so a stopped command can still write its results.
func whileLocked(ctx context.Context, out string, f func() error) error {
	if err := os.MkdirAll(out, 0o755); err != nil {
		return err
	}
	unlock, err := LockContext(ctx, out)
	if err != nil {
		return err
	}
	defer unlock()
	if err := undo(out); err != nil {
		return err
	}
	return f()
}

// undo puts everything back that an incomplete change has replaced. It can be interrupted and repeated.
func undo(out string) error {
	c := &change{out: out}
	list := filepath.Join(out, undoFolder, undoList)
	if err := disk.ReadJSON(list, &c.all); err != nil && !disk.Missing(err) {
		return err
	}
	for _, r := range c.all {
		path := filepath.Join(out, r.Path)
		old := c.old(r.Path)
		var err error
		if r.New {
			err = os.RemoveAll(path)
		} else if disk.Exists(old) { // else it was not moved yet, or is back
			err = errors.Join(os.RemoveAll(path), os.Rename(old, path))
		}
		if err == nil && disk.Exists(filepath.Dir(path)) {
			err = disk.RemoveUnfinished(path)
		}
		if err != nil {
			return err
		}
	}
	if err := os.RemoveAll(list); err != nil {
		return err
	}
	return os.RemoveAll(filepath.Join(out, undoFolder))
}
