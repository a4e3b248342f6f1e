package settings

import (
	"cmp"
	"fmt"
	"slices"

	"distlabs/grader/marks"
)

// A Policy is a grading rule that both course.yaml and labs.go can set.
type Policy struct {
	Key   string // in course.yaml
	Field string // in labs.go

	IsStated func(c *Course, lab string) bool // reports whether the file sets it for a lab
	Value    func(lab *marks.Lab) string      // returns a lab's value, spelled as in the file if possible
}

// Policies lists the rules that commands compare by their values.
var Policies = []Policy{{
	Key:      "race_cost",
	Field:    "RaceCost",
	IsStated: func(c *Course, _ string) bool { return c != nil && c.RaceCost != nil },
	Value: func(lab *marks.Lab) string {
		if lab.RaceCost == 0 && !lab.FreeRaces {
			return "the points of each test with a race"
		}
		return fmt.Sprintf("%d%%", lab.RaceCost)
	},
}, {
	Key:      "graded_on",
	Field:    "Counts",
	IsStated: func(c *Course, lab string) bool { return c.Lab(lab) != nil && c.Lab(lab).GradedOn != "" },
	Value:    func(lab *marks.Lab) string { return string(cmp.Or(lab.Counts, marks.Own)) },
}}

// WithRaceCost returns a copy of the table with the course's penalty for data races. It applies even to the labs that
// are not in use, because one handout states the penalty for every lab in a release.
func (c *Course) WithRaceCost(table []marks.Lab) []marks.Lab {
	labs := slices.Clone(table)
	if c == nil || c.RaceCost == nil {
		return labs
	}
	for i := range labs {
		labs[i].RaceCost = *c.RaceCost
		labs[i].FreeRaces = *c.RaceCost == 0
	}
	return labs
}
