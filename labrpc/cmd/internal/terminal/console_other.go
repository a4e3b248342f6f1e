//go:build !linux && !darwin && !windows

package terminal

import "os"

// sizeOf returns zeros, because the size is unknown.
func sizeOf(*os.File) (columns, rows int) { return 0, 0 }

// isConsole returns false, because a terminal cannot be distinguished from other devices.
func isConsole(*os.File) bool { return false }

// showsColours returns true, because most terminals do.
func showsColours(*os.File) bool { return true }
