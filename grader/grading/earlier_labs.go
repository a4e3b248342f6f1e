package grading

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"distlabs/grader/intake"
	"distlabs/grader/marks"
)

// excuseEarlierLabs returns a copy of the submissions for the preview. If the result on the reference Raft may count, a
// student without a Raft can still be graded, so the missing files are only a warning.
func (c *Class) excuseEarlierLabs(dated []intake.Source) []intake.Source {
	if len(c.Lab.On) == 0 || c.Lab.Counts != marks.Reference && c.Lab.Counts != marks.Better {
		return dated
	}
	shown := slices.Clone(dated)
	for i, h := range shown {
		if h.Faulty == "" {
			continue
		}
		sub, err := c.reader().Read(h, c.Lab)
		rejection, _ := errors.AsType[*marks.Rejection](err)
		if rejection.IsKind(marks.Mistake) && len(c.Lab.FilesOf(c.Lab, sub.Files)) > 0 {
			warning := fmt.Sprintf("%s. The submission will be graded on the reference %s",
				strings.TrimSuffix(h.Faulty, "."), strings.Join(c.Lab.On, " and "))
			shown[i].Warnings = append(slices.Clip(h.Warnings), warning)
			shown[i].Faulty = ""
		}
	}
	return shown
}
