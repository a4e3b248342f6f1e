//go:build !unix

package disk

// LockFolder does nothing on this system. Do not change a report with several commands at the same time.
func LockFolder(string) (unlock func(), err error) { return func() {}, nil }

// LockFolderOr does nothing on this system.
func LockFolderOr(string, func()) (unlock func(), err error) { return func() {}, nil }
