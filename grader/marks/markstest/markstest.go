// Package markstest provides labs for tests.
package markstest

import (
	"time"

	"distlabs/grader/marks"
	"distlabs/grader/sandbox"
)

// plain is the mix of the labs here: no run is under the race detector, which would need a second binary. A test
// that is about data races uses the zero Mix.
var plain = marks.Mix{Of: 1}

// Toy returns a lab of two parts and three tests.
func Toy() *marks.Lab {
	return &marks.Lab{
		Dir:     "lab0-toy",
		Package: "toy",
		Title:   "Lab 0: a toy",
		Given:   []string{"given.go"},
		Imports: []string{"os"},
		Mix:     plain,
		Limits:  sandbox.Limits{Real: 3 * time.Second, Output: 64 << 10, Memory: 256 << 20},
		Parts: []marks.Part{
			{
				Name:  "0A",
				Title: "counting",
				Tests: []marks.Test{{Name: "TestCountsUp0A", Points: 4}, {Name: "TestCountsForTwo0A", Points: 4}},
			},
			{
				Name:  "0B",
				Title: "greeting",
				Needs: []string{"0A"},
				Tests: []marks.Test{{Name: "TestGreets0B", Points: 2}},
			},
		},
	}
}

// Toys returns the labs of the toy course: [Toy], and a lab that builds on it.
func Toys() []marks.Lab {
	return []marks.Lab{*Toy(), {
		Dir:     "lab1-till",
		Package: "till",
		Title:   "Lab 1: a till",
		On:      []string{"lab0-toy"},
		Counts:  marks.Own,
		Imports: []string{"toycourse/lab0-toy"},
		Mix:     plain,
		Limits:  sandbox.Limits{Real: 3 * time.Second, Output: 64 << 10, Memory: 256 << 20},
		Parts: []marks.Part{
			{Name: "1A", Title: "selling", On: []string{"0A"}, Tests: []marks.Test{{Name: "TestSells1A", Points: 5}}},
			{Name: "1B", Title: "the sign", On: []string{"0B"}, Tests: []marks.Test{{Name: "TestSign1B", Points: 3}}},
		},
	}}
}

// Only returns a copy of the lab whose part 0A consists of one test, worth four points. Part 0B is as in [Toy].
func Only(lab marks.Lab, test string) *marks.Lab {
	lab.Parts = []marks.Part{{Name: "0A", Title: "one test", Tests: []marks.Test{{Name: test, Points: 4}}},
		{Name: "0B", Title: "more", Needs: []string{"0A"}, Tests: []marks.Test{{Name: "TestGreets0B", Points: 2}}}}
	lab.Limits.Real = time.Minute // a busy computer may take seconds to start a process
	return &lab
}
