// Package editorial marks the tests of our house style, such as word limits and a quiz for every lab. They run only if
// DISTLABS_EDITORIAL is set, as in our CI, so that an instructor's own text and labs don't fail "make test".
//
// A check that protects students, such as one of links, rules or points, is not editorial.
package editorial

import (
	"os"
	"testing"
)

// Requested reports whether the editorial checks should run.
func Requested() bool { return os.Getenv("DISTLABS_EDITORIAL") != "" }

// Only skips a test unless the editorial checks were requested.
func Only(t testing.TB) {
	t.Helper()
	if !Requested() {
		t.Skip("checks our house style; set DISTLABS_EDITORIAL=1 to run it")
	}
}
