package runner

import (
	"slices"

	"distlabs/grader/marks"
	"distlabs/labrpc/result"
)

// endedInAdvice reports whether a test passed, and its process then ended during the advisory runs, whose
// failures cost no points. See [simtest.Advise].
func (p *Ending) endedInAdvice() bool {
	failed := func(r *result.Result) bool { return !r.Passed }
	if p.Forged != "" || p.Statement.Ended || len(p.Records) == 0 || slices.ContainsFunc(p.Records, failed) {
		return false
	}
	return p.Records[len(p.Records)-1].Counts[result.AdviceFollows] > 0
}

// checkAdvice returns the outcome of a run that ended during the advisory runs. The run passes, and a panic
// in the student's code becomes a note.
func (c *Course) checkAdvice(run marks.Run, lab *marks.Lab, p *Ending) marks.Outcome {
	passed := endingOf(true)
	passed.Records = p.Records
	passed.Real = p.Real
	o := c.Check(run, lab, &passed)
	if f, _, students := c.panicked(lab, p.Stderr); students {
		text := "Your code panicked when the test paused goroutines between critical sections. " +
			"This doesn't cost you any points. The message was: " + f.Text
		for _, line := range f.Detail {
			text += "; " + line
		}
		o.Notes = append(o.Notes, result.Note{Rule: f.Rule, Text: text})
	}
	return o
}
