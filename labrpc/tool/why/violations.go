package why

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"distlabs/labrpc/result"
	"distlabs/labrpc/tool/testprocess"
)

// Violations are what the public tests report without a statement. The runs continue after a violation, if the
// test does.
type Violations struct {
	// Failures holds one answer for each rule. They are ordered by part, and within a part by the length of the run.
	Failures []Answer `json:"failures"`

	Reports map[string]Violated `json:"reports"` // what each test that has run reports

	Cost    time.Duration `json:"cost_ns"` // the tests with at most this processor time have run
	Endless bool          `json:"endless"` // some of them have not ended, so slower ones would not end either
}

// Violated holds what one test reports.
type Violated struct {
	Rules []string `json:"rules"` // the violated rules, in their order
	Form  string   `json:"form"`  // what is reported first, without its values
}

// The limits for the tests without a statement. They are used for fast tests, which need much less, unless they
// never end.
const (
	violationTime = 5 * time.Second   // of all together
	busyTime      = 15 * time.Second  // the same if the machine is busy
	busyUse       = violationTime / 2 // with less processor time than this in the usual time
)

// Violations leaves a statement out, and runs the tests that depend on it and cost at most this processor time. The
// result is nil if there are no such tests. It is added to e.Results.
func (e *Engine) Violations(ctx context.Context, number int, cost time.Duration) (*Violations, error) {
	tests := e.fast(number, cost)
	if len(tests) == 0 {
		return nil, nil
	}
	r, err := e.violate(ctx, number, tests)
	if err != nil || ctx.Err() != nil {
		return nil, errors.Join(err, ctx.Err())
	}
	v := &Violations{Cost: cost, Reports: make(map[string]Violated)}
	outOfTime := func(run result.Result) bool { return run.Failure != nil && run.Failure.Rule == result.RealBudget }
	v.Endless = r.Slow || slices.ContainsFunc(r.Results, outOfTime)
	if r.Slow {
		r.Results = nil // they depend on the speed of the computer
	}
	slices.SortStableFunc(r.Results, func(a, b result.Result) int {
		return cmp.Or(e.whole.PartOf(a.Test)-e.whole.PartOf(b.Test), cmp.Compare(a.Events, b.Events))
	})
	for _, run := range r.Results {
		test, f := testOf(&run), run.Failure
		report := v.Reports[test]
		if f != nil {
			report.Form = cmp.Or(report.Form, f.Form)
		}
		report.Rules = append(report.Rules, run.Violated...)
		v.Reports[test] = report
		violatesRule := f != nil && f.Cause == result.Violation && f.Rule != result.Assertion
		sameRule := func(a Answer) bool { return a.Failure.Rule == f.Rule }
		if violatesRule && !slices.ContainsFunc(v.Failures, sameRule) {
			a := Answer{Statement: e.Program.Statement(number), Failure: f, Test: test, Seed: run.Seed}
			v.Failures = append(v.Failures, a)
		}
	}
	e.Results.AddViolations(number, v)
	return v, nil
}

// fast returns the tests that depend on a statement and have at most this cost, the fastest ones first. They come from
// all parts: a line that an earlier part needs is not explained by what happens in a later one.
func (e *Engine) fast(number int, cost time.Duration) []string {
	tests, _ := e.reaching([]int{number})
	return slices.DeleteFunc(tests, func(test string) bool { return e.whole.Cost(test) > cost })
}

// violate runs tests without a statement, also after violations.
func (e *Engine) violate(ctx context.Context, without int, tests []string) (testprocess.Record, error) {
	t := testprocess.Tests{Tests: tests, Without: []int{without}, All: true, Limits: budget, Limit: violationTime}
	r, err := e.Runner.Test(ctx, t)
	if err == nil && r.Slow && r.Used < busyUse && ctx.Err() == nil {
		t.Limit = busyTime
		r, err = e.Runner.Test(ctx, t)
	}
	return r, err
}
