package main

import (
	"cmp"
	"regexp"
	"slices"
)

// A checkpoint is a test that a step of the handout tells students to make pass. It needs only the steps up to that one,
// whereas the other tests may need the whole part.

var (
	checkpointSentence = regexp.MustCompile("Make `Test[^.\n]*")
	quotedTest         = regexp.MustCompile("`(Test\\w+)`")
)

// A stepOrder sorts tests in the order in which a student who follows the handout makes them pass.
type stepOrder struct {
	lab         lab
	checkpoints []string // those of each part are in the order of its steps
}

func (l lab) stepOrder() stepOrder {
	order := stepOrder{lab: l}
	for _, sentence := range checkpointSentence.FindAll(l.handout().joined(), -1) {
		for _, m := range quotedTest.FindAllSubmatch(sentence, -1) {
			order.checkpoints = append(order.checkpoints, string(m[1]))
		}
	}
	return order
}

// compare compares two tests by part, and then by step. Tests without a part come last. Without checkpoints, nothing is
// known about the order, and all tests are equal.
func (s stepOrder) compare(a, b string) int {
	if s.checkpoints == nil {
		return 0
	}
	const afterAllParts = "~"
	partOf := func(test string) string { return cmp.Or(s.lab.partOf(test), afterAllParts) }
	return cmp.Or(cmp.Compare(partOf(a), partOf(b)), cmp.Compare(s.stepOf(a), s.stepOf(b)))
}

// stepOf returns the position of a checkpoint. All other tests share the position after the last checkpoint.
func (s stepOrder) stepOf(test string) int {
	if i := slices.Index(s.checkpoints, test); i >= 0 {
		return i
	}
	return len(s.checkpoints)
}

// areCheckpoints reports whether all the tests are checkpoints.
func (s stepOrder) areCheckpoints(tests []string) bool {
	return !slices.ContainsFunc(tests, func(test string) bool { return !slices.Contains(s.checkpoints, test) })
}

// checkpointsBefore returns the checkpoints among some tests that come before another test.
func (s stepOrder) checkpointsBefore(other string, among []string) []string {
	return slices.DeleteFunc(slices.Clone(among), func(test string) bool {
		return !slices.Contains(s.checkpoints, test) || s.compare(test, other) >= 0
	})
}
