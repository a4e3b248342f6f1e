package why

import (
	"slices"
	"strings"
	"time"

	"distlabs/labrpc/result"
)

// Whole describes the runs of the whole program.
type Whole struct {
	Parts []Checked `json:"parts"`
}

// Checked describes the runs of the whole program in the tests of a part.
type Checked struct {
	Part
	Failure *result.Failure `json:"failure,omitempty"` // the first one
	Failed  string          `json:"failed,omitempty"`  // its test
	Reached []int           `json:"reached"`           // the numbers of the statements that the tests have run
	World   string          `json:"world,omitempty"`   // a test whose nodes can follow schedules

	Runs map[string]CheckedTest `json:"runs"` // by test
}

// A CheckedTest describes the run of the whole program in a test.
type CheckedTest struct {
	Cost   time.Duration `json:"cost_ns"` // processor time
	Events int64         `json:"events"`  // the number of events

	// Needed lists the statements that may have changed the run, in ascending order. The test passes without the
	// others. It is nil if they are unknown.
	Needed []int `json:"needed"`
}

// Broken returns the first part that runs a statement if its tests fail, or nil.
func (w *Whole) Broken(number int) *Checked {
	for i := range w.Parts {
		if p := &w.Parts[i]; p.Reaches(number) {
			if p.Failure != nil {
				return p
			}
			return nil
		}
	}
	return nil
}

// PartOf returns the index of the part of a test or a subtest, or -1.
func (w *Whole) PartOf(test string) int {
	test, _, _ = strings.Cut(test, "/")
	return slices.IndexFunc(w.Parts, func(c Checked) bool { return slices.Contains(c.Tests, test) })
}

// Cost returns the processor time of a test, or 0 if it is not known.
func (w *Whole) Cost(test string) time.Duration {
	if at := w.PartOf(test); at >= 0 {
		return w.Parts[at].Runs[test].Cost
	}
	return 0
}

// Needs reports whether a test may fail without a statement.
func (w *Whole) Needs(test string, number int) bool {
	at := w.PartOf(test)
	return at >= 0 && w.Parts[at].needs(test, number)
}

// Reaches reports whether the tests of the part run a statement.
func (c *Checked) Reaches(number int) bool {
	_, ok := slices.BinarySearch(c.Reached, max(number, -number))
	return ok
}

// needs reports whether a test of the part may fail without some statements. If this is unknown, all statements count
// that the part's tests run.
func (c *Checked) needs(test string, without ...int) bool {
	needed := c.Runs[test].Needed
	if needed == nil {
		return slices.ContainsFunc(without, c.Reaches)
	}
	return slices.ContainsFunc(without, func(n int) bool {
		_, ok := slices.BinarySearch(needed, n)
		return ok
	})
}
