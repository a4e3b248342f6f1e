package review

import (
	"cmp"
	"slices"

	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/people"
	"distlabs/grader/review/record"
)

// NameOfAbsent returns the name of a student without a submission.
func NameOfAbsent(g *marks.Grade) string {
	return record.NameOf(&marks.Grade{Student: g.Student, Roster: g.People})
}

// ByName returns a copy of grades, sorted by the students' names.
func ByName(grades []*marks.Grade) []*marks.Grade {
	return slices.SortedStableFunc(slices.Values(grades), func(a, b *marks.Grade) int {
		return CompareNames(record.NameOf(a), record.NameOf(b))
	})
}

// CompareNames orders names by the results of [people.Fold].
func CompareNames(a, b string) int { return cmp.Compare(people.Fold(a), people.Fold(b)) }

// SomeNames returns the names of the first students.
func SomeNames(grades []*marks.Grade) string {
	var names []string
	for _, g := range grades {
		names = append(names, record.NameOf(g))
	}
	return format.ShortList(names)
}
