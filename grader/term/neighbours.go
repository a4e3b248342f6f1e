package term

import (
	"cmp"
	"slices"
	"strings"

	"distlabs/grader/grading"
	"distlabs/grader/review/record"
)

// Neighbours returns the finished reports on a class that are in, next to or directly above the folder o.Out. It is the
// value for [grading.Options.Neighbours].
//
// The reports on the same parts come first, followed by the others from the latest assignment to the earliest. The time
// of grading only breaks ties, so that regrading an old lab doesn't bring its pairs back.
func Neighbours(o *grading.Options, class record.Cohort) []grading.Neighbour {
	var same, others []grading.Neighbour
	for _, dir := range foldersNear(o.Out) {
		state, err := grading.Read(dir)
		if err != nil {
			continue
		}
		switch rec, _ := record.Read(dir); {
		case rec == nil: // students who stay unmatched are listed for the staff
		case rec.Cohort(state.Dates).IsOtherThan(class): // a student who repeats the course has a new team
		case o.IsSameAssignment(state):
			same = append(same, grading.Neighbour{State: state, Record: rec})
		default:
			others = append(others, grading.Neighbour{State: state, Record: rec})
		}
	}
	slices.SortFunc(same, func(a, b grading.Neighbour) int { return b.When.Compare(a.When) })
	slices.SortFunc(others, func(a, b grading.Neighbour) int {
		return cmp.Or(
			b.EarliestDeadline().Compare(a.EarliestDeadline()),
			strings.Compare(b.Lab, a.Lab),
			slices.Compare(b.Parts, a.Parts),
			b.When.Compare(a.When),
		)
	})
	return append(same, others...)
}
