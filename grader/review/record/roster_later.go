package record

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"distlabs/grader/intake"
	"distlabs/grader/intake/deadline"
	"distlabs/grader/intake/matching"
	"distlabs/grader/internal/calendar"
	"distlabs/grader/marks"
	"distlabs/grader/people"
)

// Join returns the listed student of each row of a roster, or nil for a row that matches none or several. It uses only
// names and identifiers, not the submissions that the rows name.
func (r *Record) Join(rows []people.Row) []*Student {
	listed := slices.DeleteFunc(slices.Clone(r.Students), func(s *Student) bool { return !s.Listed })
	teams := Teams(listed)
	index := people.NewIndex(teams)
	now := make([]people.Person, len(rows))
	for i, row := range rows {
		var named people.Team // the cell Who can hold an identifier of any kind
		if found := index.Find(people.Row{Who: row.Who}); len(found) == 1 {
			named = teams[found[0]]
		}
		now[i], _ = row.Student(named)
	}
	joined := make([]*Student, len(rows))
	for i, link := range people.Carry(Identities(listed), now) {
		if link.Likeness == people.Same {
			joined[i] = listed[link.Old]
		}
	}
	return joined
}

// SameAssignment compares the participant numbers in Moodle's grading worksheet with the recorded numbers. It returns
// how many students' numbers match, and how many differ.
func (r *Record) SameAssignment(rows []people.Row) (same, other int) {
	numberless := slices.Clone(rows)
	for i := range numberless {
		numberless[i].Moodle = ""
	}
	for i, s := range r.Join(numberless) {
		switch {
		case s == nil || s.Person.Moodle == "" || rows[i].Moodle == "":
		case s.Person.Moodle == rows[i].Moodle:
			same++
		default:
			other++
		}
	}
	return same, other
}

// Add merges a roster into the record after the grading. It adds the gradebook, further identifiers, and students who
// are missing. A new student can get a submission that belongs to nobody, but no student loses a submission or a
// deadline. If the record has a newer gradebook, the roster only shows who is on it.
//
// It returns sentences about the cells that have no effect.
func (r *Record) Add(roster *Roster, lab *marks.Lab, grades []*marks.Grade, dates deadline.Dates) []string {
	if r.HasNewerGradebook(roster, lab) {
		for _, s := range r.Join(roster.List().Rows) {
			if s != nil {
				s.OnRoster = true
			}
		}
		return nil
	}
	hadList := dates.Extensions != ""
	dates.Extensions = "" // the file may have changed
	m := MatchingOf(roster, grades)
	fresh := studentsOf(m, grades)
	deadlines, err := setDeadlines(fresh, m, roster, dates)

	var unused []string
	if err != nil {
		unused = append(unused, err.Error())
	}
	for i, g := range grades {
		if was := r.Submissions[Key(g)].Deadline.At; err == nil && deadlines[i].At.Sub(was) >= time.Minute && !was.IsZero() {
			unused = append(unused, fmt.Sprintf("the roster has a later deadline for %s. "+
				"This has no effect until you grade again", NameOf(g)))
		}
	}

	claimed := make(map[string]bool)
	for _, s := range r.Students {
		claimed[s.Submission] = claimed[s.Submission] || s.Listed
	}
	list := roster.List()
	for i, s := range r.Join(list.Rows) {
		row := list.Rows[i]
		if s == nil {
			fresh[i].Undated = hadList && fresh[i].Submission == ""
			fresh[i].Added = true
			fresh[i].IsSuggested = false // only a grading writes a copy of the roster
			r.addStudent(fresh[i], claimed, grades)
			continue
		}
		if s.identify(row); row.HandIn != "" && fresh[i].Submission != s.Submission {
			unused = append(unused, fmt.Sprintf("the roster lists a different submission for %s. This has no effect "+
				"until you grade again", s.Name))
		}
		if s.Submission == "" && fresh[i].Submission == "" {
			s.extend(fresh[i].Deadline, !hadList && (list.Worksheet != nil || s.Undated))
			s.HandIn = cmp.Or(s.HandIn, row.HandIn)
		}
	}

	book := GradebookOf(roster, lab, r.Gradebook.Column)
	if book.ShowsGrades() || !r.Gradebook.ShowsGrades() && book.Entries != nil {
		book.keepAgeOf(r.Gradebook)
		r.rememberSubmitted(book)
		r.Gradebook = book
		r.Unknown = slices.DeleteFunc(slices.Clone(r.Unknown), func(s string) bool { return s == gradebookNotStored })
	} else if book.Choices != nil && r.Gradebook.Heading != "" {
		unused = append(unused, fmt.Sprintf("the roster's grades were not read, because the lab's column could not be "+
			"identified. If you renamed %q, grade again with -column TITLE", r.Gradebook.Heading))
	}
	return append(unused, r.carryKeys(r.Former)...)
}

