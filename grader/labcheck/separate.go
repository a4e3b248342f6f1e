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
// Such a part builds on no part of its lab, and has a stub file to itself. In a solution, the names of its files begin
// like that file's name: txn.go, txn_node.go. If it uses an earlier lab, as 5R does, that lab's variants don't count,
// because they would take too long.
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
		if (part.Standalone && len(part.On) == 0 || part.OwnRound) && len(marked) == 1 {
			s.prefix[part.Name] = strings.TrimSuffix(files[0], ".go")
		}
	}
	return s, nil
}

// partsToTest returns the parts that an edited copy of the reference must be tested on: the separate parts whose files
// have changed, and all other parts if any other file has. It returns nil if that leaves out no part.
func (s separation) partsToTest(reference, edited map[string][]byte) []string {
	parts := slices.DeleteFunc(slices.Clone(s.parts), func(part string) bool {
		return maps.EqualFunc(s.filesOf(part, reference), s.filesOf(part, edited), bytes.Equal)
	})
	if len(parts) == len(s.parts) {
		return nil
	}
	return parts
}

// filesOf returns the files of a solution that a part may use.
func (s separation) filesOf(part string, solution map[string][]byte) map[string][]byte {
	files := maps.Clone(solution)
	maps.DeleteFunc(files, func(name string, _ []byte) bool { return s.prefixOf(name) != s.prefix[part] })
	return files
}

// prefixOf returns the prefix of the separate part to which a file belongs, or "".
func (s separation) prefixOf(file string) string {
	for _, prefix := range s.prefix {
		if strings.HasPrefix(file, prefix) {
			return prefix
		}
	}
	return ""
}
