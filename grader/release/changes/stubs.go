package changes

import (
	"path"
	"slices"

	"distlabs/grader/marks"
)

// Stubs returns the sorted paths of a lab's stubs whose text differs between two commits. Unlike for [Compare], comments
// count, because they tell students what to write.
func Stubs(lab *marks.Lab, before, now Commit) (names []string) {
	for name, text := range now.Files {
		isStub := path.Dir(name) == lab.Dir && isSource(name) && !lab.IsGiven(path.Base(name))
		if old, existed := before.Files[name]; isStub && existed && string(old) != string(text) {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}
