//go:build unix

package store

import "golang.org/x/sys/unix"

// writable reports whether this user has write access to a file or folder.
func writable(path string) bool { return unix.Access(path, unix.W_OK) == nil }
