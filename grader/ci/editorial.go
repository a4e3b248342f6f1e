// Package editorial marks the tests of our house style, such as word limits and a quiz for every lab. They run only if
// DISTLABS_EDITORIAL is set, as in our CI, so that an instructor's own text and labs don't fail "make test".
//
// A check that protects students, such as one of links, rules or points, is not editorial.
package ci

import (
	"os"
	"testing"
)

// IsEditorial reports whether the editorial checks should run.
func IsEditorial() bool { return os.Getenv("DISTLABS_EDITORIAL") != "" }

// Editorial skips a test unless the editorial checks were requested.
func Editorial(t testing.TB) {
	t.Helper()
	if !IsEditorial() {
		t.Skip("checks our house style; set DISTLABS_EDITORIAL=1 to run it")
	}
}
