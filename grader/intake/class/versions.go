package class

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"

	"distlabs/grader/intake"
	"distlabs/grader/intake/matching"
	"distlabs/grader/internal/calendar"
	"distlabs/grader/internal/stubs"
	"distlabs/grader/marks"
)

// reviewUploads tells the matching what the uploads contain.
func (c *Class) reviewUploads(lab *marks.Lab) {
	for _, e := range slices.Concat(c.Entries, c.Discarded) {
		e.describeUpload(lab)
	}
	c.Matching.Review(matching.Times{
		Now:           c.Dates.Now,
		RosterSaved:   c.RosterSaved,
		Previous:      c.previous.PastDeadline,
		PreviousOnLab: c.previous.PastDeadlineOnLab,
	})
}

// describeUpload sets the fields of e.Upload that [matching.Matching.Review] needs.
func (e *Entry) describeUpload(lab *marks.Lab) {
	c, u, found := e.class, e.Upload, e.found
	u.IsRepository = found.IsRepository()
	isRead := !c.access.LacksSandbox
	listed, isKnown := c.previous.Versions[matching.VersionKey(u.Name())]
	read := e.contents
	switch {
	case u.IsRepository && (!isRead || c.IsRegrade && isKnown): // a regrade ignores new commits
		u.Version = listed
		u.IsBlank = isRead && u.IsContested && c.isBlank(found, lab)
		return
	case u.Index < 0 || !isRead:
		read = c.access.Course.Inspect(found, lab)
	case e.clone != nil && !c.IsRegrade:
		read = e.clone.head
	}
	u.IsBlank = u.IsContested && c.isBlank(found, lab)
	u.Version = matching.Version{Contents: contentsOf(read), ListedAt: c.Dates.Now}
	// A report of version 0.18 or older has only the digest of the graded files.
	was, isGraded := c.previous.Facts[found.ID]
	switch {
	case listed.Layout != "" && listed.Layout == layoutOf(found):
		u.Version = listed
	case listed.Contents == u.Contents:
		u.ListedAt = listed.ListedAt
	case isGraded && (!isKnown || was.ByFileTimes) && (c.hasGradedFiles(read) || !isKnown && was.ByDeadline):
		u.ListedAt = calendar.Or(listed.ListedAt, c.previous.GradedAt)
	}
	if u.At = found.At; read.History != nil {
		u.At = read.History.Since.At
	} else if u.At.IsZero() && u.IsContested && !u.IsRepository {
		u.At = found.WrittenAt()
		u.IsLocal = calendar.LacksZone(u.At)
	}
}

func layoutOf(src intake.Source) string {
	_, layout := src.ChecksumsOnDisk()
	return layout
}

// hasGradedFiles reports whether an upload, which has been read, has the files that the last grading read. If an older
// grader chose another version of them by its time, that version is now unread work, unless it was a stub.
func (c *Class) hasGradedFiles(src intake.Source) bool {
	was := c.previous.Facts[src.ID]
	if was.Files == src.Digest || !was.ByFileTimes || src.IsRepository() {
		return was.Files == src.Digest
	}
	return src.UnreadWork.Why != "" || c.inspect(src.ByFileTimes()).Digest == was.Files
}

// contentsOf returns the value for [matching.Version.Contents], for an upload that has been read. The staff's
// decisions store keys that are made from it, so its format must not change.
func contentsOf(src intake.Source) string {
	const unread = "unread " // with the name, because two unreadable uploads need not be equal
	text := fmt.Sprintln(cmp.Or(src.Digest+src.UnreadWork.Upload, unread+src.Student), "[]")
	return fmt.Sprintf("%.8x", sha256.Sum256([]byte(text)))
}

// isBlank reports whether an upload is known to contain no work on the lab.
func (c *Class) isBlank(src intake.Source, lab *marks.Lab) bool {
	sub, err := c.access.Course.Read(src, lab)
	if rejection := new(marks.Rejection); errors.As(err, &rejection) && rejection.IsKind(marks.Mistake) {
		err = nil
	}
	if sub.Document != nil {
		return sub.Document.IsMissing()
	}
	stubFiles, stubsErr := c.access.Course.StubsOf(lab)
	if err != nil || stubsErr != nil || sub.UnreadWork.Why != "" {
		return false
	}
	return stubs.AllUntouched(lab.FilesOf(lab, sub.Files), stubFiles)
}
