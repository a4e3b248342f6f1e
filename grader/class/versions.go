package class

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"distlabs/grader/handin"
	"distlabs/grader/internal/instant"
	"distlabs/grader/internal/matching"
	"distlabs/grader/internal/record"
	"distlabs/grader/internal/stubtext"
	"distlabs/grader/marks"
)

// reviewUploads tells the matching what the uploads contain. dated holds the graded ones after they were read. If
// areRead is false, they weren't read because git has no sandbox.
func (c *Class) reviewUploads(lab *marks.Lab, dated []handin.HandIn, areRead bool) {
	now := time.Now()
	for _, u := range slices.Concat(c.matching.Uploads, c.matching.Discarded) {
		found := c.uploaded[u]
		earlier, isKnown := c.earlier.Versions[record.VersionKey(u.Name())]
		var read handin.HandIn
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
		u.Version = matching.Version{ListedAt: now, IsGraded: u.Index >= 0}
		if !found.IsRepository() {
			u.From, u.Until = timesOf(found)
			if len(found.Inside) == 0 { // an export keeps its files' times
				u.Checksum, u.Layout = found.ChecksumsOnDisk()
			}
		} else if read.History != nil {
			u.From, u.Until = read.History.Since.At, read.History.Since.At
		}
		if u.Checksum != "" && u.Index >= 0 && areRead {
			c.ignoreNewTimes(u.Index, &dated[u.Index], lab, earlier, u.Version)
			read = dated[u.Index]
		}
		u.Contents = contentsOf(read)
		// An earlier version of the grader stored only the digest of the graded files.
		if was, isGraded := c.earlier.Submissions[found.ID]; !isKnown && isGraded && (was.Files == read.Digest || was.ByDeadline) {
			u.ListedAt = c.earlierTime
		}
		u.Continue(earlier)
	}
	c.matching.Review(c.Roster.Saved(), now)
}

// contentsOf returns the value for [matching.Version.Contents], for an upload that has been read.
func contentsOf(h handin.HandIn) string {
	const unread = "unread " // with the name, because two unreadable uploads need not be equal
	text := fmt.Sprintln(cmp.Or(h.Digest+h.Unopened.Upload, unread+h.Student), h.Misplaced)
	return fmt.Sprintf("%.8x", sha256.Sum256([]byte(text)))
}

// isBlank reports whether an upload is known to contain no work on the lab.
func (c *Class) isBlank(h handin.HandIn, lab *marks.Lab) bool {
	sub, err := c.reader().Read(h, lab)
	if trouble := new(marks.Trouble); errors.As(err, &trouble) && trouble.IsKind(marks.Mistake) {
		err = nil
	}
	stubs, stubsErr := c.course.StubsOf(lab)
	if err != nil || stubsErr != nil || sub.Unopened.Why != "" || sub.Misplaced != nil {
		return false
	}
	return areUntouched(lab.FilesOf(lab, sub.Files), stubs)
}

// areUntouched reports whether every file is still its stub.
func areUntouched(files, stubs map[string][]byte) bool {
	for name, text := range files {
		if !stubtext.Untouched(text, stubs[name]) {
			return false
		}
	}
	return true
}

// timesOf returns the period in which an upload's work was last changed, or zeros. In a folder, the newest file may be
// work too, but only the .go files are sure to be.
func timesOf(h handin.HandIn) (from, until time.Time) {
	if len(h.Inside) > 0 {
		at := instant.Or(h.At, h.Uploaded())
		return at, at
	}
	for _, path := range h.Paths() {
		code, all, err := newestFilesIn(path)
		if code = instant.Or(code, all); err != nil || !instant.IsKnown(code) {
			return time.Time{}, time.Time{}
		}
		from, until = later(from, code), later(until, all)
	}
	return from, until
}

// newestFilesIn returns the time of a folder's newest .go file, and of its newest file of any kind. root may be a file.
func newestFilesIn(root string) (code, all time.Time, err error) {
	if root, err = filepath.EvalSymlinks(root); err != nil {
		return code, all, err
	}
	err = filepath.WalkDir(root, func(path string, e fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		isHidden := path != root && strings.HasPrefix(e.Name(), ".")
		if isHidden && e.IsDir() {
			return fs.SkipDir
		}
		if isHidden || !e.Type().IsRegular() {
			return nil
		}
		info, err := e.Info()
		if err != nil {
			return err
		}
		all = later(all, info.ModTime())
		if filepath.Ext(path) == ".go" {
			code = later(code, info.ModTime())
		}
		return nil
	})
	return code, all, err
}

func later(a, b time.Time) time.Time { return slices.MaxFunc([]time.Time{a, b}, time.Time.Compare) }
