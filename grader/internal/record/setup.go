package record

import (
	"slices"

	"distlabs/grader/internal/settings"
	"distlabs/grader/marks"
	"distlabs/labrpc/course"
)

// A Setup identifies the flags and the settings with which the staff can change what files earn before the late penalty.
// It doesn't depend on the tests or on labs.go, so an update leaves it the same.
//
// Its digests are compared with those of earlier versions, so a new setting must add nothing while it has its default.
type Setup struct {
	Runs    string   `json:"runs"`            // a digest of what decides each test's result
	Scoring string   `json:"scoring"`         // a digest of the stated points and weights
	Tests   []string `json:"tests,omitempty"` // the tests that course.yaml adds, drops or weighs
}

// SetupOf returns the setup of a grading. lab holds only the graded parts, and stated may be nil.
func SetupOf(lab *marks.Lab, plan marks.Plan, isAllRace bool, stated *settings.Course) (s Setup) {
	runs := []any{plan.Runs, plan.Salt, isAllRace}
	for _, p := range settings.Policies {
		if p.IsStated(stated, lab.Dir) {
			runs = append(runs, p.Key, p.Value(lab))
		}
	}
	s.Runs = digest(runs...)

	var scoring []any
	if own := stated.Lab(lab.Dir); own != nil {
		isGraded := func(name string) bool {
			return slices.ContainsFunc(lab.Parts, func(p marks.Part) bool { return p.Name == name })
		}
		for _, part := range own.Parts {
			if isGraded(part.Name) && (part.Points > 0 || part.Bonus != nil) {
				scoring = append(scoring, part.Name, part.Points, part.Bonus != nil && *part.Bonus)
			}
		}
		for _, test := range own.Tests {
			if isGraded(course.PartOf(lab.Dir, test.Name)) {
				scoring = append(scoring, test.Name, test.Weight)
				s.Tests = append(s.Tests, test.Name)
			}
		}
	}
	s.Scoring = digest(scoring...)
	return s
}

// IsZero reports whether the setup is unknown.
func (s Setup) IsZero() bool { return s.Runs == "" }
