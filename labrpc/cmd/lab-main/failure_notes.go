package main

import (
	"fmt"
	"slices"

	"distlabs/labrpc/internal/say"
	"distlabs/labrpc/result"
)

// notes collects the remarks that cost no points from many runs. It holds one note for each rule.
type notes []*note

// A note is the first remark about a rule, with all tests that have made one.
type note struct {
	result.Note
	run   string // the first test, with its seed if that is not the usual one
	tests []string
}

// addOutcome adds the remarks of a test.
func (n *notes) addOutcome(o *outcome) {
	for _, result := range o.results {
		n.add(o.job.test, o.job.seed, result.Notes)
	}
}

// add adds the remarks of a run. seed is nil for the usual one.
func (n *notes) add(test string, seed *uint64, remarks []result.Note) {
	for _, remark := range remarks {
		at := slices.IndexFunc(*n, func(known *note) bool { return known.Rule == remark.Rule })
		if at < 0 {
			first := &note{Note: remark, run: test}
			if seed != nil {
				first.run += fmt.Sprintf(" with -seed %d", *seed)
			}
			at = len(*n)
			*n = append(*n, first)
		}
		if known := (*n)[at]; !slices.Contains(known.tests, test) {
			known.tests = append(known.tests, test)
		}
	}
}

// printNotes prints each note once.
func (s session) printNotes(l lab, all notes) {
	for _, n := range all {
		where := n.run
		if len(n.tests) > 1 {
			where += " and " + say.Count(len(n.tests)-1, "other test")
		}
		text := n.Text
		if position.MatchString(text) { // otherwise the code need not be read
			text = l.studentsCode().WithFolders(text)
		}
		s.printf("note: %s in %s: %s\n", n.Rule, where, s.safe(text))
	}
}
