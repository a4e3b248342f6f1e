// Package ci skips tests depending on where they run: in our CI, or on an instructor's computer.
package ci

import (
	"os"
	"testing"
)

// IsEditorial reports whether the editorial checks should run.
func IsEditorial() bool { return os.Getenv("DISTLABS_EDITORIAL") != "" }

// Editorial marks a test of our house style, such as word limits and a quiz for every lab. It runs only if
// DISTLABS_EDITORIAL is set, as in our CI, so that an instructor's own text and labs don't fail "make test".
//
// A check that protects students, such as one of links, rules or points, is not editorial.
func Editorial(t testing.TB) {
	t.Helper()
	if !IsEditorial() {
		t.Skip("checks our house style; set DISTLABS_EDITORIAL=1 to run it")
	}
}
