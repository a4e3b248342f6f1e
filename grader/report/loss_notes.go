package report

import (
	"fmt"
	"slices"

	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/labrpc/result"
)

// withNotesOnce returns a copy of a result in which each note appears only at the first test that reported it. The note
// states how many other tests reported it, too.
func withNotesOnce(g *marks.Grade) *marks.Grade {
	tests := make(map[marks.Note]int) // by noteKey; 0 once the note is shown
	g.EachTest(func(t marks.TestScore) {
		for _, n := range t.Notes {
			tests[noteKey(n.Note)]++
		}
	})
	return withTests(g, func(_ marks.PartScore, t *marks.TestScore) { t.Notes = firstNotes(t.Notes, tests) })
}

// withTests returns a copy of a result, after calling change on each of the copy's tests.
func withTests(g *marks.Grade, change func(marks.PartScore, *marks.TestScore)) *marks.Grade {
	shown := *g
	shown.Parts = slices.Clone(g.Parts)
	for i := range shown.Parts {
		part := &shown.Parts[i]
		part.Tests = slices.Clone(part.Tests)
		for k := range part.Tests {
			change(*part, &part.Tests[k])
		}
	}
	return &shown
}

// firstNotes returns the notes that tests still counts, and removes them from it.
func firstNotes(notes []marks.NotesCount, tests map[marks.Note]int) (first []marks.NotesCount) {
	for _, n := range notes {
		if n.Ignored != nil { // each has its own trace
			first = append(first, n)
			continue
		}
		key := noteKey(n.Note)
		if others := tests[key] - 1; others > 0 {
			n.Text += fmt.Sprintf(" (also in %d other %s)", others, format.Plural(others, "test"))
		}
		if tests[key] > 0 {
			first = append(first, n)
		}
		delete(tests, key)
	}
	return first
}

// noteKey returns the same value for notes that repeat each other. The texts about goroutines differ in their numbers.
func noteKey(n marks.Note) marks.Note {
	if n.Rule == result.LeakedGoroutines {
		n.Text = ""
	}
	return n
}
