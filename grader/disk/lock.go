package disk

import "context"

// LockFolder is like [LockFolderContext], but waits silently for as long as necessary.
func LockFolder(dir string) (unlock func(), err error) { return LockFolderOr(dir, func() {}) }

// LockFolderOr is like [LockFolderContext], but waits for as long as necessary.
func LockFolderOr(dir string, beforeWaiting func()) (unlock func(), err error) {
	return LockFolderContext(context.Background(), dir, beforeWaiting)
}
