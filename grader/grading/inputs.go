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
	"distlabs/grader/intake/class"
	"distlabs/grader/intake/deadline"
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

// marksCopy returns the name of the copy of the -marks file with an index.
func marksCopy(i int) string { return fmt.Sprintf("marks-%d.csv", i+1) }

// MarksCopies returns the paths of the copies of the -marks files in a report.
func MarksCopies(out string) (paths []string) {
	for i := 0; disk.Exists(filepath.Join(out, Lists, marksCopy(i))); i++ {
		paths = append(paths, filepath.Join(out, Lists, marksCopy(i)))
	}
	return paths
}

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
	return append(paths, MarksCopies(out)...)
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
	isListed := func(d deadline.Deadline) bool { return d.Commit != "" || d.Listed != nil && !rosterHasTimes }
	isFromFile := func(s *record.Student) bool {
		return isListed(rec.Submissions[s.Submission].Deadline) || s.Submission == "" && isListed(s.Deadline)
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
	o.Marks = MarksCopies(out)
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
func (gr *Grading) readLists() (err error) {
	paths := map[string]string{rosterCopy: gr.Roster, extensionsCopy: gr.Extensions}
	for i, path := range gr.Marks {
		paths[marksCopy(i)] = path
	}
	added := filepath.Join(cmp.Or(gr.Regrades, gr.Out), Lists, gradebookCopy)
	if disk.Exists(added) && gr.previous.record.HasNewerGradebook(gr.roster, gr.Lab) {
		paths[gradebookCopy] = added
	}
	gr.lists = make(map[string]listFile)
	for name, path := range paths {
		if path == "" {
			continue
		}
		if gr.lists[name], err = readListFile(path); err != nil {
			return err
		}
	}
	return nil
}

// writeLists writes the copies into the report.
func (gr *Grading) writeLists() error {
	dir := filepath.Join(gr.Out, Lists)
	err := disk.MkdirAll(dir)
	for name, list := range gr.lists {
		err = errors.Join(err, list.write(filepath.Join(dir, name)))
	}
	return err
}

// aboutCopies returns a sentence about each list that differs from the copy which takes its place.
func (gr *Grading) aboutCopies() (unused []string) {
	given := gr.givenOptions
	for _, paths := range [][2]string{{given.Roster, gr.Roster}, {given.Extensions, gr.Extensions}} {
		if named, read := paths[0], paths[1]; named != read && read != "" && !sameText(named, read) {
			unused = append(unused, fmt.Sprintf("the matches and times in %s, because it is not the file that was "+
				"used for grading. The copy in %s is used instead", named, read))
		}
	}
	for i, read := range gr.Marks[:min(len(gr.Marks), len(given.Marks))] {
		if named := given.Marks[i]; named != read && gr.Lab.Marked != nil && disk.Exists(named) && !sameText(named, read) {
			unused = append(unused, fmt.Sprintf("any new marks in %s, because regrade uses the report's copy. "+
				"To apply them, run grade", named))
		}
	}
	return unused
}

// withoutNewClones takes the repositories out of a regrade for which the old report has no evidence: those that were added
// since, and the ungraded ones of students who have left.
func (gr *Grading) withoutNewClones(sources []intake.Source) (_ []intake.Source, hasNew bool) {
	if !gr.hasCopies || gr.previous.record.Lab == "" {
		return sources, false
	}
	stayed := gr.previous.record.Join(gr.roster.List().Rows)
	sources = slices.DeleteFunc(sources, func(src intake.Source) bool {
		if !src.IsRepository() {
			return false
		}
		if !hasListed(&gr.previous.record, src) {
			gr.leftOut = append(gr.leftOut, src.Where()+", because it was added after the last grading")
			hasNew = true
			return true
		}
		hasDiscarded := func(s *record.Student) bool { return s != nil && slices.Contains(s.Discarded, src.Student) }
		return slices.ContainsFunc(gr.previous.record.Students, hasDiscarded) && !slices.ContainsFunc(stayed, hasDiscarded)
	})
	return sources, hasNew
}

// checkSubmissions returns an error if a regrade has found other submissions than the grading.
func (gr *Grading) checkSubmissions() error {
	if gr.Regrades == "" || gr.previous.record.Lab == "" {
		return nil
	}
	var changed []string
	for _, e := range gr.Class.Entries {
		if _, found := gr.previous.record.Submissions[e.Source.ID]; !found && gr.hasCopies || e.HasChanged() {
			changed = append(changed, format.Plain(e.Source.Student))
		}
	}
	for _, u := range gr.Class.Matching.Discarded {
		if gr.hasCopies && u.ListedAt.After(gr.previous.record.WrittenAt) {
			changed = append(changed, format.Plain(u.Name()))
		}
	}
	found := slices.Concat(gr.Class.Entries, gr.Class.Discarded)
	for _, s := range gr.previous.record.Students {
		isFound := slices.ContainsFunc(found, func(e *class.Entry) bool { return e.Source.ID == s.Submission })
		// A clone may leave with a student who drops the course. That holds only the grades that depend on it.
		if gr.previous.record.Submissions[s.Submission].Files != "" && !isFound && !worksInRepository(&gr.previous.record, s) {
			changed = append(changed, format.Plain(s.Name))
		}
	}
	if changed == nil {
		return nil
	}
	return fmt.Errorf("the submissions in %s have changed since they were graded: %s. Restore the originals, or use "+
		"%s grade to grade the new versions", strings.Join(gr.Paths, ", "), strings.Join(changed, "; "), format.Grader())
}

// withGivenLists returns the options with the lists that the staff gave, not their copies.
func (gr *Grading) withGivenLists() Options {
	o := gr.Options
	o.Roster = gr.givenOptions.Roster
	o.Extensions = gr.givenOptions.Extensions
	o.Marks = gr.givenOptions.Marks
	return o
}
