// Longtests prints the arguments with which go test runs what make test skips or shortens in some packages.
//
//	go test $(go run ./grader/ci/longtests distlabs/labrpc distlabs/grader/cli)
//
// The arguments are quoted for a shell. They leave out the tests named TestCostly…, which make all-grader runs.
package main

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"distlabs/grader/ci/testscan"
)

func main() {
	arguments, err := longTests(os.Args[1:])
	if err != nil {
		fmt.Fprintln(os.Stderr, "longtests:", err)
		os.Exit(1)
	}
	fmt.Println(arguments)
}

func longTests(packages []string) (string, error) {
	var selected, names, scripts []string
	for _, pkg := range packages {
		dir := strings.TrimPrefix(pkg, "distlabs/")
		tests, err := testscan.Folder(dir)
		if err != nil {
			return "", err
		}
		long, err := longScripts(dir)
		if err != nil {
			return "", err
		}
		before := len(names) + len(scripts)
		for _, test := range tests {
			switch {
			case strings.HasPrefix(test.Name, "TestCostly"):
			case test.Name == "TestReferenceAndStubs": // make check does the same, with more runs
			case test.Short, test.Omitted, strings.HasSuffix(dir, "/store/postgres"):
				names = append(names, test.Name)
			case test.Name == "TestScripts":
				scripts = append(scripts, long...)
			case test.Scripts && len(long) > 0:
				names = append(names, test.Name)
			}
		}
		if len(names)+len(scripts) > before {
			selected = append(selected, pkg)
		}
	}
	return fmt.Sprintf("-run '%s|^TestScripts$/%s' %s", anyOf(names), anyOf(scripts), strings.Join(selected, " ")), nil
}

// longScripts returns the names of a package's scripts that have a condition on -short.
func longScripts(dir string) (names []string, err error) {
	err = filepath.WalkDir(filepath.Join(dir, "testdata"), func(path string, _ fs.DirEntry, err error) error {
		name, isScript := strings.CutSuffix(filepath.Base(path), ".txtar")
		if err != nil || !isScript {
			return err
		}
		text, err := os.ReadFile(path)
		if bytes.Contains(text, []byte("short]")) {
			names = append(names, regexp.QuoteMeta(name))
		}
		return err
	})
	if os.IsNotExist(err) {
		return nil, nil
	}
	return names, err
}

func anyOf(names []string) string {
	slices.Sort(names)
	return "^(" + strings.Join(slices.Compact(names), "|") + ")$"
}
