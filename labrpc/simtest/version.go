package simtest

import (
	_ "embed"
	"strings"
)

//go:embed version.txt
var version string

// Harness returns the version of the release, which covers labrpc, the packages of the labs and the public tests. It is
// empty in the staff's repository. A release writes it into version.txt.
func Harness() string { return strings.TrimSpace(version) }
