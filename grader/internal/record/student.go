package record

import (
	"cmp"
	"slices"

	"distlabs/grader/decision"
	"distlabs/grader/handin"
	"distlabs/grader/marks"
	"distlabs/grader/people"
)

// A Student is one student of a class. Invariant: at least one of Submission and Unclear is empty.
type Student struct {
	// Key identifies the student in this report and its regrades. It stays the same when names and identifiers change.
	Key string `json:"key"`

	// Name is the name in the first column of grades.csv.
	Name string `json:"name"`

	// Person holds the identifiers from the rosters and the submission. Its name may be empty; see [Student.Identity].
	Person people.Person `json:"person,omitzero"`

	// Listed is true if the student is on any roster that the report has read.
	Listed bool `json:"listed,omitempty"`

	// HandIn is the student's cell in the roster's column hand_in.
	HandIn string `json:"hand_in,omitempty"`

	// Submission is the [Key] of the student's submission, or "" if none was matched.
	Submission string `json:"submission,omitempty"`

	// Unclear explains why it is not known which submission is the student's, or is "".
	Unclear string `json:"unclear,omitempty"`

	// HasCandidates is true if Unclear is set because the names of some submissions point to the student. IsSuggested is
	// true if the copy of the roster suggests one of them; see [Doubts.SuggestedRoster].
	HasCandidates bool `json:"candidates,omitempty"`
	IsSuggested   bool `json:"suggested,omitempty"`

	// WasFinal is true if the grade was final in a record with schema 1. The holds that such a record lacks then don't
	// apply until the next grading.
	WasFinal bool `json:"was_final,omitempty"`

	// Similar is the name in the submission, if it is only similar to the name on the roster.
	Similar string `json:"similar,omitempty"`

	// Alike lists further submissions that may be the student's, if an old report does not show which one it is. All of
	// them had the same points as Submission.
	// Invariant: Alike is nil if Submission is empty.
	Alike []string `json:"alike,omitempty"`

	// Deadline is the deadline of a student without a submission. For other students, see [Submission.Deadline].
	Deadline handin.Deadline `json:"deadline,omitzero"`

	// Undated is true if Deadline may lack an extension.
	Undated bool `json:"undated,omitempty"`

	// Basis holds the student's points, and what they depended on, when the record was written.
	Basis Basis `json:"basis"`

	// Work describes the student's last files that lost no work. It is nil until the student has earned points.
	Work *Work `json:"work,omitempty"`

	// Lost lists the parts of Work that the graded files lack. It is stored so that points which the staff award later
	// can't hide the loss.
	Lost []string `json:"lost,omitempty"`

	// Final is the student's last final grade for a submission, or nil.
	Final *Final `json:"final,omitempty"`

	// Fall is nil unless the same files now earn less than Final. It is not stored.
	Fall *Fall `json:"-"`

	// OnRoster is true if the student is on the roster that the running command has read. It is not stored.
	OnRoster bool `json:"-"`

	// Added is true if the student is on that roster, but on no earlier one. It is not stored.
	// Invariant: Added implies OnRoster and Listed.
	Added bool `json:"-"`
}

// Identity returns s.Person, with s.Name as the name if it has none.
func (s *Student) Identity() people.Person {
	p := s.Person
	p.Name = cmp.Or(p.Name, s.Name)
	return p
}

// Teams returns a team for each student, so that a name or an identifier can find the student.
func Teams(students []*Student) (all []people.Team) {
	for _, s := range students {
		all = append(all, s.team())
	}
	return all
}

func (s *Student) team() people.Team {
	return people.Team{Names: []string{s.Name}, People: []people.Person{s.Person}}
}

// Match matches the students of a roster to the submissions. The roster may be nil.
func Match(roster *decision.Roster, lab *marks.Lab, grades []*marks.Grade, dates handin.Dates) (*Record, error) {
	r := &Record{
		Lab:            lab.Dir,
		Submissions:    make(map[string]Submission),
		Gradebook:      GradebookOf(roster, lab),
		LateDigest:     LateDigest(lab, dates),
		BeforeDeadline: dates.BeforeDeadline,
		HasTimeList:    dates.Extensions != "" || roster.List().Deadlines && roster.List().Worksheet == nil,
	}
	for _, g := range grades {
		r.Submissions[Key(g)] = SubmissionOf(g, dates)
	}
	r.Students = studentsOf(roster, lab, grades)
	_, err := setDeadlines(r.Students, roster, grades, dates)
	return r, err
}

// studentsOf returns a student for each row of a roster, in the same order, and then the students who are not on it.
func studentsOf(roster *decision.Roster, lab *marks.Lab, grades []*marks.Grade) (students []*Student) {
	teams := decision.TeamsOf(grades)
	roster.List().AddTestStudent(teams)
	for _, g := range roster.Each(lab, grades) {
		s := &Student{Name: g.Student, Person: PersonOf(g)}
		if decision.Submitted(g) {
			s.Submission = Key(g)
		} else {
			s.Unclear = g.Broken
		}
		students = append(students, s)
	}
	places, _ := roster.Places(teams)
	rows := roster.List().Rows
	candidates := people.Resembling(rows, teams, people.Assign(rows, teams))
	for i, place := range places {
		students[i].Listed = true
		students[i].OnRoster = true
		students[i].HandIn = rows[i].HandIn
		students[i].HasCandidates = len(candidates[i]) > 0
		students[i].IsSuggested = place.Suggested != ""
		if place.Of >= 0 {
			students[i].Similar = place.Similar
		}
	}
	return students
}

// PersonOf returns the identifiers of the author of a result. For a group, it returns at most the Canvas ID.
func PersonOf(g *marks.Grade) people.Person {
	if len(g.People) == 1 {
		return g.People[0]
	}
	return people.Person{Canvas: g.Canvas}
}

// Results returns a result for each student, in the order of Students. Students who submitted together get copies of
// the same result.
func (r *Record) Results(lab *marks.Lab, grades []*marks.Grade) []*marks.Grade {
	byKey := make(map[string]*marks.Grade)
	for _, g := range grades {
		byKey[Key(g)] = g
	}
	results := make([]*marks.Grade, len(r.Students))
	for i, s := range r.Students {
		g := byKey[s.Submission]
		differs := func(key string) bool { return byKey[key] == nil || byKey[key].Points != g.Points }
		switch {
		case s.Submission == "":
			g = decision.Nothing(lab, s.Unclear)
		case g == nil:
			g = decision.Nothing(lab, "the report no longer has the result of the submission; grade again")
		case slices.ContainsFunc(s.Alike, differs):
			g = decision.Nothing(lab, matchNotStored)
		}
		results[i] = decision.ResultFor(g, s.Name, s.Person)
		if s.Submission == "" {
			results[i].ID = s.Key // see decision.Override.Key
		}
	}
	return results
}

// Name sets the field Roster of each result whose students are on a roster.
func (r *Record) Name(grades []*marks.Grade) {
	members := make(map[string][]people.Person)
	listed := make(map[string]bool)
	for _, s := range r.Students {
		if s.Alike == nil {
			members[s.Submission] = append(members[s.Submission], s.Identity())
			listed[s.Submission] = listed[s.Submission] || s.Listed
		}
	}
	for _, g := range grades {
		if listed[Key(g)] {
			g.Roster = members[Key(g)]
		}
	}
}
