package goversion

import (
	"fmt"

	"distlabs/labrpc/tool/computer"
)

// PinCommand returns the shell command that selects [computer.Tested]. The grader runs the first go command in the PATH with
// GOTOOLCHAIN=local, so setting that variable alone would not affect an installed grader. The command clears
// GOROOT, because conda and environment modules point it at their own version.
func PinCommand() string {
	return `export PATH="$(GOTOOLCHAIN=` + computer.Tested + ` go env GOROOT)/bin:$PATH" GOTOOLCHAIN=local GOROOT=`
}

// ExplainToStaff adds advice to the error of a build or a tool if the version of Go is untested. Otherwise it returns err.
func ExplainToStaff(err error) error {
	version := Untested()
	if version == "" {
		return err
	}
	return fmt.Errorf("%w\nThis course has not been tested with %s, which may be the cause. To switch to %s in this "+
		"terminal, run:\n    %s", err, version, computer.Tested, PinCommand())
}
