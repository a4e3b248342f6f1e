//go:build unix

package drain

import (
	"bytes"
	"cmp"
	"io"
	"os"
	"syscall"
)

// largestPipe is more bytes than a pipe can hold, so any further data must come from a process that is still running.
const largestPipe = 2 << 20

// readBuffered empties a pipe without waiting for more data. It returns io.EOF, ErrStillOpen or an error from reading.
func readBuffered(pipe *os.File, to *bytes.Buffer) (end error) {
	raw, err := pipe.SyscallConn()
	if err != nil {
		return err
	}
	err = raw.Control(func(fd uintptr) {
		end = syscall.SetNonblock(int(fd), true)
		data := make([]byte, 64<<10)
		for end == nil {
			switch n, err := syscall.Read(int(fd), data); {
			case err == syscall.EINTR:
			case err == syscall.EAGAIN, to.Len() > largestPipe:
				end = ErrStillOpen
			case err != nil:
				end = err
			case n == 0:
				end = io.EOF
			default:
				to.Write(data[:n])
			}
		}
	})
	return cmp.Or(err, end)
}
