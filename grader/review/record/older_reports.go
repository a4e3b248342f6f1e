package record

import (
	"cmp"
	"encoding/csv"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"distlabs/grader/intake/class"
	"distlabs/grader/intake/deadline"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/people"
)

// Earlier versions stored no record. The record of such a report is derived from the results and from grades.csv, and
// never from the input files, which may have changed since.

// These messages describe what such a report may lack.
const (
	gradebookNotStored = "this report is from an earlier version, which did not store the gradebook: " +
		"pass a fresh roster (-roster) before you upload"
	studentsNotStored = "this report is from an earlier version, and its grades.csv cannot be read: " +
		"students without a submission are missing until you pass a roster (-roster)"
	matchNotStored = "the report is from an earlier version, and does not show which submission is the student's; " +
		"grade again with the roster of this lab"
)

// An Old is a report that an earlier version wrote without a record.
type Old struct {
	Out       string // the folder of the report
	Lab       *marks.Lab
	Grades    []*marks.Grade
	Dates     deadline.Dates
	HadRoster bool              // the grading read a roster
	Files     map[string]string // the digests of the submissions by their keys, as far as they are known
}

// Record derives the record of the report.
func (o Old) Record() *Record {
	r := &Record{
		Lab:         o.Lab.Dir,
		Submissions: make(map[string]class.Facts),
		LateDigest:  lateDigest(o.Lab, o.Dates),
		HasTimeList: o.Dates.Extensions != "",
	}
	for _, g := range o.Grades {
		s := submissionOf(g, o.Dates)
		s.Files = o.Files[Key(g)]
		s.ByFileTimes = true
		r.Submissions[Key(g)] = s
	}
	rows := o.rows()
	if rows == nil {
		r.Students = o.studentsOfResults()
		if o.HadRoster {
			r.Unknown = append(r.Unknown, studentsNotStored)
		}
	}
	for _, row := range rows {
		r.Students = append(r.Students, o.studentOf(row))
	}
	for i, g := range r.Results(o.Lab, o.Grades) {
		r.Students[i].Basis = r.BasisOf(g)
		if rows != nil {
			r.Students[i].Basis.Points = rows[i].number("points")
			r.Students[i].Basis.Withheld = int(rows[i].number("withheld"))
		}
	}
	r.restoreWork(rows)
	o.addWorksheet(r)
	r.carryKeys(nil)
	return r
}

// An oldRow holds the cells of a row of grades.csv by their headings. Old versions have fewer columns.
type oldRow map[string]string

// rows reads grades.csv. It returns nil if that is not possible.
func (o Old) rows() (rows []oldRow) {
	text, err := os.ReadFile(filepath.Join(o.Out, "grades.csv"))
	if err != nil {
		return nil
	}
	table, err := csv.NewReader(strings.NewReader(string(text))).ReadAll()
	if err != nil || len(table) == 0 || !slices.Contains(table[0], "student") || !slices.Contains(table[0], "points") {
		return nil
	}
	for _, cells := range table[1:] {
		row := make(oldRow)
		for i, cell := range cells {
			row[table[0][i]] = format.FromCell(cell)
		}
		rows = append(rows, row)
	}
	return rows
}

func (row oldRow) number(heading string) float64 {
	n, _ := strconv.ParseFloat(row[heading], 64) // an empty cell is 0
	return n
}

func (row oldRow) person() people.Person {
	return people.Person{
		Name:         row["name"],
		Number:       row["sid"],
		Login:        row["login"],
		Email:        row["email"],
		Canvas:       row["canvas_id"],
		Moodle:       row["moodle_id"],
		MoodleFolder: row["moodle_folder"],
	}
}

// shows reports whether the row contains the scores of a result.
func (row oldRow) shows(g *marks.Grade) bool {
	otherPart := func(p marks.PartScore) bool { return row.number(p.Name) != p.Total() }
	return row.number("points") == g.Points && row.number("withheld") == float64(g.Withheld) &&
		row.wasRead() == (g.Rejection == nil || g.Rejection.Cause != marks.CauseIngest) &&
		!slices.ContainsFunc(g.Parts, otherPart)
}

