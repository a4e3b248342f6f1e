package labcheck

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/labrpc/result"
)

func TestIgnoredFailuresOfACorrectProgramCount(t *testing.T) {
	for _, tc := range []struct {
		failure marks.Failure
		verdict marks.Verdict
	}{
		{marks.Failure{Cause: marks.CauseViolation}, marks.Fail},
		{marks.Failure{Cause: marks.CauseAssert}, marks.Fail},
		{marks.Failure{Cause: marks.CausePanic}, marks.Fail},
		{marks.Failure{Cause: marks.CauseStalled}, marks.Fail},
		{marks.Failure{Cause: marks.CauseLeak}, marks.Fail},
		{marks.Failure{Cause: marks.CauseBudget, Rule: result.VirtualBudget}, marks.Fail},
		{marks.Failure{Cause: marks.CauseBudget, Rule: result.RealBudget}, marks.Pass},
		{marks.Failure{Cause: marks.CauseTimeout}, marks.Pass},
		{marks.Failure{Cause: marks.CauseMemory}, marks.Pass},
		{marks.Failure{Cause: marks.CauseUndecided}, marks.Pass},
	} {
		failures := []marks.Failure{tc.failure}
		outcomes := strictly([]marks.Outcome{
			{Ignored: failures},
			{Unrepeated: failures},
			{Ignored: failures, RealTime: true},
		})
		require.Equal(t, tc.verdict, outcomes[0].Verdict, "under the race detector: %+v", tc.failure)
		require.Equal(t, tc.verdict, outcomes[1].Verdict, "in a shared process: %+v", tc.failure)
		require.Equal(t, marks.Pass, outcomes[2].Verdict, "in real time: %+v", tc.failure)
	}
}
