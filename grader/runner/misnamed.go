package runner

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
)

// Programs add extensions to file names, such as raft.go.txt and raft.go.bak, and the grader then leaves the
// file out, like a file in another folder. The student has written it, but the stub is graded.

// otherEndings are the extensions that replace or follow .go, in lower case.
var otherEndings = []string{
	"", ".txt", ".bak", ".old", ".orig", ".save", ".tmp",
	".rtf", ".doc", ".docx",
	".download", ".part", ".crdownload",
}

// misnamed returns warnings about files that are missing, but were submitted under a similar name.
func (c *Course) misnamed(lab *marks.Lab, missing []string, leftOut []marks.LeftOut) (warnings []string) {
	for _, name := range missing {
		file := path.Base(name)
		for _, l := range leftOut {
			if !resembles(path.Base(l.Path), file) || marks.IsCourseFile(l) {
				continue
			}
			folder := path.Base(path.Dir(l.Path))
			if folder != lab.Dir && folder != "." && disk.Exists(c.Path(path.Join(folder, path.Base(l.Path)))) {
				continue // another lab has a file with this name
			}
			do := "Rename it to " + file
			if path.Base(l.Path) == file {
				do = "Move it into the lab's folder"
			} else if strings.HasSuffix(l.Path, ".icloud") {
				do = "It is a placeholder for a file that is still in iCloud. Download that file"
			}
			warnings = append(warnings, fmt.Sprintf("%s was not submitted, but %s was. %s and resubmit",
				name, format.Plain(l.Path), do))
		}
	}
	return warnings
}

// resembles reports whether name is the name of the .go file with another extension, or with text around it.
func resembles(name, file string) bool {
	name = strings.ToLower(name)
	stem := strings.ToLower(strings.TrimSuffix(file, ".go"))
	if at := strings.Index(name, stem+".go"); at >= 0 { // .raft.go.icloud, Copy of raft.go.txt, raft.go~
		before, after := name[:at], name[at+len(stem+".go"):]
		return isEdge(before[max(0, len(before)-1):]) && isEdge(after[:min(1, len(after))])
	}
	rest, is := strings.CutPrefix(name, stem)
	return is && slices.Contains(otherEndings, rest)
}

// isEdge reports whether c is empty or a character that separates a file name from the text around it.
func isEdge(c string) bool { return c == "" || strings.Contains(" .~_-()#", c) }
