package report

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/labrpc/result"
)

func TestNotesAreShownOnce(t *testing.T) {
	part := func(rule string, texts ...string) (p marks.PartScore) {
		for _, text := range texts {
			p.Tests = append(p.Tests, marks.TestScore{Notes: []marks.NotesCount{{Rule: rule, Text: text}}})
		}
		return p
	}
	textsOf := func(g *marks.Grade) (texts []string) {
		g.EachTest(func(t marks.TestScore) {
			for _, n := range t.Notes {
				texts = append(texts, n.Text)
			}
		})
		return texts
	}
	g := &marks.Grade{Parts: []marks.PartScore{
		part(result.LeakedGoroutines, "three", "five"),
		part("Other", "a", "b", "a"),
		part(result.LeakedGoroutines, "seven"),
	}}
	require.Equal(t, []string{"three (also in 2 other tests)", "a (also in 1 other test)", "b"}, textsOf(withNotesOnce(g)))
	require.Equal(t, []string{"three", "five", "a", "b", "a", "seven"}, textsOf(g), "the result stays as it was")
}
