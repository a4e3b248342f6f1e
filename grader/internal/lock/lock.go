// Package lock keeps commands from changing the same files at once, even on different machines.
//
//	held, err := lock.Folder(ctx, "out/lab1", lock.Write, nil)
//	defer held.Release()
//
// A lock ends with its process. On systems other than Unix, locking always succeeds and has no effect.
package lock

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"
	"time"

	"distlabs/grader/internal/disk"
)

// Name is the file that [Folder] locks. It stays in the folder afterwards.
const Name = ".lock"

// ErrBusy means that somebody else holds the lock.
var ErrBusy = errors.New("it is locked")

// An Access says what the holder of a lock will do.
type Access int

const (
	Write Access = iota
	Read         // also works in a folder that this account can't change
)

// A Lock is a locked folder.
type Lock struct {
	// WriteErr says why a reader must not change the folder. It is nil if the lock also allows writing.
	WriteErr error

	dir          string
	folder, file *os.File // either may be nil
}

// File creates a file if necessary, and locks it until it is closed. It doesn't wait. On a file system without locks,
// the error is [errors.ErrUnsupported].
func File(path string) (*os.File, error) { return open(path, os.O_RDWR|os.O_CREATE, exclusive) }

// Folder locks a folder, and waits until that is possible or ctx is done. Unless whileBusy is nil, Folder calls it
// before each pause, and gives up if it returns an error. On a file system without locks, Folder has no effect.
//
// It takes two locks. NFS shares only the lock on a file between machines. The lock on the folder itself also holds if
// a reader can't open that file, and while [Lock.RemoveFolder] deletes it.
func Folder(ctx context.Context, dir string, access Access, whileBusy func() error) (*Lock, error) {
	l, err := OnThisMachine(ctx, dir, whileBusy)
	if err != nil {
		return nil, err
	}
	path := filepath.Join(dir, Name)
	isNew := !disk.IsTaken(path)
	l.file, err = await(ctx, whileBusy, func() (*os.File, error) { return File(path) })
	if isNew { // otherwise a visit by root or by another TA would lock out the folder's owner
		disk.ShareLikeFolder(path)
	}
	if IsDenied(err) {
		l.WriteErr = fmt.Errorf("cannot change %s, because this account can't lock it: %w", dir, err)
		err = l.WriteErr
	}
	if l.WriteErr != nil && access == Read { // NFS grants only a shared lock on a file that is open for reading
		l.file, err = await(ctx, whileBusy, func() (*os.File, error) { return open(path, os.O_RDONLY, shared) })
		if IsDenied(err) || errors.Is(err, fs.ErrNotExist) {
			err = nil
		}
	}
	if err != nil {
		l.Release()
		return nil, err
	}
	return l, nil
}

// OnThisMachine is like [Folder], but doesn't create a file. Other machines may therefore not see the lock.
func OnThisMachine(ctx context.Context, dir string, whileBusy func() error) (*Lock, error) {
	folder, err := await(ctx, whileBusy, func() (*os.File, error) { return open(dir, os.O_RDONLY, exclusive) })
	if err != nil {
		return nil, err
	}
	return &Lock{dir: dir, folder: folder}, nil
}

// Release ends the lock. It may be called more than once.
func (l *Lock) Release() {
	l.file.Close()
	l.folder.Close()
}

// RemoveFolder removes the locked folder. NFS can't delete an open file, so the lock's own file is closed and removed
// last.
func (l *Lock) RemoveFolder() error {
	entries, err := os.ReadDir(l.dir)
	for _, e := range entries {
		if err == nil && e.Name() != Name {
			err = disk.RemoveAll(filepath.Join(l.dir, e.Name()))
		}
	}
	if err != nil {
		return err
	}
	l.file.Close()
	return disk.RemoveSynced(l.dir)
}

// IsDenied reports whether an error comes from missing permissions or a read-only disk.
func IsDenied(err error) bool {
	return errors.Is(err, fs.ErrPermission) || errors.Is(err, syscall.EROFS)
}

// await calls try until the lock isn't busy. It polls, because a blocking flock can't be cancelled. The file is nil if
// the file system has no locks.
func await(ctx context.Context, whileBusy func() error, try func() (*os.File, error)) (*os.File, error) {
	for {
		f, err := try()
		if errors.Is(err, errors.ErrUnsupported) {
			return nil, nil
		} else if !errors.Is(err, ErrBusy) {
			return f, err
		}
		if whileBusy != nil {
			if err := whileBusy(); err != nil {
				return nil, err
			}
		}
		select {
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-time.After(20 * time.Millisecond):
		}
	}
}

// open opens a file or folder, and locks it without waiting.
func open(path string, flags, kind int) (*os.File, error) {
	f, err := os.OpenFile(path, flags, disk.FileMode)
	if err != nil {
		return nil, err
	}
	if err := flock(f, kind); err != nil {
		f.Close()
		return nil, &fs.PathError{Op: "lock", Path: path, Err: err}
	}
	return f, nil
}
