//go:build !grader

package simtest

import (
	"distlabs/labrpc/internal/overlay"
	"distlabs/labrpc/source"
)

// PrintOverlay writes an overlay for the go command into a new file in the folder into, and returns its path. The
// overlay makes the student's files import distlabs/labrpc/fmt instead of fmt, so that they print into the trace of the
// run. It covers the folder of the lab and the folders of the labs that it builds on.
//
// The overlay includes base, another overlay, whose relative paths begin at the parent of the lab's folder. base may be
// "".
func PrintOverlay(lab, base, into string) (path string, err error) {
	return importOverlay(lab, base, into, nil)
}

// PauseOverlay is PrintOverlay for files whose goroutines can also stop between critical sections; see
// [source.WithPauses]. A file that passes a mutex to another package may not compile then.
func PauseOverlay(lab, base, into string) (path string, err error) {
	return importOverlay(lab, base, into, source.WithPauses)
}

// SeededOverlay is PauseOverlay for files whose random choices also depend on the seed; see [source.WithSeededChoices].
// If they do not compile, the caller should use PauseOverlay.
func SeededOverlay(lab, base, into string) (path string, err error) {
	return importOverlay(lab, base, into, source.WithSeededChoices)
}

// importOverlay writes an overlay. rewrite returns the files that need further changes, and may be nil.
func importOverlay(lab, base, into string, rewrite func(map[string][]byte) map[string][]byte) (path string, err error) {
	program, err := overlay.Read(lab, base)
	if err != nil {
		return "", err
	}
	if rewrite == nil {
		return program.Write(into, nil)
	}
	return program.Write(into, rewrite(program.Files))
}
