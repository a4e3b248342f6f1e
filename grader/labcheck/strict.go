package labcheck

import (
	"slices"

	"distlabs/grader/marks"
	"distlabs/labrpc/result"
)

// strictly returns the outcomes of a correct program, in which the failures that a grading ignores count too. They cost
// no points, but "lab test" fails a student for them.
//
// Failures in real time and at a limit of the computer do not count, because a busy computer causes them.
func strictly(outcomes []marks.Outcome) []marks.Outcome {
	outcomes = slices.Clone(outcomes)
	for i := range outcomes {
		o := &outcomes[i]
		if o.Verdict != marks.Pass || o.RealTime {
			continue
		}
		failBy(o, o.Ignored, "under the race detector")
		failBy(o, o.Unrepeated, "in a shared process, but not alone")
	}
	return outcomes
}

// failBy adds the failures that do not depend on the computer to an outcome. where describes the run that had them.
func failBy(o *marks.Outcome, failures []marks.Failure, where string) {
	for _, f := range failures {
		if !dependsOnComputer(f) {
			f.Text = where + ": " + f.Text
			o.Fail(f)
		}
	}
}

// dependsOnComputer reports whether a faster or larger computer might not have had a failure.
func dependsOnComputer(f marks.Failure) bool {
	switch f.Cause {
	case marks.CauseTimeout, marks.CauseMemory, marks.CauseDisk:
		return true
	}
	return f.Cause.Ours() || f.Rule == result.RealBudget
}
