package terminal

import (
	"os"
	"syscall"
	"unsafe"
)

var (
	kernel     = syscall.NewLazyDLL("kernel32.dll")
	setMode    = kernel.NewProc("SetConsoleMode")
	readBuffer = kernel.NewProc("GetConsoleScreenBufferInfo")
)

// escapeSequences is the mode of a console that executes escape sequences (ENABLE_VIRTUAL_TERMINAL_PROCESSING).
const escapeSequences = 4

// sizeOf returns the size of a console's window, or zeros if f is not a console.
func sizeOf(f *os.File) (columns, rows int) {
	var info struct {
		columns, rows, x, y      int16
		attributes               uint16
		left, top, right, bottom int16 // the visible part
		mostColumns, mostRows    int16
	}
	if ok, _, _ := readBuffer.Call(f.Fd(), uintptr(unsafe.Pointer(&info))); ok == 0 {
		return 0, 0
	}
	return int(info.right-info.left) + 1, int(info.bottom-info.top) + 1
}

// isConsole reports whether f is a console. Unlike [isTerminal], it returns false for the null device.
func isConsole(f *os.File) bool {
	var mode uint32
	return syscall.GetConsoleMode(syscall.Handle(f.Fd()), &mode) == nil
}

// showsColours makes a console execute escape sequences, such as those for colours, and reports whether it can.
// Otherwise it would print them.
func showsColours(f *os.File) bool {
	var mode uint32
	if syscall.GetConsoleMode(syscall.Handle(f.Fd()), &mode) != nil {
		return false
	}
	ok, _, _ := setMode.Call(f.Fd(), uintptr(mode|escapeSequences))
	return ok != 0
}
