package decision

import (
	"fmt"
	"os"
	"slices"
	"time"

	"distlabs/grader/handin"
	"distlabs/grader/internal/matching"
	"distlabs/grader/marks"
	"distlabs/grader/people"
	"distlabs/grader/say"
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

// Unfit returns an error if no row matches any submission. In that case the roster belongs to another class, or uses
// identifiers that the platform lacks, and no student would get a submission.
func (r *Roster) Unfit(all []people.Team) error { return r.match(all).Unfit(r.List().Headings) }

// match computes the matching for one question. The grader's commands keep theirs instead.
func (r *Roster) match(all []people.Team) *matching.Matching {
	return matching.New(r.List().Rows, nil, all)
}

// A Place is a student on the roster, and the submission that was matched to the student.
type Place struct {
	Student string // the name on the roster
	Person  people.Person
	Of      int    // the index of the submission, or -1
	Member  int    // the student's index among the submission's people, or -1
	Similar string // the name in the submission, if it is only similar to the name on the roster
	Unclear string // why the match is not clear, or ""; if set, Of is -1

	// Suggested is the only submission that seems to be the student's, if it seems to be nobody else's. Unclear is then
	// set too, because the staff must confirm the match.
	Suggested string

	line int // the line in the roster
}

func placesOf(all []*matching.Place) (places []Place) {
	for _, p := range all {
		place := Place{
			Student: p.Student,
			Person:  p.Person,
			Of:      -1,
			Member:  p.Member,
			Similar: p.Similar,
			Unclear: p.Unclear,
			line:    p.Row.Line,
		}
		if p.Match != nil {
			place.Of = p.Match.Index
		}
		if p.Suggested != nil {
			place.Suggested = p.Suggested.Name()
		}
		places = append(places, place)
	}
	return places
}

// Places returns a Place for each row of the roster, and the indexes of the submissions that match no row.
func (r *Roster) Places(all []people.Team) (places []Place, left []int) {
	m := r.match(all)
	return placesOf(m.Places), m.Unmatched()
}

// Proposed returns a copy of the roster whose column hand_in has the suggested submission for each student who has
// one. The staff can check the copy and use it as the roster. Proposed also returns the number
// of these students. If it is 0, text is nil.
func (r *Roster) Proposed(places []Place) (text []byte, students int, err error) {
	handIns := make(map[int]string)
	for _, p := range places {
		if p.Suggested != "" {
			handIns[p.line] = p.Suggested
		}
	}
	if len(handIns) > 0 {
		text, err = people.WithHandIns(r.file, handIns)
	}
	return text, len(handIns), err
}

// Repeated returns the students who are in several submissions and are not on the roster.
func (r *Roster) Repeated(all []people.Team, _ []Place) (unclear []Place, of []people.Repeat) {
	places, of := r.match(all).Repeated()
	return placesOf(places), of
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

// Students returns the students that other lists can refer to. The submissions come first, with the roster's
// identifiers added to their people. They are followed by the students on the roster whose submission is missing or
// unclear.
func (r *Roster) Students(all []people.Team) []people.Team { return r.match(all).Students() }

// Submitted reports whether a result of [Roster.Each] belongs to a submission.
func Submitted(g *marks.Grade) bool { return !g.Trouble.IsKind(marks.NoSubmission) }

// Absent reports whether a result of [Roster.Each] belongs to a student for whom no submission was found. It is false
// if the match is unclear.
func Absent(g *marks.Grade) bool { return !Submitted(g) && g.Broken == "" }

// Worksheet returns the headings and settings that Moodle expects in a grading worksheet. They are in English unless
// the roster is a worksheet in another language.
func (r *Roster) Worksheet() people.Worksheet {
	if r.List().Worksheet == nil {
		return people.Blank()
	}
	return *r.List().Worksheet
}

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

// Each returns a result for each student. Students who submitted together have copies of the same result.
func (r *Roster) Each(lab *marks.Lab, grades []*marks.Grade) (each []*marks.Grade) {
	for _, p := range r.match(TeamsOf(grades)).Everyone() {
		switch {
		case p.Match == nil:
			each = append(each, ResultFor(Nothing(lab, p.Unclear), p.Student, p.Person))
		case p.IsUploadOnly:
			each = append(each, grades[p.Match.Index])
		default:
			each = append(each, ResultFor(grades[p.Match.Index], p.Student, p.Person))
		}
	}
	return each
}

// ResultFor returns a copy of a result for one of its students.
func ResultFor(g *marks.Grade, student string, p people.Person) *marks.Grade {
	own := *g
	own.Student = student
	own.People = []people.Person{p}
	own.Canvas = p.Canvas
	if !Submitted(g) {
		own.Slug = say.Slug(student)
	}
	return &own
}

// Nothing returns the result of a student without a submission. If unclear is not empty, it explains why the student
// may have one, and all points are withheld.
func Nothing(lab *marks.Lab, unclear string) *marks.Grade {
	trouble := &marks.Trouble{Cause: marks.CauseIngest, Kind: marks.NoSubmission, Text: people.NothingSubmitted}
	g := marks.Score(lab, new(handin.Submission), marks.Plan{}, nil, nil, trouble)
	if unclear != "" {
		g.BreakAll(unclear)
	}
	return g
}
