// Package total calculates the course grade of each student from the reports of all labs.
//
// The grade is the weighted mean of the percentages in the labs and in marked work, such as exams. A student who is missing in a report, or whose points there
// are not final, gets no grade but a list of reasons. An excused lab does not count, and the weights of the other labs
// are scaled.
package total

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distlabs/grader/people"
	"distlabs/grader/term"
)

// Options select how points count.
type Options struct {
	Limit         float64 // the largest percentage of a lab, before deductions; 0 is no limit
	MissingIsZero bool    // a student who is certainly missing in a report has 0 points there
	HasRoster     bool    // the command has read a roster; students who are not on it get no grade
}

// A Row holds the results of a student.
type Row struct {
	*term.Student
	Points []*float64 // by lab, and then by marked work; an element is nil if the points are not known or the student is excused
	Grade  *float64   // in percent; nil unless all points are known
	Notes  []string   // why points are not known, or are 0
	Apart  bool       // the student is not on the roster

	// AwaitsZero is true if the student certainly has no submission in a report, which only MissingIsZero counts as 0.
	AwaitsZero bool
}

// Rows returns a row for each student who is in any report, sorted by name. Students who are not on the roster
// come last.
func Rows(t *term.Term, o Options) []*Row {
	var rows []*Row
	for _, student := range t.Students {
		row := &Row{Student: student, Apart: o.HasRoster && !student.IsOnRoster}
		row.calculate(t, o)
		rows = append(rows, row)
	}
	slices.SortStableFunc(rows, func(a, b *Row) int {
		if a.Apart != b.Apart {
			if a.Apart {
				return 1
			}
			return -1
		}
		return cmp.Compare(people.Fold(a.Name), people.Fold(b.Name))
	})
	return rows
}

// A score holds the points of a student in a lab.
type score struct {
	known    bool
	points   float64 // after the deductions
	deducted float64
	max      int // of the reports in which the student is not excused
}

// percent returns the percentage of the lab. The limit applies before the deductions, so that bonus points beyond it do
// not cancel them.
func (s score) percent(limit float64) float64 {
	of := func(points float64) float64 { return 100 * points / float64(s.max) }
	if limit > 0 && of(s.points+s.deducted) > limit {
		return max(0, limit-of(s.deducted))
	}
	return of(s.points)
}

// calculate sets the points, the grade and the notes.
func (row *Row) calculate(t *term.Term, o Options) {
	if row.Apart {
		row.Notes = append(row.Notes, "not on the roster")
	}
	known := !row.Apart
	sum, shares := 0.0, 0.0
	add := func(s score, share float64) {
		known = known && s.known
		if !s.known || s.max == 0 {
			row.Points = append(row.Points, nil)
			return
		}
		row.Points = append(row.Points, &s.points)
		sum += share * s.percent(o.Limit)
		shares += share
	}
	for _, lab := range t.Labs {
		add(row.scoreIn(&lab, t.Students, o), lab.Share)
	}
	for _, work := range t.Marked {
		add(row.markFor(&work), work.Share)
	}
	if known && shares > 0 {
		row.Grade = new(sum / shares)
	}
}

// markFor returns the points for marked work, and adds the note about it. A missing mark is never 0.
func (row *Row) markFor(work *term.Marked) score {
	switch m := work.Of(row.Student); {
	case !m.IsGiven:
		row.Notes = append(row.Notes, work.Name+": "+cmp.Or(m.Problem, "no mark was entered"))
		return score{}
	case m.IsExcused:
		row.Notes = append(row.Notes, work.Name+": excused, so it does not count")
		return score{known: true}
	default:
		return score{known: true, points: m.Points, max: work.Points}
	}
}

// scoreIn returns the points of a lab, and adds the notes about it. all holds the term's students.
func (row *Row) scoreIn(lab *term.Lab, all []*term.Student, o Options) score {
	total := score{known: true}
	for _, r := range lab.Reports {
		note := func(text string) { row.Notes = append(row.Notes, fmt.Sprintf("%s (%s): %s", lab.Dir, r.Dir, text)) }
		s, found := row.In(r)
		if s.Excused {
			note("excused, so it does not count")
			continue
		}
		total.max += r.Lab.Points()
		switch {
		case s.Open != "":
			note(s.Open)
			total.known = false
		case found && !s.Missing:
			total.points += *cmp.Or(s.ByHand, &s.Points)
			total.deducted += s.Deducted
			if s.Note != "" {
				note(s.Note)
			}
		default:
			switch possible := row.PossibleSubmission(r, all); {
			case possible != "":
				note("no submission, but " + possible)
				total.known = false
			case (o.MissingIsZero || r.Lab.Points() == 0) && !row.Apart: // nobody has to submit bonus parts
				note("no submission, which counts as 0")
			default:
				note("no submission")
				row.AwaitsZero = !row.Apart
				total.known = false
			}
		}
	}
	return total
}

// HasSubmitted reports whether the student is on the roster, and has a submission in any report.
func (row *Row) HasSubmitted() bool { return !row.Apart && row.HasSubmission }

// Note returns all notes as one line.
func (row *Row) Note() string { return strings.Join(row.Notes, "; ") }
