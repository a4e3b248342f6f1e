package labcheck

import (
	"bytes"
	"maps"
	"slices"
	"strings"

	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/labrpc/source"
)

// A separation knows which of a lab's parts share no code with any other part, such as 5T. A variant that changes only
// other code would just repeat the reference's runs of their tests.
//
// Such a part is standalone, builds on no part, and has a stub file to itself. In a solution, the names of its files
// begin like that file's name: txn.go, txn_node.go.
type separation struct {
	parts  []string          // all parts of the lab
	prefix map[string]string // by separate part: how the names of its files begin
}

func separationOf(c *runner.Course, lab *marks.Lab) (separation, error) {
	stubs, err := c.StubsOf(lab)
	if err != nil {
		return separation{}, err
	}
	s := separation{prefix: make(map[string]string)}
	for _, part := range wholeLab(c, lab).Parts {
		s.parts = append(s.parts, part.Name)
		var files, marked []string
		for name, text := range stubs {
			if parts := source.MarkedParts(string(text)); slices.Contains(parts, part.Name) {
				files, marked = append(files, name), append(marked, parts...)
			}
		}
		if part.Standalone && len(part.On) == 0 && len(marked) == 1 {
			s.prefix[part.Name] = strings.TrimSuffix(files[0], ".go")
		}
	}
	return s, nil
}

func (s separation) isSeparate(part string) bool { return s.prefix[part] != "" }

// partsToTest returns the parts that an edited copy of the reference must be tested on, which are all except the
// separate parts whose files are unchanged. It returns nil if that leaves out no part.
func (s separation) partsToTest(reference, edited map[string][]byte) []string {
	parts := slices.DeleteFunc(slices.Clone(s.parts), func(part string) bool {
		return s.isSeparate(part) && maps.EqualFunc(s.filesOf(part, reference), s.filesOf(part, edited), bytes.Equal)
	})
	if len(parts) == len(s.parts) {
		return nil
	}
	return parts
}

// filesOf returns a separate part's files in a solution.
func (s separation) filesOf(part string, solution map[string][]byte) map[string][]byte {
	files := maps.Clone(solution)
	maps.DeleteFunc(files, func(name string, _ []byte) bool { return !strings.HasPrefix(name, s.prefix[part]) })
	return files
}
