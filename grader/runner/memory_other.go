//go:build !darwin

package runner

// systemMemory returns 0, because on these systems only readMachine can find the physical memory.
func systemMemory() int64 { return 0 }
