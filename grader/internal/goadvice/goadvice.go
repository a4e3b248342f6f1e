// Package goadvice tells the staff how to switch to a tested version of Go.
package goadvice

import (
	"fmt"

	"distlabs/labrpc/cmd/support/goversion"
)

// Version returns the version to switch to.
func Version() string { return goversion.Tested[len(goversion.Tested)-1] }

// Command returns the shell command that selects [Version]. The grader runs the first go command in the PATH with
// GOTOOLCHAIN=local, so setting that variable alone would not affect an installed grader. The command clears
// GOROOT, because conda and environment modules point it at their own version.
func Command() string {
	return `export PATH="$(GOTOOLCHAIN=` + Version() + ` go env GOROOT)/bin:$PATH" GOTOOLCHAIN=local GOROOT=`
}

// Explain adds advice to the error of a build or a tool if the version of Go is untested. Otherwise it returns err.
func Explain(err error) error {
	version := goversion.Untested()
	if version == "" {
		return err
	}
	return fmt.Errorf("%w\nThis course has not been tested with %s, which may be the cause. To switch to %s in this "+
		"terminal, run:\n    %s", err, version, Version(), Command())
}
