package batch

import (
	"context"
	"fmt"
	"time"

	"distlabs/grader/marks"
)

// firstContext returns the context for the runs on the student's own files. If the result on the reference
// may count, it leaves half of the time until the deadline for the runs on the reference.
func (g *Grading) firstContext(ctx context.Context) (context.Context, context.CancelFunc) {
	end, limited := ctx.Deadline()
	if !limited || !g.referenceMayCount() {
		return ctx, func() {}
	}
	return context.WithTimeout(ctx, time.Until(end)/2)
}

// credit scores the tests whose runs were cut short by the time limit. Such a test passes if all of its runs
// passed, at least half of the planned runs were executed, and one of them used the race detector, if any was
// planned to. A plan with fewer runs would have given the same result. The same holds for a test whose runs
// failed only by data races, but the races cost the usual points. All other tests keep the verdict of
// marks.Score.
func (g *Grading) credit(grade *marks.Grade) *marks.Grade {
	for i := range grade.Parts {
		for j := range grade.Parts[i].Tests {
			ts := &grade.Parts[i].Tests[j]
			allPassed := ts.Passed+ts.Raced >= ts.Runs
			halfDone := 2*ts.Runs >= ts.Planned
			if ts.Verdict != marks.Skipped || !allPassed || !halfDone || !g.showsRaces(ts) {
				continue
			}
			ts.Points = ts.Max
			if ts.Raced == 0 {
				ts.Verdict = marks.Pass
				ts.Remark = fmt.Sprintf("time ran out after %d of %d runs, all of which passed", ts.Runs, ts.Planned)
			} else {
				ts.Verdict = marks.Fail
				ts.RaceCost = ts.Max
				ts.Remark = fmt.Sprintf("time ran out after %d of %d runs", ts.Runs, ts.Planned)
			}
		}
	}
	grade.AddUp()
	return grade
}

// showsRaces reports whether a run was executed under the race detector, if any was planned.
func (g *Grading) showsRaces(ts *marks.TestScore) bool {
	test, err := g.Lab.Test(ts.Test)
	if err != nil {
		return false
	}
	planned := false
	for run := range ts.Planned {
		race := g.Plan.Config(g.Lab, test, run).Race
		if race && run < ts.Runs {
			return true
		}
		planned = planned || race
	}
	return !planned
}