// wasRead reports whether files of the student were read. The row shows the same cause for a missing submission as for
// an unreadable one.
func (row oldRow) wasRead() bool {
	return !slices.Contains(strings.Fields(row["causes"]), string(marks.CauseIngest))
}

// names reports whether a result names the student of the row.
func (row oldRow) names(g *marks.Grade) bool {
	student := row.person()
	student.Name = cmp.Or(student.Name, row["student"])
	if g.Roster != nil {
		return slices.ContainsFunc(g.Roster, student.Is)
	}
	return row["student"] == g.Student || slices.ContainsFunc(TeamOf(g).People, student.Is)
}

// studentOf returns the student of a row of grades.csv.
func (o Old) studentOf(row oldRow) *Student {
	s := &Student{Name: row["student"], Person: row.person(), Listed: o.HadRoster}
	where := func(grades []*marks.Grade, is func(*marks.Grade) bool) []*marks.Grade {
		return slices.DeleteFunc(slices.Clone(grades), func(g *marks.Grade) bool { return !is(g) })
	}
	storesMatches := slices.ContainsFunc(o.Grades, func(g *marks.Grade) bool { return g.Roster != nil })
	named := where(o.Grades, row.names)
	shown := where(o.Grades, row.shows)
	found := where(named, row.shows)
	switch {
	case len(found) > 0:
	case len(named) == 0 && !row.wasRead():
		s.Undated = true
		if row.number("withheld") > 0 {
			s.Unclear = matchNotStored
		}
		return s
	case len(named) == 1 && len(shown) == 0 && row.wasRead():
		found = named // a later grading was interrupted before it wrote grades.csv
	case len(named) == 0 || !storesMatches:
		found = shown // the column hand_in named the submission
	}
	if len(found) == 0 { // grades.csv contradicts the results
		s.Unclear = matchNotStored
		return s
	}
	g := found[0]
	s.Submission = Key(g)
	for _, other := range found[1:] {
		s.Alike = append(s.Alike, Key(other))
	}
	if row.names(g) && g.Roster == nil {
		if s.Person == (people.Person{}) && s.Name == g.Student {
			s.Person = PersonOf(g)
		}
		// The row of a submission that belongs to nobody repeats what the submission shows.
		isOwnRow := s.Name == g.Student && s.Person.IDs() == PersonOf(g).IDs()
		s.Listed = s.Listed && !storesMatches && !isOwnRow
	}
	return s
}

// studentsOfResults returns the students whom the results name.
func (o Old) studentsOfResults() (students []*Student) {
	for _, g := range o.Grades {
		if g.Roster == nil {
			students = append(students, studentsOf(MatchingOf(nil, []*marks.Grade{g}), []*marks.Grade{g})...)
		}
		for _, p := range g.Roster {
			students = append(students, &Student{Name: cmp.Or(p.Name, g.Student), Person: p, Listed: true, Submission: Key(g)})
		}
	}
	return students
}

// addWorksheet takes the headings and the maximum of Moodle's grading worksheet from the last file for upload.
func (o Old) addWorksheet(r *Record) {
	inMoodle, inCanvas := false, false
	members := make(map[string]int)
	for _, s := range r.Students {
		inCanvas = inCanvas || s.Person.Canvas != ""
		if s.Person.Moodle != "" {
			inMoodle = true
			members[s.Submission]++
			r.Gradebook.Groups = r.Gradebook.Groups || s.Submission != "" && members[s.Submission] > 1
		}
	}
	if o.HadRoster && (inMoodle || inCanvas) {
		r.Unknown = append(r.Unknown, gradebookNotStored)
	}
	if list, err := people.Read(filepath.Join(o.Out, "moodle.csv")); err == nil && inMoodle {
		r.Gradebook.Worksheet = list.Worksheet
	}
}
