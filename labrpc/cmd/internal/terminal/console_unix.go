//go:build linux || darwin

package terminal

import (
	"os"
	"syscall"
	"unsafe"
)

// windowOf returns the size of a terminal, and false for other files. golang.org/x/term would make a
// student's first command compile golang.org/x/sys, too.
func windowOf(f *os.File) (columns, rows int, ok bool) {
	var size struct{ rows, columns, x, y uint16 }
	_, _, errno := syscall.Syscall(syscall.SYS_IOCTL, f.Fd(), syscall.TIOCGWINSZ, uintptr(unsafe.Pointer(&size)))
	return int(size.columns), int(size.rows), errno == 0
}

// sizeOf returns the size of a terminal, or zeros if it is unknown.
func sizeOf(f *os.File) (columns, rows int) {
	columns, rows, _ = windowOf(f)
	return columns, rows
}

// isConsole reports whether f is a terminal. Unlike [isTerminal], it returns false for the null device.
func isConsole(f *os.File) bool {
	_, _, ok := windowOf(f)
	return ok
}

// showsColours returns true, because terminals execute escape sequences.
func showsColours(*os.File) bool { return true }
