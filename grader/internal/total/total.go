// Package total calculates the course grade of each student from the reports of all labs.
//
// The grade is the weighted mean of the labs' percentages. A student who is missing in a report, or whose points there
// are not final, gets no grade but a list of reasons.
package total

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distlabs/grader/people"
	"distlabs/grader/report"
)

// A Report holds the results of some or all parts of a lab.
type Report struct {
	Dir      string // its folder
	Max      int    // without bonus points
	Students []report.Standing
}

// A Lab holds the reports of a lab. No two of them have the same part.
type Lab struct {
	Dir     string
	Share   float64 // of the course grade, in percent
	Reports []Report
}

// Max returns the points of all its reports, without bonus points.
func (l *Lab) Max() (sum int) {
	for _, r := range l.Reports {
		sum += r.Max
	}
	return sum
}

// Options select how points count.
type Options struct {
	Limit         float64 // the largest percentage of a lab; 0 is no limit
	MissingIsZero bool    // a student who is missing in a report has 0 points there
}

// A Row holds the results of a student.
type Row struct {
	Student string
	Person  people.Person
	Points  []*int   // in each lab; nil if they are not known
	Grade   *float64 // in percent; nil unless all points are known
	Notes   []string // why points are not known, or are 0

	in map[string]report.Standing // by the folder of the report
}

// Rows returns a row for each student who is in any report, sorted by name.
func Rows(labs []Lab, o Options) []*Row {
	var rows []*Row
	for _, lab := range labs {
		for _, r := range lab.Reports {
			rows = join(rows, r)
		}
	}
	for _, row := range rows {
		row.calculate(labs, o)
	}
	slices.SortStableFunc(rows, func(a, b *Row) int {
		return cmp.Compare(people.Fold(a.Student), people.Fold(b.Student))
	})
	return rows
}

// join adds the students of a report to the rows. A student who may be one of several gets a row of their own, so that
// nobody gets the points of another.
func join(rows []*Row, r Report) []*Row {
	candidates := make([][]*Row, len(r.Students))
	claims := make(map[*Row]int)
	for i, s := range r.Students {
		candidates[i] = rowsOf(rows, acrossLabs(s.Person))
		for _, row := range candidates[i] {
			claims[row]++
		}
	}
	for i, s := range r.Students {
		person := acrossLabs(s.Person)
		if len(candidates[i]) == 1 && claims[candidates[i][0]] == 1 {
			row := candidates[i][0]
			row.Person = row.Person.Merge(person)
			row.in[r.Dir] = s
			continue
		}
		if candidates[i] != nil {
			s.Open = "several students have this name: grade with a roster that has their numbers or addresses"
			for _, row := range candidates[i] {
				row.in[r.Dir] = report.Standing{Open: s.Open}
			}
		}
		rows = append(rows, &Row{Student: s.Student, Person: person, in: map[string]report.Standing{r.Dir: s}})
	}
	return rows
}

// acrossLabs returns a person without the numbers of Moodle, which differ from one assignment to the next.
func acrossLabs(p people.Person) people.Person {
	p.Moodle = ""
	p.MoodleFolder = ""
	p.MoodleGroup = ""
	return p
}

// rowsOf returns the rows that share an identifier with a person, or else those that have the name.
func rowsOf(rows []*Row, p people.Person) []*Row {
	var byID, byName []*Row
	for _, row := range rows {
		switch {
		case !row.Person.Is(p):
		case row.Person.Shares(p):
			byID = append(byID, row)
		default:
			byName = append(byName, row)
		}
	}
	if byID != nil {
		return byID
	}
	return byName
}

// calculate sets the points, the grade and the notes.
func (row *Row) calculate(labs []Lab, o Options) {
	grade := 0.0
	for _, lab := range labs {
		points := row.pointsIn(&lab, o)
		row.Points = append(row.Points, points)
		if points == nil {
			continue
		}
		percent := 100 * float64(*points) / float64(lab.Max())
		if o.Limit > 0 {
			percent = min(percent, o.Limit)
		}
		grade += lab.Share * percent / 100
	}
	if !slices.Contains(row.Points, nil) {
		row.Grade = &grade
	}
}

// pointsIn returns the points of a lab, or nil if they are not known.
func (row *Row) pointsIn(lab *Lab, o Options) *int {
	sum := 0
	known := true
	note := func(r Report, text string) {
		row.Notes = append(row.Notes, fmt.Sprintf("%s (%s): %s", lab.Dir, r.Dir, text))
	}
	for _, r := range lab.Reports {
		s, found := row.in[r.Dir]
		switch missing := !found || s.Missing; {
		case s.Open != "":
			note(r, s.Open)
			known = false
		case missing && o.MissingIsZero:
			note(r, "no submission, which counts as 0")
		case missing:
			note(r, "no submission")
			known = false
		default:
			sum += s.Points
		}
	}
	if !known {
		return nil
	}
	return &sum
}

// Note returns all notes as one line.
func (row *Row) Note() string { return strings.Join(row.Notes, "; ") }
