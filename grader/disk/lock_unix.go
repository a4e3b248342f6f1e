//go:build unix

package disk

import (
	"context"
	"os"
	"time"

	"golang.org/x/sys/unix"
)

// LockFolderContext locks a folder until unlock is called or the process ends. If another process holds the lock, it
// calls beforeWaiting and waits until the lock is free or ctx is done. On a file system without locks it does nothing.
func LockFolderContext(ctx context.Context, dir string, beforeWaiting func()) (unlock func(), err error) {
	f, err := os.Open(dir)
	if err != nil {
		return nil, err
	}
	// A blocking flock can't be cancelled, so poll.
	tryLock := func() bool {
		err := unix.Flock(int(f.Fd()), unix.LOCK_EX|unix.LOCK_NB)
		return err != unix.EWOULDBLOCK && err != unix.EINTR
	}
	if !tryLock() {
		beforeWaiting()
	}
	for !tryLock() {
		select {
		case <-ctx.Done():
			f.Close()
			return nil, ctx.Err()
		case <-time.After(20 * time.Millisecond):
		}
	}
	return func() { f.Close() }, nil
}
