package settings

import (
	"crypto/sha256"
	"fmt"
	"slices"

	"distlabs/grader/marks"
	"distlabs/labrpc/course"
)

// A Setup identifies the points and weights that the staff have stated in course.yaml. It doesn't depend on the tests or
// on the points in labs.go, so an update leaves it the same.
//
// Its digest is compared with those of earlier versions, so a new setting must add nothing while it has its default.
type Setup struct {
	Scoring string   `json:"scoring"`         // a digest of the stated points and weights
	Tests   []string `json:"tests,omitempty"` // the tests that course.yaml adds or drops
}

// SetupOf returns the setup of a grading. lab holds only the graded parts, and table holds the labs as labs.go has them.
// stated may be nil.
func SetupOf(lab *marks.Lab, table []marks.Lab, stated *Course) (s Setup) {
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
		for _, part := range lab.Marked {
			scoring = append(scoring, part.Name, part.Worth, part.Bonus)
		}
		for _, test := range own.Tests {
			if isGraded(course.PartOf(lab.Dir, test.Name)) {
				scoring = append(scoring, test.Name, test.Weight)
				if test.Weight == 0 || !hasTest(table, test.Name) {
					s.Tests = append(s.Tests, test.Name)
				}
			}
		}
	}
	s.Scoring = fmt.Sprintf("%.8x", sha256.Sum256(fmt.Appendln(nil, scoring...)))
	return s
}

func hasTest(table []marks.Lab, name string) bool {
	return slices.ContainsFunc(table, func(lab marks.Lab) bool {
		_, err := lab.Test(name)
		return err == nil
	})
}

// IsZero reports whether the setup is unknown.
func (s Setup) IsZero() bool { return s.Scoring == "" }
