package journal

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/lock"
)

// held maps the absolute paths of the folders that this process has locked to their heldLock.
var held sync.Map

type heldLock struct {
	*lock.Lock
	token string // is in the lock's file, because two mounts of one folder can look like different folders
}

// Lock locks a folder against other processes until unlock is called, and then recovers from any interrupted change. If
// it has to wait, it says so on standard error. It does nothing if the folder doesn't exist, or if this process has
// already locked it under any name.
func Lock(ctx context.Context, dir string, access lock.Access) (unlock func(), err error) {
	path, err := filepath.Abs(dir)
	if err != nil || !disk.Exists(dir) {
		return func() {}, err
	}
	own := heldAt(dir)
	var l *lock.Lock
	if own == nil {
		announce := sync.OnceFunc(func() { fmt.Fprintf(os.Stderr, "waiting for another command that has locked %s\n", dir) })
		l, err = lock.Folder(ctx, dir, access, func() error {
			if own = heldByToken(dir); own != nil {
				return lock.ErrBusy
			}
			announce()
			return nil
		})
	}
	switch {
	case own != nil && access == lock.Write:
		return func() {}, own.WriteErr
	case own != nil:
		return func() {}, nil
	case err != nil:
		return nil, err
	}
	// Other commands wait for an interrupted change, so settle it now instead of at the end of a long grading.
	if err := catchUp(dir, l); err != nil {
		l.Release()
		return nil, err
	}
	token := rand.Text()
	writeToken(path, token)
	held.Store(path, heldLock{l, token})
	return func() {
		held.Delete(path)
		writeToken(path, "")
		l.Release()
	}, nil
}

// RemoveLocked removes a folder that this process has locked.
func RemoveLocked(dir string) error {
	if own := heldAt(dir); own != nil {
		return own.RemoveFolder()
	}
	return errors.New(dir + " is not locked")
}

// catchUp finishes what earlier commands left undone, if the lock allows that.
func catchUp(dir string, l *lock.Lock) error {
	if l.WriteErr == nil {
		_ = RemoveLeftovers(dir) // the staff have been warned about them
		return Recover(dir)
	}
	if disk.IsTaken(filepath.Join(dir, Folder)) {
		return fmt.Errorf("the grader can't recover from an interrupted command: %w", l.WriteErr)
	}
	return nil
}

// heldAt returns this process's lock on a folder, or nil.
func heldAt(dir string) *lock.Lock {
	for path, l := range held.Range {
		if disk.Same(path.(string), dir) {
			return l.(heldLock).Lock
		}
	}
	return nil
}

// heldByToken is like heldAt, but finds a lock that was taken through another mount. The folder's lock must be busy,
// because a copy of the folder has the same token.
func heldByToken(dir string) *lock.Lock {
	token, _ := os.ReadFile(filepath.Join(dir, lock.Name))
	for _, l := range held.Range {
		if l := l.(heldLock); l.token == string(token) {
			return l.Lock
		}
	}
	return nil
}

// writeToken ignores errors, because the folder may be read-only or gone.
func writeToken(dir, token string) {
	if f, err := os.OpenFile(filepath.Join(dir, lock.Name), os.O_WRONLY|os.O_TRUNC, 0); err == nil {
		_, _ = f.WriteString(token)
		f.Close()
	}
}
