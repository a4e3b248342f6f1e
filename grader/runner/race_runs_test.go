package runner

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
)

// greetsIf returns a file whose function Greet runs some statements if a condition holds. In the condition, raced is
// true under the race detector, which has two processors.
func greetsIf(condition, statements string) string {
	return `package toy

import "runtime"

var last string

func Greet(name string) string {
	if raced := runtime.GOMAXPROCS(0) > 1; ` + condition + ` {
		` + statements + `
	}
	return Greeting + name
}
`
}

// rulesOf returns the rules of failures.
func rulesOf(failures []marks.Failure) (rules []string) {
	for _, f := range failures {
		rules = append(rules, f.Rule)
	}
	return rules
}

func TestAPlainRunDecidesAboutTheTest(t *testing.T) {
	if testing.Short() {
		t.Skip("compiles many programs for the race detector")
	}
	const races = "done := make(chan bool); go func() { last = name; done <- true }(); last = name; <-done"
	for _, tc := range []struct {
		name, text        string
		failures, ignored []string
	}{
		{name: "memory for the detector", text: keepsMemory, ignored: []string{"Memory"}},
		{
			name:     "a violation in the plain run and a race",
			text:     greetsIf("true", races+`; if !raced { return "" }`),
			failures: []string{"Greets", "DataRace"},
		},
		{name: "a violation under the detector", text: greetsIf("raced", `return ""`), ignored: []string{"Greets"}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			if tc.text == keepsMemory {
				needsMemoryLimit(t)
			}
			course := toyCourse(t)
			course.Labs[0].Limits.Memory = 128 << 20
			suite := suiteOf(t, course, "greet.go", tc.text)
			suite.Lab = suite.Lab.UnderRace()
			test := marks.Test{Name: "TestGreets0B", Points: 1}
			results, err := course.RunTests(t.Context(), suite, []marks.Test{test}, marks.Plan{Runs: 1}, NewSlots(1))
			require.NoError(t, err)
			o := results[test.Name][0]
			require.Equal(t, tc.failures, rulesOf(o.Failures))
			require.Equal(t, tc.ignored, rulesOf(o.Ignored))
			require.Equal(t, tc.failures == nil, o.Verdict == marks.Pass)
			for _, f := range slices.Concat(o.Failures, o.Ignored) {
				if f.Cause == marks.CauseViolation {
					require.FileExists(t, f.Trace)
				}
			}
		})
	}
}

func TestCombine(t *testing.T) {
	outcome := func(verdict marks.Verdict, causes ...marks.Cause) *marks.Outcome {
		o := &marks.Outcome{Verdict: verdict}
		for _, cause := range causes {
			o.Failures = append(o.Failures, marks.Failure{Cause: cause, Rule: string(cause)})
		}
		return o
	}
	pass := outcome(marks.Pass)
	violation := outcome(marks.Fail, marks.CauseViolation)
	raceAndPanic := outcome(marks.Fail, marks.CauseRace, marks.CausePanic)
	broken := outcome(marks.Broken, marks.CauseGrader)
	for _, tc := range []struct {
		name                   string
		plain, raced, together *marks.Outcome
		verdict                marks.Verdict
		failures, ignored      int
	}{
		{name: "the same failure", plain: violation, raced: violation, verdict: marks.Fail, failures: 1},
		{name: "a race and a panic", plain: pass, raced: raceAndPanic, verdict: marks.Fail, failures: 1, ignored: 1},
		{name: "a race in the group", plain: pass, raced: pass, together: raceAndPanic, verdict: marks.Fail, failures: 1},
		{name: "undecided", plain: pass, raced: outcome(marks.Broken, marks.CauseUndecided), ignored: 1},
		{name: "races unknown", plain: pass, raced: broken, verdict: marks.Broken, failures: 1},
		{name: "forged", plain: pass, raced: outcome(marks.Fail, marks.CauseTamper), verdict: marks.Broken, failures: 1},
		{name: "lost anyway", plain: violation, raced: broken, verdict: marks.Fail, failures: 1},
		{name: "no plain verdict", plain: broken, raced: raceAndPanic, verdict: marks.Broken, failures: 1},
	} {
		o := combine(tc.plain, tc.raced, tc.together)
		require.Equal(t, tc.verdict, o.Verdict, tc.name)
		require.Len(t, o.Failures, tc.failures, tc.name)
		require.Len(t, o.Ignored, tc.ignored, tc.name)
	}
}
