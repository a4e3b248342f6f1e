package report

import (
	"cmp"

	"distlabs/grader/decision"
	"distlabs/grader/marks"
	"distlabs/grader/people"
)

// A Standing holds the points of one student in a report.
type Standing struct {
	Student string
	Person  people.Person
	Points  int
	Missing bool   // the student has no submission, and the staff have given no points
	Open    string // why the points are not final, or ""
}

// Standings returns the points of each student, as grades.csv has them. It writes nothing.
func (r *Report) Standings(grades []*marks.Grade) ([]Standing, error) {
	overrides, err := decision.ReadOverrides(r.Out)
	if err != nil {
		return nil, err
	}
	for _, g := range grades {
		decision.Apply(g, overrides)
	}
	students, err := r.students(grades)
	if err != nil {
		return nil, err
	}
	if err := r.reference(); err != nil {
		return nil, err
	}
	var all []Standing
	for _, g := range students {
		s := Standing{Student: g.Student, Person: personOf(g), Points: g.Points}
		s.Person.Name = cmp.Or(s.Person.Name, g.Student)
		switch cause := r.openIn(nil, g); {
		case decision.Absent(g):
			s.Missing = g.DecidedByHand() == 0
		case cause != write:
			s.Open = explanations[cause].reason
		case r.Withheld() != nil:
			s.Open = r.referenceFailed()
		}
		all = append(all, s)
	}
	return all, nil
}
