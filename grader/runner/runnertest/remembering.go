package runnertest

import (
	_ "embed"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"

	"distlabs/grader/internal/format"
)

//go:embed remembering.sh
var remembering string

// Remember puts a stand-in for go or git into the folder bin. Every grading asks them the same questions about the course,
// and many gradings link the same test binaries. The stand-in keeps the first answer, and the first binary, in bin.
//
// It does so in the folder course, which must not change meanwhile, and in copies of the toy course. A build in a sandbox
// doesn't use it.
func Remember(bin, program, course string) error {
	path, err := exec.LookPath(program)
	if err != nil {
		return nil // the test should see that it is missing
	}
	script := fmt.Sprintf("#!/bin/sh\nreal=%s course=%s\n%s", format.Quote(path), format.Quote(course), remembering)
	return os.WriteFile(filepath.Join(bin, program), []byte(script), 0o755)
}

// BreakBubblewrap puts a bwrap that always fails into the folder bin. With -sandbox bubblewrap and -unsafe, the grader then
// uses no sandbox.
func BreakBubblewrap(bin string) error {
	return os.WriteFile(filepath.Join(bin, "bwrap"), []byte("#!/bin/sh\nexit 1\n"), 0o755)
}
