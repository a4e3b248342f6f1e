package runner

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/sandbox"
	"distlabs/labrpc/result"
)

// A process that ends costs no points only if it ends in the runs of simtest.Advise, and nothing has failed before.
func TestEndingInAdvice(t *testing.T) {
	course := toyCourse(t)
	panics := sandbox.Process{
		Stderr: "panic: at sea\n\ngoroutine 7 [running]:\nm/lab.(*Counter).Add(...)\n\t" +
			course.Path("lab0-toy/counter.go") + ":31 +0x1\n",
		Exit: exitPanic,
	}
	passed := &result.Result{Passed: true}
	failed := &result.Result{Failure: &marks.Failure{Cause: marks.CauseViolation, Rule: "Counts"}}
	advice := &result.Result{Passed: true, Counts: map[string]int64{result.AdviceFollows: 1}}
	check := func(p sandbox.Process, records ...*result.Result) marks.Outcome {
		return course.Check(testX, &course.Labs[0], reporting(p, records))
	}

	o := check(panics, passed, advice)
	require.Equal(t, marks.Pass, o.Verdict)
	require.Len(t, o.Notes, 1)
	require.Contains(t, o.Notes[0].Text, "at sea")
	require.Contains(t, o.Notes[0].Text, "counter.go:31")
	require.Equal(t, marks.Pass, check(sandbox.Process{Killed: sandbox.Timeout}, passed, advice).Verdict)

	require.Equal(t, marks.Fail, check(panics, passed).Verdict)
	require.Equal(t, marks.Fail, check(panics, advice, passed).Verdict)
	require.Equal(t, marks.Fail, check(panics, failed, advice).Verdict)
}
