//go:build !unix

package disk

import "context"

// LockFolderContext does nothing on this system. Do not change a report with several commands at the same time.
func LockFolderContext(context.Context, string, func()) (unlock func(), err error) {
	return func() {}, nil
}
