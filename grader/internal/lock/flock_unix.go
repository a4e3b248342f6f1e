//go:build unix

package lock

import (
	"errors"
	"os"
	"syscall"
)

const (
	exclusive = syscall.LOCK_EX
	shared    = syscall.LOCK_SH
)

func flock(f *os.File, kind int) error {
	switch err := syscall.Flock(int(f.Fd()), kind|syscall.LOCK_NB); err {
	case syscall.EINTR:
		return flock(f, kind)
	case syscall.EWOULDBLOCK:
		return ErrBusy
	case syscall.ENOLCK, syscall.EBADF, syscall.EINVAL, syscall.EISDIR: // some file systems can't lock a folder
		return errors.ErrUnsupported
	default:
		return err
	}
}
