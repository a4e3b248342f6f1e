package grading

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"distlabs/grader/intake"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/people"
	"distlabs/grader/review/record"
)

// A report stores copies of the lists that its grading has read, so that regrade does not depend on the files, which
// the staff edit for the next lab. It also stores digests of the submissions, so that regrade detects a different
// export.

// The names of the copies.
const (
	rosterCopy     = "roster.csv"
	extensionsCopy = "extensions.csv"
	gradebookCopy  = "gradebook.csv" // a Canvas gradebook that was added after the grading
)

// A listFile holds the contents of a list.
type listFile struct {
	text  []byte
	saved time.Time
}

func readListFile(path string) (listFile, error) {
	info, err := os.Stat(path)
	if err != nil {
		return listFile{}, err
	}
	text, err := disk.ReadList(path)
	return listFile{text: text, saved: info.ModTime()}, err
}

func (l listFile) write(path string) error {
	return errors.Join(disk.Create(path, disk.Text(l.text)), os.Chtimes(path, l.saved, l.saved))
}

// ListCopies returns the paths of the copies of the lists in a report.
func ListCopies(out string) (paths []string) {
	for _, name := range []string{rosterCopy, extensionsCopy, gradebookCopy} {
		if path := filepath.Join(out, Lists, name); disk.Exists(path) {
			paths = append(paths, path)
		}
	}
	return paths
}

// CheckCopies returns an error if a crash has emptied the copy of a list. The extensions file may have been empty all
// along, unless the record has times or commits that the roster doesn't explain.
func CheckCopies(out string) error {
	for _, path := range ListCopies(out) {
		info, err := os.Stat(path)
		if err == nil && info.Size() == 0 && (filepath.Base(path) != extensionsCopy || hadExtensions(out)) {
			return &disk.DamageError{Path: path, Cause: io.ErrUnexpectedEOF}
		}
	}
	return nil
}

// hadExtensions reports whether a report's record shows that its extensions file had rows.
func hadExtensions(out string) bool {
	rec, _ := record.Read(out) // regrade reports the error
	if rec == nil {
		return false
	}
	roster, _ := record.ReadRoster(filepath.Join(out, Lists, rosterCopy)) // there may be none
	rosterHasTimes := slices.ContainsFunc(roster.List().Rows, func(row people.Row) bool { return row.Deadline+row.HandedIn != "" })
	isFromFile := func(s *record.Student) bool {
		d := cmp.Or(rec.Submissions[s.Submission].Deadline, s.Deadline)
		return d.Commit != "" || d.Listed != "" && !rosterHasTimes
	}
	isInFile := func(e record.Extension) bool { return !e.IsInRoster && !e.IsNew }
	return slices.ContainsFunc(rec.Students, isFromFile) || slices.ContainsFunc(rec.Unsettled.Extensions, isInFile)
}

// WithCopies returns the options with the copies in a report in the place of the lists. It replaces the roster only if
// roster is true. found is false if the report is from an earlier version.
func (o Options) WithCopies(out string, roster bool) (_ Options, found bool) {
	dir := filepath.Join(out, Lists)
	if out == "" || !disk.Exists(dir) {
		return o, false
	}
	copyOf := func(name string) string {
		if path := filepath.Join(dir, name); disk.Exists(path) {
			return path
		}
		return ""
	}
	o.Extensions = copyOf(extensionsCopy)
	if roster {
		o.Roster = copyOf(rosterCopy)
		if o.Extensions != "" && sameText(o.Roster, o.Extensions) {
			o.Extensions = o.Roster // one file was both
		}
	}
	return o, true
}

// sameText reports whether two files can be read and their contents are equal.
func sameText(a, b string) bool {
	textA, errA := disk.ReadList(a)
	textB, errB := disk.ReadList(b)
	return errA == nil && errB == nil && slices.Equal(textA, textB)
}

