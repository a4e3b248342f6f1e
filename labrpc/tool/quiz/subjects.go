package quiz

import (
	"cmp"
	"regexp"
)

// Subjects maps each part of a lab to the heading of the handout's page or section that describes it.
type Subjects map[string]string

var sectionForm = regexp.MustCompile(`(?m)^##? ((\w+): .*)$`)

// ReadSubjects finds the subjects in the pages of a handout. Without one, the subjects are the parts.
func ReadSubjects(handout []byte) Subjects {
	s := make(Subjects)
	for _, m := range sectionForm.FindAllSubmatch(handout, -1) {
		s[string(m[2])] = string(m[1])
	}
	return s
}

// of returns the subject of a part.
func (s Subjects) of(part string) string { return cmp.Or(s[part], part) }
