package class

import (
	"cmp"

	"distlabs/grader/handin"
	"distlabs/grader/internal/matching"
	"distlabs/grader/marks"
)

// If an upload has several versions of the work, their times decide which one is graded. A new download gives the files
// other times, in any order, so it must not change what an earlier grading has found.

// ignoreNewTimes corrects how the graded upload i was read, given its earlier and its present version.
func (c *Class) ignoreNewTimes(i int, read *handin.HandIn, lab *marks.Lab, earlier, now matching.Version) {
	was, isGraded := c.earlier.Submissions[read.ID]
	if !isGraded || earlier.Checksum == "" || read.Unread {
		return
	}
	hasNewTimes := !now.From.Equal(earlier.From) || !now.Until.Equal(earlier.Until)
	switch hasSameFiles := now.Checksum == earlier.Checksum; {
	case hasSameFiles && was.Files == read.Digest && hasNewTimes:
		read.Unopened = was.Unopened
	case hasSameFiles && was.Files == read.Digest, hasSameFiles && was.Files == "":
		read.Unopened = cmp.Or(was.Unopened, read.Unopened)
	case hasSameFiles:
		if g := c.earlierGrades()[read.ID]; g != nil {
			copied := c.HandIns[i].WithFiles(storedCode(cmp.Or(c.Regrades, c.Out), g))
			// If the copy has the new digest too, then the stubs or the grader have changed, and not the times.
			if again := c.reader().Date(copied, lab); again.Digest == was.Files {
				c.HandIns[i], *read = copied, again
				read.Unopened = was.Unopened
			}
		}
	case was.Files == read.Digest && now.From.After(earlier.From) && read.Unopened.Why == "":
		// The graded files only seem to be newer than whatever was added.
		read.Unopened = c.reader().Date(c.HandIns[i].WithoutTimes(), lab).Unopened
	}
}
