//go:build unix

package disk

import (
	"os"

	"golang.org/x/sys/unix"
)

// LockFolder locks a folder until unlock is called or the process ends. If another process has locked it, LockFolder
// waits. On a file system without locks it does nothing.
func LockFolder(dir string) (unlock func(), err error) { return LockFolderOr(dir, func() {}) }

// LockFolderOr is like [LockFolder], but calls beforeWaiting if another process has locked the folder.
func LockFolderOr(dir string, beforeWaiting func()) (unlock func(), err error) {
	f, err := os.Open(dir)
	if err != nil {
		return nil, err
	}
	if unix.Flock(int(f.Fd()), unix.LOCK_EX|unix.LOCK_NB) == unix.EWOULDBLOCK {
		beforeWaiting()
	}
	for unix.Flock(int(f.Fd()), unix.LOCK_EX) == unix.EINTR {
	}
	return func() { f.Close() }, nil
}
