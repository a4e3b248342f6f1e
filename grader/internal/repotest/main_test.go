// Package repotest tests the repository as a whole: its manual, its imports and its make targets.
//
// These tests depend on almost every file, so Go's test cache repeats them after each change. In a package of their
// own, they do not take slower tests with them.
package repotest

import (
	"os"
	"testing"
)

// TestMain runs the tests in the top folder of the repository.
func TestMain(m *testing.M) {
	if err := os.Chdir("../../.."); err != nil {
		panic(err)
	}
	m.Run()
}