// HasNewerGradebook reports whether a roster is an earlier download than the gradebook in the record.
func (r *Record) HasNewerGradebook(roster *Roster, lab *marks.Lab) bool {
	book := GradebookOf(roster, lab, r.Gradebook.Column)
	return book.isOlderThan(r.Gradebook)
}

// KeepGradebook takes the gradebook from an earlier record, with what it has shown about the students without a
// submission: who has enrolled, and who has more time.
func (r *Record) KeepGradebook(earlier *Record) {
	kept := earlier.Clone()
	r.Gradebook = kept.Gradebook
	for _, was := range kept.Students {
		_, isEnrolled := r.Gradebook.Entry(was.Person)
		switch now := r.ByKey(was.Key); {
		case was.Submission != "":
		case now == nil && isEnrolled:
			r.Students = append(r.Students, was)
			r.Former = slices.DeleteFunc(r.Former, func(s *Student) bool { return s.Key == was.Key })
		case now != nil && now.Submission == "":
			now.extend(was.Deadline, false)
		}
	}
}

// rememberSubmitted records which students have submitted but are not in the export, if the next gradebook no longer
// lists them.
func (r *Record) rememberSubmitted(next Gradebook) {
	for _, s := range r.Students {
		was, _ := r.Gradebook.Entry(s.Person)
		if _, found := next.Entry(s.Person); !found && was.Submitted && s.Submission == "" {
			s.Deadline.HandedIn = true
		}
	}
}

// identify updates the student's name and identifiers from a row of a roster.
func (s *Student) identify(row people.Row) {
	p, _ := row.Student(s.team())
	s.Person = p.Merge(s.Person)
	s.Section = cmp.Or(row.Section, s.Section)
	if row.Name != "" && row.Who == "" {
		s.Name = row.Name
	}
	s.OnRoster = true
}

// extend updates the deadline of a student without a submission from a new roster. It never shortens the deadline.
// complete is true if the roster covers all sources of the deadline.
func (s *Student) extend(now deadline.Deadline, complete bool) {
	if !now.At.Before(s.Deadline.At) {
		s.Deadline.At = now.At
		s.Deadline.From = now.From
		s.Deadline.Unconfirmed = now.Unconfirmed || s.Deadline.Unconfirmed && !complete
	}
	s.Deadline.HandedIn = s.Deadline.HandedIn || now.HandedIn
	s.Deadline.SubmittedAt = calendar.Or(now.SubmittedAt, s.Deadline.SubmittedAt)
	if complete {
		s.Deadline.Open = now.Open
		s.Undated = false
	} else {
		s.Deadline.Open = cmp.Or(s.Deadline.Open, now.Open)
	}
}

// addStudent adds a student from a new roster. claimed contains the submissions that belonged to listed students.
func (r *Record) addStudent(added *Student, claimed map[string]bool, grades []*marks.Grade) {
	// The report may list the student already, under the name in the submission.
	i := slices.IndexFunc(grades, func(g *marks.Grade) bool { return Key(g) == added.Submission })
	hasOneRow := i >= 0 && len(TeamOf(grades[i]).People) < 2
	for _, s := range r.Students {
		switch {
		case s.Listed || s.Submission == "":
		case s.Submission == added.Submission && (hasOneRow || s.Identity().Is(added.Identity())):
			added.Key = s.Key
			added.Basis = s.Basis
			*s = *added
			return
		case added.Submission == "" && s.Person.Shares(added.Person):
			s.OnRoster = true
			return
		}
	}
	if added.Submission != "" && claimed[added.Submission] {
		added.Submission = ""
		added.Unclear = "the grading gave this submission to other students; grade again with this roster"
	}
	r.Students = append(r.Students, added)
}

// setDeadlines sets the deadlines of the students without a submission, and returns the deadlines of the submissions.
// students is the result of studentsOf. If there is an error, the deadlines of these students are marked as unknown.
func setDeadlines(students []*Student, m *matching.Matching, roster *Roster, dates deadline.Dates) ([]deadline.Deadline, error) {
	rows, uploads := len(m.Places), len(m.Uploads)
	if rows == 0 {
		return make([]deadline.Deadline, uploads), nil
	}
	dates.BeforeDeadline = false
	sources := make([]intake.Source, uploads)
	for i := range sources {
		sources[i].At = time.Unix(0, 0) // the grading has found their times
		sources[i].Due = dates.Due
	}
	deadlines, err := dates.Apply(sources, m.Students(), roster.File())
	next := uploads
	for _, s := range students[:rows] {
		switch {
		case s.Submission != "":
			continue
		case err != nil:
			s.Deadline.Open = err.Error()
		default:
			s.Deadline = deadlines.Of[next]
		}
		next++
	}
	if err != nil {
		return nil, fmt.Errorf("the deadlines cannot be read: %w", err)
	}
	return deadlines.Of[:uploads], nil
}
