package intake

import (
	"regexp"
	"strings"
)

// versionFile holds the version of the test framework in a release.
const versionFile = "labrpc/simtest/version.txt"

// harnessVersion matches the versions that releases have. A report repeats no other text from that file.
var harnessVersion = regexp.MustCompile(`^[0-9a-f]{12}$`)

func isVersionFile(name string) bool { return strings.HasSuffix("/"+name, "/"+versionFile) }

// setHarness takes the version from the text of a versionFile, if it is valid.
func (t *Tree) setHarness(text []byte) {
	if version := strings.TrimSpace(string(text)); harnessVersion.MatchString(version) {
		t.Harness = max(t.Harness, version) // if there are several, the choice must not depend on their order
	}
}
