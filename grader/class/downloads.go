package class

import (
	"cmp"

	"distlabs/grader/handin"
	"distlabs/grader/internal/matching"
	"distlabs/grader/marks"
)

// If an upload has several versions of the work, their times decide which one is graded. A new download gives the files
// other times, in any order, so it must not change what an earlier grading has found.

// whyReordered is the reason for a hold if the new times would choose other files. The student may have uploaded an
// earlier version again, so only the staff can decide. Later gradings recognise the hold by this text, so don't reword it.
const whyReordered = "the files' times have changed since they were graded, and another version now seems to be the newest"

// ignoreNewTimes corrects how the graded upload i was read, given its earlier and its present version.
func (c *Class) ignoreNewTimes(i int, read *handin.HandIn, lab *marks.Lab, earlier, now matching.Version) {
	if earlier.Checksum == "" || read.Unread {
		return
	}
	was := c.earlier.Submissions[read.ID]
	hasSameWork, wasHeld := earlier.IsGraded && was.Files == read.Digest, was.Unopened.Why != ""
	hasNewTimes := !now.From.Equal(earlier.From) || !now.Until.Equal(earlier.Until)
	if now.DiffersOnlyInTimes(earlier) && earlier.IsGraded && c.keepEarlierReading(i, read, lab, hasNewTimes) {
		return
	}
	// A moved file can change what is graded, so the new reading counts. But its times may come from a new download.
	hasSameFiles := now.Checksum == earlier.Checksum
	mayBeNewDownload := hasSameFiles && (hasNewTimes || hasSameWork && wasHeld) || hasSameWork && now.From.After(earlier.From)
	if mayBeNewDownload || was.Unopened.Why == whyReordered {
		read.Unopened = cmp.Or(read.Unopened, c.reader().Date(c.HandIns[i].WithoutTimes(), lab).Unopened)
	}
}

// keepEarlierReading gives upload i, in which only the times may have changed, the graded files and the hold that it had
// before. It reports whether it could.
func (c *Class) keepEarlierReading(i int, read *handin.HandIn, lab *marks.Lab, hasNewTimes bool) bool {
	was := c.earlier.Submissions[read.ID]
	var reordered handin.Unopened
	if read.Digest != was.Files {
		if read.Digest != "" { // with equal times, the upload is refused, and has no digest
			reordered = handin.Unopened{Why: whyReordered, Upload: c.HandIns[i].Checksum()}
		}
		if !c.useStoredCopy(i, read, lab) {
			return false
		}
	}
	if hasNewTimes || was.Unopened.Why != "" {
		read.Unopened = was.Unopened
	}
	read.Unopened = cmp.Or(read.Unopened, reordered)
	return true
}

// useStoredCopy replaces upload i with the report's copy of the files that were graded before, and reports whether it
// could. If the copy has a new digest too, then the stubs or the grader have changed, and not the times.
func (c *Class) useStoredCopy(i int, read *handin.HandIn, lab *marks.Lab) bool {
	g, files := c.earlierGrades()[read.ID], c.earlier.Submissions[read.ID].Files
	if g == nil || files == "" {
		return false
	}
	copied := c.HandIns[i].WithFiles(storedCode(cmp.Or(c.Regrades, c.Out), g))
	again := c.reader().Date(copied, lab)
	if again.Digest != files {
		return false
	}
	c.HandIns[i], *read = copied, again
	return true
}
