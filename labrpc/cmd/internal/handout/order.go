package handout

import (
	"cmp"
	"slices"

	"distlabs/labrpc/cmd/internal/lab"
)

// A Order sorts tests in the order in which a student who follows the handout makes them pass.
type Order struct {
	lab   lab.Lab
	named []string // the checkpoints' tests; those of each part are in the order of its steps
}

func OrderOf(l lab.Lab) Order {
	order := Order{lab: l}
	for _, c := range pagesOf(l).checkpoints() {
		order.named = append(order.named, c.tests...)
	}
	return order
}

// Compare compares two tests by part, and then by step. Tests without a part come last. Without checkpoints, nothing is
// known about the order, and all tests are equal.
func (s Order) Compare(a, b string) int {
	if s.named == nil {
		return 0
	}
	const afterAllParts = "~"
	partOf := func(test string) string { return cmp.Or(s.lab.PartOf(test), afterAllParts) }
	return cmp.Or(cmp.Compare(partOf(a), partOf(b)), cmp.Compare(s.stepOf(a), s.stepOf(b)))
}

// stepOf returns the position of a checkpoint's test. All other tests share the position after the last checkpoint.
func (s Order) stepOf(test string) int {
	if i := slices.Index(s.named, test); i >= 0 {
		return i
	}
	return len(s.named)
}

// Rounds divides tests into those that "lab test" runs first, and the further tests that the handout doesn't name.
func (s Order) Rounds(tests []string) (first, last []string) {
	first, further := s.lab.SplitFurther(tests)
	for _, test := range further {
		if slices.Contains(s.named, test) {
			first = append(first, test)
		} else {
			last = append(last, test)
		}
	}
	return first, last
}
