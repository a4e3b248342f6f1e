//go:build !unix

package store

// lock does nothing on this system. Do not use a file with several graders at the same time.
func lock(string) (unlock func(), err error) { return func() {}, nil }

// writable returns true, because it cannot be determined on this system.
func writable(string) bool { return true }