// readLists reads the lists for the copies. The files may change while the tests run.
func (c *Class) readLists() (err error) {
	paths := map[string]string{rosterCopy: c.Options.Roster, extensionsCopy: c.Extensions}
	added := filepath.Join(cmp.Or(c.Regrades, c.Out), Lists, gradebookCopy)
	if disk.Exists(added) && c.earlier.HasNewerGradebook(c.Roster, c.Lab) {
		paths[gradebookCopy] = added
	}
	c.lists = make(map[string]listFile)
	for name, path := range paths {
		if path == "" {
			continue
		}
		if c.lists[name], err = readListFile(path); err != nil {
			return err
		}
	}
	return nil
}

// writeLists writes the copies into the report.
func (c *Class) writeLists() error {
	dir := filepath.Join(c.Out, Lists)
	err := disk.MkdirAll(dir)
	for name, list := range c.lists {
		err = errors.Join(err, list.write(filepath.Join(dir, name)))
	}
	return err
}

// aboutCopies returns a sentence about each list that differs from the copy which takes its place.
func (c *Class) aboutCopies() (unused []string) {
	given := c.givenOptions
	for _, paths := range [][2]string{{given.Roster, c.Options.Roster}, {given.Extensions, c.Extensions}} {
		if named, read := paths[0], paths[1]; named != read && read != "" && !sameText(named, read) {
			unused = append(unused, fmt.Sprintf("the matches and times in %s, because it is not the file that was "+
				"used for grading. The copy in %s is used instead", named, read))
		}
	}
	return unused
}

// ignoreNewClones takes the repositories out of a regrade for which the old report has no evidence: those that were added
// since, and the ungraded ones of students who have left.
func (c *Class) ignoreNewClones() {
	if !c.hasCopies || c.earlier.Lab == "" {
		return
	}
	stayed := c.earlier.Join(c.Roster.List().Rows)
	c.Sources = slices.DeleteFunc(c.Sources, func(h intake.Source) bool {
		if !h.IsRepository() {
			return false
		}
		if !(Neighbour{Record: &c.earlier}).has(h) {
			c.leftOut = append(c.leftOut, h.Where()+", because it was added after the last grading")
			c.ignoresClones = true
			return true
		}
		hasDiscarded := func(s *record.Student) bool { return s != nil && slices.Contains(s.Discarded, h.Student) }
		return slices.ContainsFunc(c.earlier.Students, hasDiscarded) && !slices.ContainsFunc(stayed, hasDiscarded)
	})
}

// checkSubmissions returns an error if a regrade has found other submissions than the grading. dated holds them after
// they were read.
func (c *Class) checkSubmissions(dated []intake.Source) error {
	if c.Regrades == "" || c.earlier.Lab == "" {
		return nil
	}
	var changed []string
	for _, h := range dated {
		// A regrade reads the commit that was corrected. If that is refused, the grading may have read a later one.
		isRefusedCommit := h.IsRepository() && h.Digest == "" && h.UnreadWork.Why != ""
		was, found := c.earlier.Submissions[h.ID]
		if !found && c.hasCopies || was.Files != "" && !isRefusedCommit && !c.hasGradedFiles(h) {
			changed = append(changed, format.Plain(h.Student))
		}
	}
	for _, u := range c.matching.Discarded {
		if c.hasCopies && u.ListedAt.After(c.earlier.WrittenAt) {
			changed = append(changed, format.Plain(u.Name()))
		}
	}
	found := slices.Concat(dated, c.discarded)
	for _, s := range c.earlier.Students {
		isFound := slices.ContainsFunc(found, func(h intake.Source) bool { return h.ID == s.Submission })
		// A clone may leave with a student who drops the course. That holds only the grades that depend on it.
		if c.earlier.Submissions[s.Submission].Files != "" && !isFound && !worksInRepository(&c.earlier, s) {
			changed = append(changed, format.Plain(s.Name))
		}
	}
	if changed == nil {
		return nil
	}
	return fmt.Errorf("the submissions in %s have changed since they were graded: %s. Restore the originals, or use "+
		"%s grade to grade the new versions", strings.Join(c.Paths, ", "), strings.Join(changed, "; "), format.Grader())
}

// withGivenLists returns the options with the lists that the staff gave, not their copies.
func (c *Class) withGivenLists() Options {
	o := c.Options
	o.Roster = c.givenOptions.Roster
	o.Extensions = c.givenOptions.Extensions
	return o
}
