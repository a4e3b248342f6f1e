package grading

import (
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"slices"

	"distlabs/grader/internal/disk"
	"distlabs/grader/marks"
	"distlabs/grader/report"
	"distlabs/grader/review"
	"distlabs/grader/review/record"
	"distlabs/grader/runner"
)

// ReadRecord returns the record of the report in a folder, or nil if there is no finished report. It adds what the
// reports of older versions lack, without writing anything.
func ReadRecord(course *runner.Course, out string) (*record.Record, error) {
	r, err := record.Read(out)
	if r == nil && err == nil {
		r, err = deriveRecord(course, out)
	}
	if r != nil {
		restoreFinals(out, r)
	}
	return r, err
}

// CopyRecord copies what a new report needs to continue an old one: its record, its decisions, and the grades that it
// has written for upload.
func CopyRecord(course *runner.Course, from, to string) error {
	rec, recordErr := ReadRecord(course, from)
	uploads, uploadsErr := review.ReadUploads(from)
	overrides, _, overridesErr := readCompletedOverrides(from)
	corrections, correctionsErr := record.ReadCorrections(from)
	if err := errors.Join(recordErr, uploadsErr, overridesErr, correctionsErr); err != nil {
		return err
	}
	err := uploads.Write(to)
	if rec != nil {
		err = errors.Join(err, rec.Write(to))
	}
	if len(overrides) > 0 {
		err = errors.Join(err, record.WriteOverrides(to, overrides))
	}
	if err != nil || len(corrections) == 0 {
		return err
	}
	copyFolder := func(name string) error {
		return errors.Join(disk.RemoveAll(filepath.Join(to, name)), disk.CopyDir(filepath.Join(from, name), filepath.Join(to, name)))
	}
	if disk.Exists(filepath.Join(from, record.BeforeFolder)) { // only it shows where the students' own submissions are
		err = copyFolder(record.BeforeFolder)
	}
	return errors.Join(err, copyFolder(record.CorrectedFolder), record.WriteCorrections(to, corrections))
}

// storedCode returns the folder in which a report stores a student's own files.
func storedCode(out string, g *marks.Grade) string {
	if g.Corrected != nil {
		return filepath.Join(out, record.BeforeFolder, g.Slug, report.CodeDir)
	}
	return filepath.Join(out, "staff", g.Slug, report.CodeDir)
}

// UseRoster adds a roster to the report, for example a new grading worksheet of Moodle. See [record.Record.Add].
func (s *Stored) UseRoster(file string) error {
	roster, err := record.ReadRoster(file)
	if err != nil {
		return err
	}
	rec, err := ReadRecord(s.course, s.Out)
	if err != nil {
		return err
	}
	rec = cmp.Or(rec, new(record.Record))
	rows := roster.List().Rows
	m := record.MatchingOf(roster, s.Grades)
	isKnown := func(student *record.Student) bool { return student != nil }
	if err := m.Unfit(roster.List().Headings); err != nil && !slices.ContainsFunc(rec.Join(rows), isKnown) {
		return err
	}
	if same, other := rec.SameAssignment(rows); m.IsOtherAssignment() || same == 0 && other > 0 {
		return fmt.Errorf("%s has participant numbers from a different assignment: use this assignment's "+
			"grading worksheet", file)
	}
	if !rec.HasNewerGradebook(roster, s.Lab) {
		s.Roster = file
	}
	s.addedRoster = roster
	return nil
}
