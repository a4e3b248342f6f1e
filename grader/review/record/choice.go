package record

import (
	"slices"

	"distlabs/grader/marks"
)

// applyToCandidates applies a student's overrides to every commit that was graded.
func applyToCandidates(g *marks.Grade, all []Override) {
	if g.Choice == nil {
		return
	}
	for _, c := range slices.Concat(g.Choice.Candidates, g.Choice.Others) {
		if c.Scores != nil {
			ApplyOverrides(c.Scores, all)
		}
	}
}

// redactChoice removes the doubts from the student's copy of a grade, and reduces each candidate's scores to a total.
// While any results are undisclosed, it removes the other candidates, whose totals would reveal those results.
func (d *Disclosure) redactChoice(shown *marks.Grade) {
	choice := shown.Choice
	if choice == nil {
		return
	}
	choice.Doubts = nil
	choice.Others = nil
	choice.Evidence = nil
	choice.Seen = nil
	for i, c := range choice.Candidates {
		choice.Candidates[i].Doubts = nil
		if c.Scores != nil {
			choice.Candidates[i].Scores = &marks.Grade{Points: c.Scores.Points, Withheld: c.Scores.Withheld}
		}
	}
	isHidden := false
	shown.EachTest(func(t marks.TestScore) { isHidden = isHidden || d.Early && t.Tells == marks.TellLater })
	if isHidden {
		choice.Candidates = []marks.Candidate{{Commit: choice.Candidates[choice.Counted].Commit}}
		choice.Counted = 0
	}
}
