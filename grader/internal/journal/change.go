// Package journal changes many files in a folder as one transaction.
//
//	err := journal.Run(dir, canRebuild, func(c *journal.Change) error {
//		if err := c.MoveAside("record.json"); err != nil {
//			return err
//		}
//		return disk.WriteJSON(filepath.Join(dir, "record.json"), r)
//	})
//
// Before a file or folder is replaced, the change adds it to a list and moves the old version aside. When everything is
// written and synced, the change commits by writing a second list, with the renames that had to wait until then. After a
// crash, [Recover] carries out those renames if the second list exists, and otherwise puts the old versions back.
//
// The caller must [Lock] the folder. All paths in a change are relative to it.
package journal

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"distlabs/grader/internal/disk"
)

// Folder exists while a change is under way.
const Folder = "_undo"

var (
	undoList      = filepath.Join(Folder, "changes.json")
	commitList    = filepath.Join(Folder, "committed.json")
	oldFolder     = filepath.Join(Folder, "old")
	pendingFolder = filepath.Join(Folder, "pending")
	deletedFolder = filepath.Join(Folder, "deleted")
)

// A Change is a transaction that has begun.
type Change struct {
	dir string

	replaced []replacedPath  // the contents of undoList
	isListed map[string]bool // the paths in replaced
	renames  []rename        // the contents of commitList
}

// A replacedPath is a file or folder that a change replaces.
type replacedPath struct {
	Path string `json:"path"`
	New  bool   `json:"new,omitempty"` // there was none before
}

// A rename happens after the commit. It is skipped if From doesn't exist, so that it can be repeated.
type rename struct {
	From string `json:"from"`
	To   string `json:"to"`
}

// Run calls write, which must call [Change.MoveAside] before it creates or replaces anything. If write fails, the folder
// stays as it was. If Run returns nil, the change will survive a power cut, except for the files and folders for which
// canRebuild returns true. Replaced files keep their permissions.
func Run(dir string, canRebuild func(path string) bool, write func(*Change) error) error {
	if err := Recover(dir); err != nil {
		return err
	}
	c := &Change{dir: dir, isListed: make(map[string]bool)}
	err := write(c)
	if err == nil {
		err = c.commit(canRebuild)
	}
	return errors.Join(err, Recover(dir))
}

// MoveAside moves away the files and folders that the change will replace. They need not exist. Each call waits for the
// disk, so pass many paths at once. A folder must not be passed after something inside it.
func (c *Change) MoveAside(paths ...string) error {
	first := len(c.replaced)
	for _, path := range paths {
		if c.covers(path) {
			continue
		}
		for filepath.Dir(path) != "." && !disk.IsTaken(c.path(filepath.Dir(path))) {
			path = filepath.Dir(path) // undoing the change also removes new parents
		}
		c.isListed[path] = true
		c.replaced = append(c.replaced, replacedPath{Path: path, New: !disk.IsTaken(c.path(path))})
	}
	if len(c.replaced) == first {
		return nil
	}
	if err := disk.WriteJSON(c.path(undoList), c.replaced); err != nil {
		return err
	}
	var moves []rename
	for _, r := range c.replaced[first:] {
		moves = append(moves, rename{From: r.Path, To: filepath.Join(oldFolder, r.Path)})
	}
	return c.renameAll(moves)
}

// covers reports whether a path, or a folder above it, has already been moved aside.
func (c *Change) covers(path string) bool {
	return path != "." && (c.isListed[path] || c.covers(filepath.Dir(path)))
}

// Old returns where a file or folder is after it was moved aside.
func (c *Change) Old(path string) string { return filepath.Join(c.dir, oldFolder, path) }

// KeepOld gives a new name to something that was moved aside, once the change is committed. Otherwise it would be deleted.
func (c *Change) KeepOld(path, name string) {
	c.renames = append(c.renames, rename{From: filepath.Join(oldFolder, path), To: name})
}

// Pending returns where to write a file that must not appear before the change is committed. The first element of its
// path must have been moved aside.
func (c *Change) Pending(path string) string { return filepath.Join(c.dir, pendingFolder, path) }

// Delete deletes files and folders once the change is committed, so that a crash can never bring them back.
func (c *Change) Delete(paths ...string) {
	for _, path := range paths {
		c.renames = append(c.renames, rename{From: path, To: filepath.Join(deletedFolder, path)})
	}
}

func (c *Change) commit(canRebuild func(string) bool) error {
	pending, err := os.ReadDir(c.path(pendingFolder))
	if err != nil && !disk.Missing(err) {
		return err
	}
	for _, e := range pending {
		c.renames = append(c.renames, rename{From: filepath.Join(pendingFolder, e.Name()), To: e.Name()})
	}
	unsynced := []string{c.path(Folder), c.path(pendingFolder)}
	for _, r := range c.replaced {
		unsynced = append(unsynced, c.parentsOf(r.Path)...)
		for _, root := range []string{c.dir, c.path(pendingFolder)} {
			err := walk(root, r.Path, func(path string, _ fs.DirEntry) {
				if old, err := os.Lstat(c.Old(path)); err == nil {
					disk.KeepPermissions(old, filepath.Join(root, path))
				}
				if !canRebuild(path) {
					unsynced = append(unsynced, filepath.Join(root, path))
				}
			})
			if err != nil {
				return err
			}
		}
	}
	if err := disk.Sync(unsynced...); err != nil {
		return err
	}
	return disk.WriteJSON(c.path(commitList), c.renames)
}

// renameAll carries out renames, and syncs them together. It syncs the skipped ones too, because an interrupted command
// may have made them.
func (c *Change) renameAll(renames []rename) error {
	var folders []string
	for _, r := range renames {
		folders = append(folders, slices.Concat(c.parentsOf(r.From), c.parentsOf(r.To))...)
		if !disk.IsTaken(c.path(r.From)) {
			continue
		}
		if err := disk.Rename(c.path(r.From), c.path(r.To)); err != nil {
			return err
		}
	}
	return disk.Sync(folders...)
}

func (c *Change) path(name string) string { return filepath.Join(c.dir, name) }

// parentsOf returns the folders above a path, up to and including c.dir.
func (c *Change) parentsOf(path string) (folders []string) {
	for path != "." {
		path = filepath.Dir(path)
		folders = append(folders, c.path(path))
	}
	return folders
}

// walk visits start, if it exists, and everything below it. The paths are relative to root.
func walk(root, start string, visit func(path string, e fs.DirEntry)) error {
	if !disk.IsTaken(filepath.Join(root, start)) {
		return nil
	}
	return filepath.WalkDir(filepath.Join(root, start), func(path string, e fs.DirEntry, err error) error {
		if err == nil {
			path, err = filepath.Rel(root, path)
		}
		if err == nil {
			visit(path, e)
		}
		return err
	})
}
