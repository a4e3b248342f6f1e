package record

import (
	"fmt"
	"os"
	"slices"
	"time"

	"distlabs/grader/intake/matching"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/people"
)

// A Roster is a list of the students of a course. With a roster, the grade files contain a line for each of them, even
// without a submission, and a line for each other submission.
//
// The submission of a student is found by identifiers, then by names. For pairs that are not registered on the
// platform, a column hand_in can name it:
//
//	student,hand_in
//	ada@example.org,ada-and-grace
//	grace@example.org,ada-and-grace
type Roster struct {
	file string // "" if there is none
	list *people.List

	savedAt time.Time // when the file was written
}

// ReadRoster reads a roster. If file is "", it returns an empty roster.
func ReadRoster(file string) (*Roster, error) {
	if file == "" {
		return &Roster{list: new(people.List)}, nil
	}
	list, err := people.Read(file)
	if err != nil {
		return nil, fmt.Errorf("the roster: %w", err)
	}
	r := &Roster{file: file, list: list, savedAt: time.Now()}
	if info, err := os.Stat(file); err == nil && info.ModTime().Before(r.savedAt) {
		r.savedAt = info.ModTime()
	}
	return r, nil
}

// List returns the rows of the roster. Without a roster, the list is empty.
func (r *Roster) List() *people.List {
	if r == nil || r.list == nil {
		return new(people.List)
	}
	return r.list
}

// File returns the file of the roster, or "".
func (r *Roster) File() string { return r.file }

// Saved returns when the file was written. It cannot show anything that has happened since.
func (r *Roster) Saved() time.Time { return r.savedAt }

// Skipped returns the rows that are not students, with the reason.
func (r *Roster) Skipped() []string { return r.List().Skipped }

// match computes the matching for one question. The grader's commands keep theirs instead.
func (r *Roster) match(all []people.Team) *matching.Matching {
	return matching.New(r.List().Rows, nil, all)
}

// TeamOf returns the people of a result, so that a roster can find it.
func TeamOf(g *marks.Grade) people.Team {
	s := people.Team{Names: append([]string{g.Student, g.Slug}, g.Keys...), People: g.People}
	if g.People == nil { // an old report has only names
		for _, name := range g.Group {
			s.People = append(s.People, people.Person{Name: name})
		}
		if g.Group == nil {
			s.People = []people.Person{{Name: g.Student, Canvas: g.Canvas}}
		}
	}
	return s
}

// TeamsOf returns the team of each result.
func TeamsOf(grades []*marks.Grade) (all []people.Team) {
	for _, g := range grades {
		all = append(all, TeamOf(g))
	}
	return all
}

// Submitted reports whether a student's result belongs to a submission.
func Submitted(g *marks.Grade) bool { return !g.Rejection.IsKind(marks.NoSubmission) }

// Absent reports whether a student's result belongs to a student for whom no submission was found. It is false
// if the match is unclear.
func Absent(g *marks.Grade) bool { return !Submitted(g) && g.Broken == "" }

// InMoodle returns the rows of the roster if it is a Moodle grading worksheet, and otherwise nil.
func (r *Roster) InMoodle() []people.Row {
	if r.List().Worksheet == nil {
		return nil
	}
	return r.List().Rows
}

// Groups reports whether the roster lists Moodle groups.
func (r *Roster) Groups() bool {
	return slices.ContainsFunc(r.List().Rows, func(row people.Row) bool { return row.Group != "" })
}

// resultFor returns a copy of a result for one of its students.
func resultFor(g *marks.Grade, student string, p people.Person) *marks.Grade {
	own := *g
	own.Student = student
	own.People = []people.Person{p}
	own.Canvas = p.Canvas
	if !Submitted(g) {
		own.Slug = format.Slug(student)
	}
	return &own
}

// nothing returns the result of a student without a submission. If unclear is not empty, it explains why the student
// may have one, and all points are withheld.
func nothing(lab *marks.Lab, unclear string) *marks.Grade {
	trouble := &marks.Rejection{Cause: marks.CauseIngest, Kind: marks.NoSubmission, Text: people.NothingSubmitted}
	g := marks.Score(lab, marks.Submitted{}, marks.Plan{}, nil, nil, trouble)
	if unclear != "" {
		g.BreakAll(unclear)
	}
	return g
}
