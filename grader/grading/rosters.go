package grading

import (
	"cmp"
	"fmt"
	"slices"

	"distlabs/grader/people"
	"distlabs/grader/review/record"
)

// UseRoster adds a roster to the report, for example a new grading worksheet of Moodle. See [record.Record.Add].
func (s *Stored) UseRoster(file string) error {
	roster, rec, err := s.readRoster(file)
	if err != nil {
		return err
	}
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

// UseClassList is like UseRoster for a roster that may belong to another lab. If it is a grading worksheet of another
// assignment, only its students count. It can be called with several files. The class is then the last file that is no
// worksheet, or else the first file.
func (s *Stored) UseClassList(file string) error {
	roster, rec, err := s.readRoster(file)
	if err != nil {
		return err
	}
	list := roster.List()
	if s.addedRoster == nil || list.Worksheet == nil {
		s.addedRoster = roster
	}
	if same, other := rec.SameAssignment(list.Rows); list.Worksheet == nil || same > other {
		isWorksheet := func(r *record.Roster) bool { return r.List().Worksheet != nil }
		if isWorksheet(roster) && slices.ContainsFunc(s.gradebooks, isWorksheet) {
			return fmt.Errorf("%s is a second worksheet for the same assignment: pass only the newest one", file)
		}
		s.gradebooks = append(s.gradebooks, roster)
	} else {
		list.Worksheet = nil
		list.Times = false
		for i, row := range list.Rows {
			row.Moodle = ""
			list.Rows[i] = people.Row{Person: row.Person, Who: row.Who, HandIn: row.HandIn, Line: row.Line}
		}
	}
	return nil
}

// readRoster reads a roster, and the record of the report.
func (s *Stored) readRoster(file string) (*record.Roster, *record.Record, error) {
	roster, err := record.ReadRoster(file)
	if err != nil {
		return nil, nil, err
	}
	rec, err := ReadRecord(s.course, s.Out)
	return roster, cmp.Or(rec, new(record.Record)), err
}
