package intake

import (
	"path"
	"slices"
)

// withoutSolution removes the folder reference/LAB from the folders of a submission. A release can hand out our
// solution there, which is then in the repository of each student, and must not be graded in place of the student's
// files. The folder remains if there are no such files: a student's folder may also be named reference.
func withoutSolution(dirs []string, lab string) []string {
	return slices.DeleteFunc(slices.Clone(dirs), func(dir string) bool {
		return isSolution(dir, lab) && slices.ContainsFunc(dirs, func(other string) bool {
			return path.Base(other) == lab && !isSolution(other, lab) || other == path.Dir(path.Dir(dir))
		})
	})
}

// isSolution reports whether dir is the path at which a release hands out our solution of a lab.
func isSolution(dir, lab string) bool {
	return path.Base(dir) == lab && path.Base(path.Dir(dir)) == "reference"
}
