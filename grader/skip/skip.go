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
	"path/filepath"
	"testing"
)

// File is the name of the file that calls this package.
const File = "stubs_test.go"

// Public is the TestMain of a lab's public tests. It runs no test if nobody has filled in a stub, unless -run selects
// some. If -run selects only hidden tests, it fails and prints the command that runs them.
func Public(m *testing.M) {
	flag.Parse()
	lab := labName()
	switch run := option("run"); {
	case option("list") != "":
	case run != "":
		if selected(".", run, option("skip")) == nil {
			failIfSelected(filepath.Join("..", "grader", "hidden", lab), lab)
		}
	case untouched("..", lab):
		selectNothing()
		fmt.Printf("Skipping the tests for %[1]s because it contains only stubs. To test the reference solution, run: "+
			"make test LAB=%[1]s SOLUTIONS=1\n", lab)
	}
	m.Run()
}

// Hidden is the TestMain of hidden tests without a solution. It runs no test. If -run selects some, it fails and
// prints the command that runs them.
func Hidden(m *testing.M) {
	flag.Parse()
	if lab := labName(); option("list") == "" {
		failIfSelected(".", lab)
		selectNothing()
		fmt.Printf("Skipping the hidden tests for %[1]s because they need the grader to build them with a solution. To "+
			"test the reference solution, run: make check LAB=%[1]s\n", lab)
	}
	m.Run()
}

// failIfSelected exits if -run selects any of the hidden tests in dir, because "ok" would suggest that they passed.
func failIfSelected(dir, lab string) {
	names := selected(dir, option("run"), option("skip"))
	if names == nil {
		return
	}
	fmt.Printf("No test was run, because hidden tests must be built together with a solution.\n"+
		"To run %[1]s on the reference solution, use this command in the course's top folder:\n"+
		"    make test LAB=%[2]s TEST=%[1]s SOLUTIONS=1\n", names[0], lab)
	os.Exit(1)
}

// option returns the value of one of go test's flags.
func option(name string) string { return flag.Lookup("test." + name).Value.String() }

func selectNothing() {
	if err := flag.Set("test.run", "^$"); err != nil {
		panic(err)
	}
}

// labName returns the name of the working directory, which is the lab's name for both public and hidden tests.
func labName() string {
	dir, err := os.Getwd()
	if err != nil {
		panic(err)
	}
	return filepath.Base(dir)
}
