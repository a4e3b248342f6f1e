package forget

import (
	"bytes"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"distlabs/grader/internal/format"
	"distlabs/grader/internal/locate"
	"distlabs/grader/marks"
	"distlabs/grader/people"
)

// remainingFiles returns the text files that still mention the student. It searches the folder with the reports, and
// the paths from which their submissions and lists were read.
func (f *eraser) remainingFiles(reports []*storedReport) (files []string) {
	dirs := []string{f.In}
	for _, r := range reports {
		if r.state != nil {
			dirs = append(dirs, r.state.Paths...)
			dirs = append(dirs, r.state.Roster, r.state.Extensions) // stray quotation marks can hide a row in a cell
		}
	}
	var text bytes.Buffer
	for _, dir := range dirs {
		_ = filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
			if err != nil || !e.Type().IsRegular() {
				return nil // an unreadable file is not listed
			}
			if readText(path, &text) && f.isMentionedIn(text.Bytes()) && !slices.Contains(files, locate.Short(path)) {
				files = append(files, locate.Short(path))
			}
			return nil
		})
	}
	return files
}

// printUnmatched names the submissions that count for nobody on the roster, but whose names mention the student. A name
// doesn't prove who wrote them, so the staff must decide.
func (f *eraser) printUnmatched(reports []*storedReport) {
	student := people.Mentioned{Name: f.person.Name, IDs: []string{f.person.Number, f.person.Login, f.person.Email}}
	for _, r := range reports {
		index := people.NewMentions([]people.Mentioned{student}, r.submissions)
		for _, g := range r.grades {
			if g.Roster == nil && g != r.grade && !slices.Contains(r.results, g) && len(index.In(g.Student)) > 0 {
				fmt.Printf("not deleted: the submission %q in %s may also be the student's. If it is, run forget with that name too\n",
					format.Plain(g.Student), r.dir)
			}
		}
		for _, name := range f.discardedIn(r) {
			if slices.ContainsFunc(r.grades, func(g *marks.Grade) bool { return g.Roster == nil && g.Student == name }) {
				continue // an earlier grading has its result, so it was named above
			}
			fmt.Printf("not deleted: the upload %q wasn't graded in %s, but may also be the student's. If it is, delete it yourself\n",
				format.Plain(name), r.dir)
		}
	}
}

// discardedIn returns the names of the student's other attempts, which a report hasn't graded.
func (f *eraser) discardedIn(r *storedReport) (names []string) {
	for _, s := range slices.Concat(r.record.Students, r.record.Former) {
		if s.Identity().Is(f.person) {
			names = append(names, s.Discarded...)
		}
	}
	return names
}

// readText replaces a buffer's contents by a file's, and returns false if the file is unreadable or binary. It stops at
// the first zero byte, because an archive or a database can be too large for the memory.
func readText(path string, text *bytes.Buffer) bool {
	file, err := os.Open(path)
	if err != nil {
		return false
	}
	defer file.Close()
	text.Reset()
	for err == nil {
		checked := text.Len()
		_, err = io.CopyN(text, file, 256<<10)
		if bytes.IndexByte(text.Bytes()[checked:], 0) >= 0 {
			return false
		}
	}
	return err == io.EOF
}

// isMentionedIn reports whether text contains the student's full name or one of the student's identifiers.
func (f *eraser) isMentionedIn(text []byte) bool {
	// Without a roster, other commands know a student only by the name of the submission.
	for _, id := range append([]string{f.person.Email, f.person.Number, f.person.Login, f.person.Name}, f.submissionNames...) {
		isSingleName := id == f.person.Name && !strings.Contains(id, " ")
		if len(id) > 3 && !isSingleName && containsWord(text, []byte(id)) {
			return true
		}
	}
	return false
}

// containsWord reports whether word appears in text without a letter or a digit next to it. A regular expression would
// take minutes for a large class's reports.
func containsWord(text, word []byte) bool {
	for at := 0; ; at++ {
		skipped := bytes.Index(text[at:], word)
		if skipped < 0 {
			return false
		}
		at += skipped
		before, _ := utf8.DecodeLastRune(text[:at])
		after, _ := utf8.DecodeRune(text[at+len(word):])
		if !unicode.In(before, unicode.L, unicode.N) && !unicode.In(after, unicode.L, unicode.N) {
			return true
		}
	}
}
