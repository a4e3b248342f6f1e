package runner

import (
	"errors"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"distlabs/grader/marks"
)

var testFunc = regexp.MustCompile(`(?m)^func (Test\w+)\(\w+ \*testing\.T\)`)

// PublicNames returns the set of the names of a lab's public tests.
func (c *Course) PublicNames(lab *marks.Lab) (map[string]bool, error) {
	files, err := c.PublicTests(lab)
	names, bad := testsIn(files)
	return names, errors.Join(err, bad)
}

// SuiteNames returns the sorted names of the hidden and the public tests, including tests that labs.go does
// not list. It returns nil if the course lacks the lab's hidden tests, as it does in the autograder of
// another lab.
func (c *Course) SuiteNames(lab *marks.Lab) ([]string, error) {
	hidden, err := filepath.Glob(filepath.Join(c.Path(lab.Hidden()), "*_test.go"))
	if hidden == nil {
		return nil, err
	}
	public, err := c.PublicTests(lab)
	names, bad := testsIn(append(hidden, public...))
	return slices.Sorted(maps.Keys(names)), errors.Join(err, bad)
}

func testsIn(files []string) (names map[string]bool, err error) {
	names = make(map[string]bool)
	for _, file := range files {
		text, bad := os.ReadFile(file)
		err = errors.Join(err, bad)
		for _, m := range testFunc.FindAllSubmatch(text, -1) {
			names[string(m[1])] = true
		}
	}
	return names, err
}
