package grading

import (
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/internal/disk"
)

// These parts of a report's folder matter when it is changed.
const (
	// Draft holds the students' folders until a grading has finished.
	Draft = "_draft"

	// Lists holds copies of the roster and the extensions file. Reports of earlier versions lack it.
	Lists = disk.ListCopies

	// RegradeClaim exists until the regrade that writes the report has finished.
	RegradeClaim = "_regrade.json"
)

// CanRebuild reports whether a file or folder in a report only presents results that are stored elsewhere. Grading again
// rebuilds it, so it doesn't need to be synced. The students' pages don't count, because the staff hand them out unread.
func CanRebuild(path string) bool {
	names := strings.Split(filepath.ToSlash(path), "/")
	if names[0] == "staff" { // the code may be the only copy of an earlier attempt
		return len(names) > 2 && names[2] != "card.json" && names[2] != "_code"
	}
	return len(names) == 1 && slices.Contains([]string{".html", ".js", ".xml"}, filepath.Ext(path))
}
