package runner

import (
	"maps"
	"path"
	"slices"

	"distlabs/grader/internal/stubs"
	"distlabs/grader/marks"
)

// Solved returns the files of a lab, and of the labs that it builds on, that should be stubs but contain code. The
// paths are relative to the course. A student who does not submit such a file is graded with that code.
//
// The functions of a stub have at most one statement, which returns.
func (c *Course) Solved(lab *marks.Lab) (files []string, err error) {
	for _, owner := range c.LabsOf(lab) {
		sources, err := c.StubsOf(owner)
		if err != nil {
			return nil, err
		}
		for _, name := range slices.Sorted(maps.Keys(sources)) {
			if !stubs.IsStub(sources[name]) {
				files = append(files, path.Join(owner.Dir, name))
			}
		}
	}
	return files, nil
}
