package runner

import (
	"os"
	"slices"
	"strings"

	"distlabs/grader/intake"
	"distlabs/grader/marks"
)

// wanted returns the documents that stand for the work on a lab without tested parts, or nil for any other lab.
func (c *Course) wanted(lab *marks.Lab) (*intake.Wanted, error) {
	if lab.HasTests() {
		return nil, nil
	}
	part := lab.Leading()[0]
	w := &intake.Wanted{Lab: lab.Dir, Part: part.Name, File: part.File, Provided: make(map[string][]byte)}
	w.Taken = slices.DeleteFunc(slices.Clone(lab.Documents), func(name string) bool { return name == part.File })
	entries, err := os.ReadDir(c.Path(lab.Dir))
	for _, e := range entries {
		if err == nil && e.Type().IsRegular() && !strings.HasSuffix(e.Name(), ".go") {
			w.Provided[strings.ToLower(e.Name())], err = os.ReadFile(c.Path(lab.Dir + "/" + e.Name()))
		}
	}
	return w, err
}
