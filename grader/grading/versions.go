package grading

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"time"

	"distlabs/grader/intake"
	"distlabs/grader/intake/matching"
	"distlabs/grader/internal/calendar"
	"distlabs/grader/internal/stubs"
	"distlabs/grader/marks"
	"distlabs/grader/review/record"
)

// reviewUploads tells the matching what the uploads contain. dated holds the graded ones after they were read. If
// areRead is false, they weren't read because git has no sandbox.
func (c *Class) reviewUploads(lab *marks.Lab, dated []intake.Source, areRead bool) {
	now := time.Now()
	for _, u := range slices.Concat(c.matching.Uploads, c.matching.Discarded) {
		found := c.uploaded[u]
		u.IsRepository = found.IsRepository()
		earlier, isKnown := c.earlier.Versions[record.VersionKey(u.Name())]
		var read intake.Source
		switch {
		case found.IsRepository() && (!areRead || c.Regrades != "" && isKnown): // a regrade ignores new commits
			u.Version = earlier
			u.IsBlank = areRead && u.IsContested && c.isBlank(found, lab)
			continue
		case u.Index < 0 || !areRead:
			read = c.reader().Date(found, lab)
		case c.clones[u.Index] != nil && c.Regrades == "":
			read = c.clones[u.Index].head
		default:
			read = dated[u.Index]
		}
		u.IsBlank = u.IsContested && c.isBlank(found, lab)
		u.Version = matching.Version{Contents: contentsOf(read), ListedAt: now}
		// A report of version 0.18 or older has only the digest of the graded files.
		was, isGraded := c.earlier.Submissions[found.ID]
		switch {
		case earlier.Layout != "" && earlier.Layout == layoutOf(found):
			u.Version = earlier
		case earlier.Contents == u.Contents:
			u.ListedAt = earlier.ListedAt
		case isGraded && (!isKnown || was.ByFileTimes) && (c.hasGradedFiles(read) || !isKnown && was.ByDeadline):
			u.ListedAt = calendar.Or(earlier.ListedAt, c.earlierTime)
		}
		if u.At = found.At; read.History != nil {
			u.At = read.History.Since.At
		} else if u.At.IsZero() && u.IsContested && !found.IsRepository() {
			u.At = found.WrittenAt()
			u.IsLocal = calendar.LacksZone(u.At)
		}
	}
	times := matching.Times{Now: now, RosterSaved: c.Roster.Saved()}
	times.Previous, times.PreviousOnLab = c.previousDeadlines()
	c.matching.Review(times)
}

func layoutOf(h intake.Source) string {
	_, layout := h.ChecksumsOnDisk()
	return layout
}

// hasGradedFiles reports whether an upload, which has been read, has the files that the earlier grading read. If an older
// grader chose another version of them by its time, that version is now unread work, unless it was a stub.
func (c *Class) hasGradedFiles(h intake.Source) bool {
	was := c.earlier.Submissions[h.ID]
	if was.Files == h.Digest || !was.ByFileTimes || h.IsRepository() {
		return was.Files == h.Digest
	}
	return h.UnreadWork.Why != "" || c.reader().Date(h.ByFileTimes(), c.Lab).Digest == was.Files
}

// contentsOf returns the value for [matching.Version.Contents], for an upload that has been read. The staff's
// decisions store keys that are made from it, so its format must not change.
func contentsOf(h intake.Source) string {
	const unread = "unread " // with the name, because two unreadable uploads need not be equal
	text := fmt.Sprintln(cmp.Or(h.Digest+h.UnreadWork.Upload, unread+h.Student), "[]")
	return fmt.Sprintf("%.8x", sha256.Sum256([]byte(text)))
}

// isBlank reports whether an upload is known to contain no work on the lab.
func (c *Class) isBlank(h intake.Source, lab *marks.Lab) bool {
	sub, err := c.reader().Read(h, lab)
	if rejection := new(marks.Rejection); errors.As(err, &rejection) && rejection.IsKind(marks.Mistake) {
		err = nil
	}
	stubs, stubsErr := c.course.StubsOf(lab)
	if err != nil || stubsErr != nil || sub.UnreadWork.Why != "" {
		return false
	}
	return areUntouched(lab.FilesOf(lab, sub.Files), stubs)
}

// areUntouched reports whether every file is still its stub.
func areUntouched(files, stubFiles map[string][]byte) bool {
	for name, text := range files {
		if !stubs.Untouched(text, stubFiles[name]) {
			return false
		}
	}
	return true
}
