// Package runnertest provides a small course for tests, and limits how much they do.
//
// make test runs the tests with -short, which leaves out those that call [Slow]. make test-all runs them without
// it, and then runs those whose names begin with TestCostly with the flag -all.
package runnertest

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/internal/disk"
	"distlabs/grader/marks/markstest"
	"distlabs/grader/runner"
	"distlabs/labrpc/cmd/support/testcache"
)

// All is the flag -all.
var All = flag.Bool("all", false, "also run expensive tests, and more rounds of the others")

// Few returns n, or all with -all.
func Few(n, all int) int {
	if *All {
		return all
	}
	return n
}

// Costly skips a test without -all.
func Costly(t testing.TB) {
	t.Helper()
	if !*All {
		t.Skip("expensive; make test-all runs it")
	}
}

// Slow skips a test with -short.
func Slow(t testing.TB) {
	t.Helper()
	if testing.Short() {
		t.Skip("takes seconds; make test-all runs it")
	}
}

// Root returns the folder of the checkout that the test is in.
func Root(t testing.TB) string {
	t.Helper()
	dir, err := os.Getwd()
	require.NoError(t, err)
	for !disk.Exists(filepath.Join(dir, "grader", "labs.go")) {
		require.NotEqual(t, dir, filepath.Dir(dir), "the test is not in a checkout")
		dir = filepath.Dir(dir)
	}
	return dir
}

// Toy returns the course in grader/testdata. It has a lab of two files, and one that builds on it.
func Toy(t testing.TB) *runner.Course {
	t.Helper()
	root := filepath.Join(Root(t), "grader/testdata/course")
	testcache.Folders(t, root) // the compiler reads it
	return &runner.Course{
		Root: root,
		Labs: markstest.Toys(),
		Main: "toycourse/sim",
	}
}

// copies records whether each folder of CopyOfToy is in use.
var copies struct {
	sync.Mutex
	used []bool
}

// CopyOfToy copies this course, so that a test can change it. The copies of tests that run one after the other have the
// same path, so the go command does not compile the unchanged packages again.
func CopyOfToy(t testing.TB) *runner.Course {
	t.Helper()
	course := Toy(t)
	files := os.DirFS(course.Root)
	course.Root = folderOfCopy(t)
	require.NoError(t, os.CopyFS(course.Root, files))
	return course
}

// folderOfCopy creates the first folder that is not in use.
func folderOfCopy(t testing.TB) string {
	copies.Lock()
	defer copies.Unlock()
	for n := 0; ; n++ {
		if n == len(copies.used) {
			copies.used = append(copies.used, false)
		}
		if copies.used[n] {
			continue
		}
		copies.used[n] = true
		dir := filepath.Join(os.TempDir(), fmt.Sprintf("toycourse-%d-%d", os.Getpid(), n))
		err := os.Mkdir(dir, 0o700)
		if errors.Is(err, fs.ErrExist) {
			continue // an earlier process with this number was killed
		}
		require.NoError(t, err)
		t.Cleanup(func() {
			err := os.RemoveAll(dir)
			copies.Lock()
			defer copies.Unlock()
			copies.used[n] = err != nil
			require.NoError(t, err)
		})
		return dir
	}
}

// ReadText returns the text of a file, whose path may be in several parts.
func ReadText(t testing.TB, path ...string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(path...))
	require.NoError(t, err)
	return string(text)
}

// goCaches holds the variables that name the caches of the go command, as JSON.
var goCaches = sync.OnceValues(exec.Command("go", "env", "-json", "GOCACHE", "GOMODCACHE").Output)

// ShareGoCaches makes the go commands of a script use the caches of this computer. A script has no home folder.
func ShareGoCaches(script interface{ Setenv(key, value string) }) error {
	text, err := goCaches()
	if err != nil {
		return err
	}
	var variables map[string]string
	if err := json.Unmarshal(text, &variables); err != nil {
		return err
	}
	for key, value := range variables {
		script.Setenv(key, value)
	}
	for _, key := range []string{"GOGC", "GOMEMLIMIT"} { // make sets them, because they speed up compiling and linking
		script.Setenv(key, os.Getenv(key))
	}
	return nil
}
