//go:build !linux

package store

// shared returns false, because it cannot be determined on this system.
func shared(string) bool { return false }
