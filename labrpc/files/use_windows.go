package files

import (
	"errors"
	"syscall"
)

const (
	sharingViolation = syscall.Errno(32)
	folderNotEmpty   = syscall.Errno(145) // a removed file remains until all programs have closed it
)

// inUse reports whether an operation may have failed because another program has opened the file.
func inUse(err error) bool {
	return errors.Is(err, syscall.ERROR_ACCESS_DENIED) ||
		errors.Is(err, sharingViolation) ||
		errors.Is(err, folderNotEmpty)
}
