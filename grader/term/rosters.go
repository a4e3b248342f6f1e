package term

import (
	"cmp"
	"fmt"
	"slices"

	"distlabs/grader/grading"
	"distlabs/grader/intake/marksheet"
	"distlabs/grader/marks"
	"distlabs/grader/people"
	"distlabs/grader/review/record"
	"distlabs/grader/runner"
)

// Rosters holds the lists that a report is read with, besides its own. The zero value holds none.
type Rosters struct {
	class      *record.Roster   // lists the students who get a grade; may be nil
	gradebooks []*record.Roster // the named files that may contain this lab's grades
	borrowed   *record.Roster   // see shareNewestGradebook; may be nil
	sheets     marksheet.Sheets // the named files with marks
	termSheets marksheet.Sheets // those of all reports, if no file was named

	shelf *shelf   // for the free days; may be nil
	named []string // the reports that the staff have named
}

// readRosters reads the files that the staff have named, which may belong to other labs than s. If a file is a grading
// worksheet of another assignment, only its students count. The class is the last file that is no worksheet, or else the
// first file.
func readRosters(course *runner.Course, s *grading.Stored, files []string) (*Rosters, error) {
	r := new(Rosters)
	isWorksheet := func(roster *record.Roster) bool { return roster.List().Worksheet != nil }
	for _, file := range files {
		roster, err := record.ReadRoster(file)
		if err != nil {
			return nil, err
		}
		rec, err := grading.ReadRecord(course, s.Out)
		if err != nil {
			return nil, err
		}
		if r.class == nil || !isWorksheet(roster) {
			r.class = roster
		}
		switch same, other := cmp.Or(rec, new(record.Record)).SameAssignment(roster.List().Rows); {
		case isWorksheet(roster) && same <= other:
			keepOnlyStudents(roster)
		case isWorksheet(roster) && slices.ContainsFunc(r.gradebooks, isWorksheet):
			return nil, fmt.Errorf("%s is a second worksheet for the same assignment: pass only the newest one", file)
		default:
			r.gradebooks = append(r.gradebooks, roster)
		}
	}
	return r, nil
}

// keepOnlyStudents removes everything from a worksheet that is about its assignment.
func keepOnlyStudents(worksheet *record.Roster) {
	list := worksheet.List()
	list.Worksheet = nil
	list.Times = false
	for i, row := range list.Rows {
		row.Moodle = ""
		list.Rows[i] = people.Row{Person: row.Person, Who: row.Who, HandIn: row.HandIn, Line: row.Line}
	}
}

// addTo adds all lists except the class to the record of s.
func (r Rosters) addTo(rec *record.Record, lab *marks.Lab, s *grading.Stored) {
	if r.borrowed != nil {
		rec.Add(r.borrowed, lab, s.Grades, s.Dates)
	}
	for _, roster := range r.gradebooks {
		if roster != r.class {
			rec.Add(roster, lab, s.Grades, s.Dates)
		}
	}
	for _, student := range rec.Students {
		student.OnRoster = false // only r.class lists the class
	}
}

// gradebookWarnings says why a report may lack grades that were entered by hand. unseen is from [review.Assessment.Unseen].
func (r Rosters) gradebookWarnings(course *runner.Course, s *grading.Stored, unseen string) (warnings []string) {
	rec, _ := grading.ReadRecord(course, s.Out) // Assess reports the error
	if rec == nil {
		return nil
	}
	for _, roster := range r.gradebooks {
		if rec.HasNewerGradebook(roster, s.Lab) {
			warnings = append(warnings,
				roster.File()+" is older than the gradebook that the report has already read, so its grades are ignored")
		}
	}
	if r.class == nil && rec.Unknown != nil {
		warnings = append(warnings, "this report is from an earlier version, "+
			"so excused students and grades entered by hand may be missing: pass a fresh worksheet or gradebook (-roster)")
	} else if unseen != "" {
		warnings = append(warnings, unseen)
	}
	return warnings
}

// Each download of Canvas's gradebook has the columns of all labs. So the newest one that any report has read shows the
// grades that were entered by hand for the others, too.

// shareNewestGradebook adds the newest Canvas gradebook that any of a class's reports has read to the rosters of the
// counted reports. It returns an error if one of them needs that file, and it is gone.
func shareNewestGradebook(course *runner.Course, counted, all []*grading.Stored, rosters map[*grading.Stored]*Rosters) error {
	var newest *grading.Stored
	books := make(map[*grading.Stored]record.Gradebook)
	for _, s := range all {
		rec, err := grading.ReadRecord(course, s.Out)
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
	file := fileOf(book, newest)
	isFresh := func(given *record.Roster) bool {
		return given.List().Gradebook && !given.Saved().Before(book.FirstSavedAt)
	}
	for _, s := range counted {
		own, usesCanvas := books[s]
		if !usesCanvas || own.Digest == book.Digest || slices.ContainsFunc(rosters[s].gradebooks, isFresh) {
			continue
		}
		if file == nil {
			return fmt.Errorf("%s may lack grades that were entered by hand, because %s has read a newer Canvas gradebook, "+
				"and that file is gone: download the gradebook again, and pass it with -roster", s.Out, newest.Out)
		}
		rosters[s].borrowed = file
	}
	return nil
}

// fileOf returns the roster from which a report has read a gradebook, or nil if it is gone.
func fileOf(book record.Gradebook, s *grading.Stored) *record.Roster {
	for _, path := range append(grading.ListCopies(s.Out), s.Roster) {
		if roster, err := record.ReadRoster(path); err == nil && record.GradebookOf(roster, s.Lab, "").Digest == book.Digest {
			return roster
		}
	}
	return nil
}
