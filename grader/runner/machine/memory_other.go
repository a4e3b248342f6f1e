//go:build !darwin

package machine

// systemMemory returns 0, because on these systems only [Read] can find the physical memory.
func systemMemory() int64 { return 0 }
