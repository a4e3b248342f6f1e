package simtest

import (
	"path"
	"sync"

	"distlabs/labrpc/internal/project"
)

// testedProject returns the name of the project's folder if this process runs its tests, and "" otherwise. A project
// may use a lab's test package, which names that lab in its options, but the commands must still name the project.
var testedProject = sync.OnceValue(func() string {
	if path.Base(testedPackage()) == project.Folder {
		return project.Folder
	}
	return ""
})

// isProject reports whether a test with this [result.Result.Lab] belongs to a project, either in the course's folder or in a
// separate module. Only projects get schedules that hold back requests, because scores depend on a lab's schedules.
func isProject(lab string) bool { return testedProject() != "" || lab == "" && !testsOfLab() }

// costsNothing returns the words with which a note reassures its reader. A project has no points to lose.
func costsNothing() string {
	if testedProject() != "" {
		return "doesn't fail the test"
	}
	return "costs no points"
}
