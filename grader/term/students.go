package term

import (
	"fmt"
	"slices"

	"distlabs/grader/people"
	"distlabs/grader/review"
)

// A Student is one person across the reports of a term.
type Student struct {
	Name   string        // as the first report shows it
	Person people.Person // with the identifiers from all reports

	IsOnRoster    bool // the student is on the roster from [Options.Rosters]
	HasSubmission bool // in any report

	isListed  bool // any report has read a roster with the student
	standings map[*Report]review.Standing
}

// Students returns each student who is in any of the labs' reports, in the order of their first appearance.
func Students(labs []Lab) (all []*Student) {
	for _, lab := range labs {
		for _, r := range lab.Reports {
			all = join(all, r)
		}
	}
	return all
}

// join adds the students of a report. Anyone who is not certainly a known student counts as a new one, so that nobody
// gets the points of another.
func join(all []*Student, r *Report) []*Student {
	var old, now []people.Person
	for _, student := range all {
		old = append(old, student.Person)
	}
	for _, s := range r.Students {
		now = append(now, s.Person.AcrossAssignments())
	}
	for i, link := range people.Carry(old, now) {
		s := r.Students[i]
		if link.Likeness != people.Same {
			link.Old = len(all)
			all = append(all, &Student{Name: s.Student, standings: make(map[*Report]review.Standing)})
		}
		student := all[link.Old]
		student.Person = now[i].Merge(student.Person)
		student.standings[r] = s
		student.isListed = student.isListed || s.Listed
		student.IsOnRoster = student.IsOnRoster || s.OnRoster
		student.HasSubmission = student.HasSubmission || !s.Missing
	}
	return all
}

// In returns the student's points in a report.
func (student *Student) In(r *Report) (_ review.Standing, isFound bool) {
	s, isFound := student.standings[r]
	return s, isFound
}

// PossibleSubmission explains why a student who has no submission in a report may have submitted after all, and how to
// settle that. It returns "" if there is no such reason. all holds the term's students.
func (student *Student) PossibleSubmission(r *Report, all []*Student) string {
	if student.standings[r].HasNone {
		return ""
	}
	const byHandIn = "Write the name of the student's submission, or the word none, into the column hand_in of the " +
		"lab's roster, and grade again"
	const byRosters = "If it is the same student, use the same identifiers in the rosters of both labs, and name the " +
		"submission in the column hand_in. If not, add the student to this lab's roster, with none in that column. " +
		"Then grade again"
	for _, other := range all {
		if s, found := other.standings[r]; other == student || !found || s.Missing && !s.Excused || student.isKnownToDiffer(other) {
			continue
		}
		switch {
		case student.Person.Shares(other.Person), student.resembles(other) && other.isListed:
			return fmt.Sprintf("%s has a submission, and may be the same student. %s", other.Person, byRosters)
		case student.resembles(other):
			return fmt.Sprintf("%s has a submission, and may be the same student. %s", other.Person, byHandIn)
		case student.isListed && !other.isListed && !student.hasOtherAccount(other):
			return fmt.Sprintf("the submission %s belongs to nobody on the roster. %s", other.Name, byHandIn)
		case !student.isListed && other.isListed && !student.hasOtherAccount(other):
			return "the name is on no roster, and may stand for a student who is. " + byHandIn
		case student.IsOnRoster && !other.IsOnRoster && !student.Person.Differs(other.Person):
			return fmt.Sprintf("%s has a submission and is not on the roster, so it may be an earlier name. %s",
				other.Person, byRosters)
		}
	}
	return ""
}

// isKnownToDiffer reports whether the reports show that two students are different people: both are on the same roster,
// or both have submitted for the same lab.
func (student *Student) isKnownToDiffer(other *Student) bool {
	for r, s := range student.standings {
		o, found := other.standings[r]
		if !found {
			continue
		}
		onSameRoster := s.OnRoster && o.OnRoster || s.Listed && !s.Added && o.Listed && !o.Added
		bothSubmitted := !s.Missing && !o.Missing && s.Open == "" && o.Open == ""
		if onSameRoster || bothSubmitted {
			return true
		}
	}
	return false
}

// hasOtherAccount reports whether two students have different accounts in Canvas. Unlike a number in the name of a folder,
// the id of an account cannot be mistyped.
func (student *Student) hasOtherAccount(other *Student) bool {
	return student.Person.Canvas != "" && other.Person.Canvas != "" && student.Person.Canvas != other.Person.Canvas
}

// resembles reports whether two students have the same name or similar ones.
func (student *Student) resembles(other *Student) bool {
	name := []people.Row{{Name: student.Person.Name}}
	theirs := []people.Team{{People: []people.Person{{Name: other.Person.Name}}}}
	found := people.Assign(name, theirs)
	return slices.Contains(found[0], 0) || len(people.Resembling(name, theirs, found)) > 0
}
