//go:build !unix

package store

// writable returns true, because it cannot be determined on this system.
func writable(string) bool { return true }
