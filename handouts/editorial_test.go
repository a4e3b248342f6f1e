package handouts

import (
	"os"
	"testing"
)

// isEditorial reports whether the checks of our house style should run. See grader/ci, which this
// package can't import.
func isEditorial() bool { return os.Getenv("DISTLABS_EDITORIAL") != "" }

// editorialOnly skips a test unless those checks should run.
func editorialOnly(t *testing.T) {
	t.Helper()
	if !isEditorial() {
		t.Skip("checks our house style; set DISTLABS_EDITORIAL=1 to run it")
	}
}
