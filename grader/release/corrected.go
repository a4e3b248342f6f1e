package release

import (
	"bytes"
	"slices"
	"strings"
)

// A released stub never changes on the branch, because students are working in that file. If the course corrects the
// stub, its new text is released as a separate file. That file isn't Go source, so it is neither compiled nor graded.
// It is among the handouts, so that the grader doesn't mistake it for a student's misnamed file.
const (
	correctedFolder = "handouts/corrected/"
	correctedSuffix = ".txt"
)

// correctedCopy returns the path of the file with a stub's new text.
func correctedCopy(stub string) string { return correctedFolder + stub + correctedSuffix }

// correctedStub is the inverse of correctedCopy. It returns "" for any other file.
func correctedStub(name string) string {
	if stub, ok := strings.CutPrefix(name, correctedFolder); ok {
		return strings.TrimSuffix(stub, correctedSuffix)
	}
	return ""
}

// addCorrected adds the current text of each stub that has changed since it was first released. had holds the previous
// release's files.
func (r *Release) addCorrected(had Tree) {
	for _, name := range r.Files.paths() {
		frozen, wasReleased := had[name]
		isStub := isSource(name) && slices.ContainsFunc(r.labs, func(l Lab) bool { return owned(l, name) })
		wasCorrected := had[correctedCopy(name)] != nil // students also need to learn if that was taken back
		if isStub && wasReleased && (wasCorrected || !bytes.Equal(frozen, r.Files[name])) {
			r.Files[correctedCopy(name)] = r.Files[name]
		}
	}
}
