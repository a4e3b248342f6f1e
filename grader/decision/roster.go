package decision

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"distlabs/grader/handin"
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
func (r *Roster) Unfit(all []people.Team) error {
	if len(r.List().Rows) == 0 || len(all) == 0 {
		return nil
	}
	places, _ := r.Places(all)
	if slices.ContainsFunc(places, func(p Place) bool { return p.Of >= 0 || p.Unclear != "" }) {
		return nil
	}
	row := r.List().Rows[0]
	student, _ := row.Student(people.Team{})
	return fmt.Errorf("none of the submissions match a student on the roster. The roster has the columns %s; its "+
		"first student is %s, and the first submission is from %s. Check that it is the roster for this class, or "+
		"add a hand_in column with the submission names",
		strings.Join(r.List().Headings, ", "), student, all[0])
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

	line    int             // the line in the roster
	similar []people.Person // the people of submissions who may be the student
}

// Places returns a Place for each row of the roster, and the indexes of the submissions that match no row.
func (r *Roster) Places(all []people.Team) (places []Place, left []int) {
	taken := make([]bool, len(all))
	assigned := people.Assign(r.List().Rows, all)
	similar := people.Resembling(r.List().Rows, all, assigned)
	discarded := discardedCopies(r.List().Rows, all, assigned)
	for i, found := range assigned {
		row := r.List().Rows[i]
		place := Place{Student: row.String(), Of: -1, line: row.Line}
		place.Person, place.Member = row.Student(people.Team{})
		var names []string
		for _, s := range found {
			if s >= 0 {
				taken[s] = true
				names = append(names, all[s].String())
			}
		}
		switch {
		case len(similar[i]) > 0:
			place.propose(all, similar, i)
			for _, m := range similar[i] {
				taken[m.Of] = true
			}
		case len(found) == 1:
			place.Of = found[0]
			place.Person, place.Member = row.Student(all[found[0]])
			place.Similar = row.Similar(all[found[0]])
			place.similar = discarded[i]
		case len(names) == 1:
			place.Unclear = fmt.Sprintf("several students on the roster match the submission %s; %s",
				names[0], matchingAdvice(place.Person, all, found[:1]))
		case len(names) > 1 && row.IsIn(all, found):
			place.Unclear = inSeveral(all, found)
		case len(names) > 1:
			place.Unclear = fmt.Sprintf("several submissions match: %s; %s",
				strings.Join(names, "; "), matchingAdvice(place.Person, all, found))
		}
		for j := range places {
			if o := &places[j]; o.Of != place.Of && o.Student == place.Student && r.List().Rows[j].Person == row.Person {
				const twice = "the roster gives this student two submissions"
				o.Unclear, place.Unclear = twice, twice
				o.Of, place.Of = -1, -1
			}
		}
		places = append(places, place)
	}
	for i := range all {
		if !taken[i] {
			left = append(left, i)
		}
	}
	return places, left
}

// discardedCopies returns, by row, the authors of the files that mention only students whose hand_in cell names another
// submission. They must not get a row in the grade files, because a platform could take it for the student's.
func discardedCopies(rows []people.Row, all []people.Team, assigned [][]int) map[int][]people.Person {
	if !slices.ContainsFunc(rows, func(row people.Row) bool { return row.HandIn != "" }) {
		return nil
	}
	undecided := slices.Clone(rows)
	for i := range undecided {
		undecided[i].HandIn = ""
	}
	candidates := people.Resembling(undecided, all, assigned)
	isOpen := make(map[people.Member]bool)
	for i, some := range candidates {
		for _, m := range some {
			isOpen[m] = isOpen[m] || rows[i].HandIn == "" || len(assigned[i]) != 1 || assigned[i][0] == m.Of
		}
	}
	copies := make(map[int][]people.Person)
	for i, some := range candidates {
		for _, m := range some {
			if !isOpen[m] {
				copies[i] = append(copies[i], all[m.Of].People[m.At])
			}
		}
	}
	return copies
}

