package grading

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/journal"
	"distlabs/grader/review/record"
)

// Each download of Canvas's gradebook has the columns of all labs. So the newest one that any report has read shows the
// grades that were entered by hand for the others, too.

// ShareNewestGradebook lets [Stored.Standings] read the newest Canvas gradebook that any of a class's reports has read.
// It returns an error if one of the counted reports needs that file, and it is gone. Call it after [Stored.UseClassList].
func ShareNewestGradebook(counted, all []*Stored) error {
	var newest *Stored
	books := make(map[*Stored]record.Gradebook)
	for _, s := range all {
		rec, err := ReadRecord(s.course, s.Out)
		if err != nil {
			return err
		}
		if rec != nil && rec.Gradebook.FromCanvas {
			books[s] = rec.Gradebook
			if newest == nil || rec.Gradebook.FirstSavedAt.After(books[newest].FirstSavedAt) {
				newest = s
			}
		}
	}
	if newest == nil {
		return nil
	}
	book := books[newest]
	file := newest.fileOf(book)
	isFresh := func(given *record.Roster) bool {
		return given.List().Gradebook && !given.Saved().Before(book.FirstSavedAt)
	}
	for _, s := range counted {
		own, usesCanvas := books[s]
		if !usesCanvas || own.Digest == book.Digest || slices.ContainsFunc(s.gradebooks, isFresh) {
			continue
		}
		if file == nil {
			return fmt.Errorf("%s may lack grades that were entered by hand, because %s has read a newer Canvas gradebook, "+
				"and that file is gone: download the gradebook again, and pass it with -roster", s.Out, newest.Out)
		}
		s.borrowed = file
	}
	return nil
}

// fileOf returns the roster from which the report has read a gradebook, or nil if it is gone.
func (s *Stored) fileOf(book record.Gradebook) *record.Roster {
	for _, path := range append(ListCopies(s.Out), s.Roster) {
		if roster, err := record.ReadRoster(path); err == nil && record.GradebookOf(roster, s.Lab, "").Digest == book.Digest {
			return roster
		}
	}
	return nil
}

// keepGradebook stores a copy of the Canvas gradebook that the running command has added to the report.
func (k *State) keepGradebook(change *journal.Change) error {
	isUsed := k.addedRoster.List().Gradebook && k.addedRoster.File() == k.Roster // an older download isn't
	if !isUsed || !disk.Exists(filepath.Join(k.Out, Lists)) {                    // reports of early versions have no copies
		return nil
	}
	path := filepath.Join(Lists, gradebookCopy)
	list, err := readListFile(k.Roster)
	if err := errors.Join(err, change.MoveAside(path)); err != nil {
		return err
	}
	return list.write(filepath.Join(k.Out, path))
}
