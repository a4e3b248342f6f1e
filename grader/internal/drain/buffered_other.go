//go:build !unix

package drain

import (
	"bytes"
	"os"
)

// readBuffered fails, because this system can't read a pipe without waiting.
func readBuffered(*os.File, *bytes.Buffer) error { return os.ErrDeadlineExceeded }
