// Package skip skips the tests that cannot pass in a checkout of the course, so that "go test ./..."
// passes there:
//
//   - the public tests, as long as the labs' folders contain the stubs;
//   - the hidden tests, which the grader compiles together with the public tests and a solution.
//
// Each of these packages has a file stubs_test.go, whose TestMain calls this package. The file is not
// used for submissions and not released, so no test is skipped there.
package skip

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// File is the name of the file that calls this package.
const File = "stubs_test.go"

// Public is the TestMain of a lab's public tests. It runs no test if the stubs are unchanged, unless
// -run selects some. The command lab does the same.
func Public(m *testing.M) {
	flag.Parse()
	if flag.Lookup("test.run").Value.String() == "" && untouched() {
		none("Skipping the tests for %[1]s because it contains only stubs. To test the reference solution, run: make " +
			"test LAB=%[1]s SOLUTIONS=1")
	}
	m.Run()
}

// Hidden is the TestMain of hidden tests without a solution. It runs no test.
func Hidden(m *testing.M) {
	flag.Parse()
	none("Skipping the hidden tests for %[1]s because they need the grader to build them with a solution. To test " +
		"the reference solution, run: make check LAB=%[1]s")
	m.Run()
}

// none selects no test and prints the reason with the lab's name, which it takes from the working directory.
func none(why string) {
	if flag.Lookup("test.list").Value.String() != "" {
		return
	}
	dir, err := os.Getwd()
	if err == nil {
		err = flag.Set("test.run", "^$")
	}
	if err != nil {
		panic(err)
	}
	fmt.Printf(why+"\n", filepath.Base(dir))
}

// untouched reports whether the working folder contains stubs without uncommitted changes. If there is
// no git history, it contains stubs.
func untouched() bool {
	files, _ := filepath.Glob("*.go") // the pattern is correct
	stubs := false
	for _, name := range files {
		text, err := os.ReadFile(name)
		isCode := err == nil && !strings.HasSuffix(name, "_test.go")
		stubs = stubs || isCode && strings.Contains(string(text), "// Your code here")
	}
	if !stubs {
		return false
	}
	status := exec.Command("git", "--no-optional-locks", "status", "--porcelain", "--untracked-files=no",
		"--", ":(glob)*.go", ":(exclude,glob)*_test.go")
	changed, err := status.Output()
	return err != nil || len(changed) == 0
}
