package disk

import (
	"context"
	"sync"

	"distlabs/grader/internal/lock"
)

// LockFolder is like [LockFolderContext], but waits silently for as long as necessary.
func LockFolder(dir string) (unlock func(), err error) { return LockFolderOr(dir, func() {}) }

// LockFolderOr is like [LockFolderContext], but waits for as long as necessary.
func LockFolderOr(dir string, beforeWaiting func()) (unlock func(), err error) {
	return LockFolderContext(context.Background(), dir, beforeWaiting)
}

// LockFolderContext locks a folder until unlock is called or the process ends. If another process holds the lock, it
// calls beforeWaiting and waits until the lock is free or ctx is done. On a file system without locks it does nothing,
// and on NFS other machines don't see the lock.
func LockFolderContext(ctx context.Context, dir string, beforeWaiting func()) (unlock func(), err error) {
	beforeWaiting = sync.OnceFunc(beforeWaiting)
	held, err := lock.OnThisMachine(ctx, dir, func() error {
		beforeWaiting()
		return nil
	})
	if err != nil {
		return nil, err
	}
	return held.Release, nil
}
