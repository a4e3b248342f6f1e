//go:build !unix

package lock

import "os"

const (
	exclusive = iota
	shared
)

func flock(*os.File, int) error { return nil }
