//go:build !linux && !darwin && !windows

package main

import "os"

// widthOf returns 0, because the number of columns is unknown.
func widthOf(*os.File) int { return 0 }

// isConsole returns false, because a terminal cannot be distinguished from other devices.
func isConsole(*os.File) bool { return false }

// showsColours returns true, because most terminals do.
func showsColours(*os.File) bool { return true }
