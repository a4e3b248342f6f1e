// Package repotest tests the repository as a whole: its manual, its imports and its make targets.
//
// These tests depend on almost every file, so Go's test cache repeats them after each change. In a package of their
// own, they do not take slower tests with them.
package repotest

import (
	"testing"

	"distlabs/grader/runner/runnertest"
	"distlabs/labrpc/cmd/support/testcache"
)

// enterRepository changes into the top folder of the repository. The test's child processes may read all of its files.
func enterRepository(t *testing.T) {
	t.Helper()
	root := runnertest.Root(t)
	testcache.Folders(t, root)
	t.Chdir(root)
}