// propose marks the place as unclear, and names the submissions whose authors resemble the student in a row.
func (p *Place) propose(all []people.Team, similar map[int][]people.Member, row int) {
	var of []int
	rivals := 0 // other students who may have one of them
	for _, m := range similar[row] {
		of = append(of, m.Of)
		p.similar = append(p.similar, all[m.Of].People[m.At])
		for other, theirs := range similar {
			if other != row && slices.Contains(theirs, m) {
				rivals++
			}
		}
	}
	const orNone = ", or the word none, in the roster's hand_in column"
	switch names := choice(all, of); {
	case len(of) > 1:
		p.Unclear = fmt.Sprintf("their submission could be %s. Enter the one that counts", names) + orNone
	case rivals > 0:
		p.Unclear = fmt.Sprintf("the submission %s could be theirs, a classmate's or a pair's. Enter its name", names) + orNone
	default:
		p.Unclear = fmt.Sprintf("the submission %s seems to be theirs. Enter its name", names) + orNone
		p.Suggested = nameFor(all[of[0]])
	}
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

// inSeveral explains that a student is in several submissions.
func inSeveral(all []people.Team, found []int) string {
	return fmt.Sprintf("the student is in %d submissions. "+
		"Decide which one counts, and name it in the column hand_in of a roster (-roster): %s",
		len(found), choice(all, found))
}

// matchingAdvice returns what the staff can add to the roster if names are not sufficient.
func matchingAdvice(student people.Person, all []people.Team, found []int) string {
	identified := slices.ContainsFunc(all[found[0]].People, func(p people.Person) bool {
		return cmp.Or(p.Number, p.Login, p.Email, p.Canvas) != ""
	})
	if identified && cmp.Or(student.Number, student.Login, student.Email, student.Canvas) == "" {
		return "add student numbers or e-mail addresses to the roster"
	}
	return "add a column hand_in to the roster, with the name of the student's submission: " + choice(all, found)
}

// choice returns the names of submissions as alternatives for the column hand_in.
func choice(all []people.Team, found []int) string {
	var names []string
	for _, s := range found {
		names = append(names, strconv.Quote(nameFor(all[s])))
	}
	return strings.Join(names, " or ")
}

// nameFor returns the name by which the column hand_in finds a submission.
func nameFor(s people.Team) string {
	if len(s.Names) > 0 {
		return s.Names[0]
	}
	return s.String()
}

// Repeated returns the students who are in several submissions and are not on the roster.
func (r *Roster) Repeated(all []people.Team, places []Place) (unclear []Place, of []people.Repeat) {
	for _, again := range people.Repeated(all) {
		if !r.includes(places, again.Person) {
			unclear = append(unclear, Place{
				Student: cmp.Or(again.Person.Name, again.Person.IDs()),
				Person:  again.Person,
				Of:      -1,
				Member:  -1,
				Unclear: inSeveral(all, again.In),
			})
			of = append(of, again)
		}
	}
	return unclear, of
}

// includes reports whether a person is the student of one of the places, or may be the student of an unclear one.
func (r *Roster) includes(places []Place, p people.Person) bool {
	for i, place := range places {
		if place.Person.Shares(p) || slices.Contains(place.similar, p) {
			return true
		}
		if place.Unclear == "" {
			continue
		}
		if _, at := r.List().Rows[i].Student(people.Team{People: []people.Person{p}}); at >= 0 {
			return true
		}
	}
	return false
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
func (r *Roster) Students(all []people.Team) []people.Team {
	students := slices.Clone(all)
	for i, members := range r.Members(all) {
		students[i] = all[i].With(members)
	}
	places, _ := r.Places(all)
	for i, place := range places {
		row := r.List().Rows[i]
		if place.Of >= 0 {
			students[place.Of].Rows = append(students[place.Of].Rows, row) // in the order of Members
			continue
		}
		nobody := people.Team{None: cmp.Or(place.Unclear, people.NothingSubmitted), Rows: []people.Row{row}}
		students = append(students, nobody.With([]people.Person{place.Person}))
	}
	return students
}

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
func (r *Roster) Each(lab *marks.Lab, grades []*marks.Grade) []*marks.Grade {
	all := TeamsOf(grades)
	var each []*marks.Grade
	add := func(g *marks.Grade, student string, p people.Person) {
		each = append(each, ResultFor(g, student, p))
	}
	has := make(map[int][]int) // by result: which of its people are on the roster
	places, left := r.Places(all)
	unclear, repeated := r.Repeated(all, places)
	for _, place := range slices.Concat(places, unclear) {
		if place.Of >= 0 {
			has[place.Of] = append(has[place.Of], place.Member)
			add(grades[place.Of], place.Student, place.Person)
			continue
		}
		add(Nothing(lab, place.Unclear), place.Student, place.Person)
	}
	for _, again := range repeated {
		for n, i := range again.In {
			has[i] = append(has[i], again.At[n])
		}
	}
	for i, g := range grades {
		members := all[i].People
		switch {
		case len(members) > 1 && len(has[i]) < len(members):
			for at, p := range members {
				if !slices.Contains(has[i], at) && !r.includes(places, p) { // the others already have a result
					add(g, cmp.Or(p.Name, p.IDs(), g.Student), p)
				}
			}
		case len(has[i]) > 0: // it already has a result
		case len(members) == 1 && r.includes(places, members[0]): // matched elsewhere, or the match is unclear
		case len(members) < 2 && slices.Contains(left, i):
			each = append(each, g)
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
