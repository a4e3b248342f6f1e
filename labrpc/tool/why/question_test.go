package why

import (
	"context"
	"errors"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/order"
	"distlabs/labrpc/result"
	"distlabs/labrpc/source"
	"distlabs/labrpc/tool/leaveout"
	"distlabs/labrpc/tool/testprocess"
)

// A scripted runner runs tests that take no time.
type scripted struct {
	run func(testprocess.Tests) result.Result // of a test without some statements
	all *[]string                             // the tests that have run without statements
}

func (s scripted) Test(_ context.Context, t testprocess.Tests) (r testprocess.Record, _ error) {
	for _, test := range t.Tests {
		one := t
		one.Tests = []string{test}
		result := s.run(one)
		result.Test = test
		r.Results = append(r.Results, result)
		if t.Without != nil {
			*s.all = append(*s.all, test)
		}
		if result.Failure != nil && t.First {
			break
		}
	}
	return r, nil
}

func (s scripted) Start(string, []int) Nodes { return withoutSchedules{} }

type withoutSchedules struct{}

func (withoutSchedules) Ask(order.Request) (testprocess.Response, error) {
	return testprocess.Response{}, testprocess.ErrUnsupported
}

func (withoutSchedules) Diagram() ([]byte, error) { return nil, errors.New("there is none") }

func (withoutSchedules) Stop() {}

const guarded = `package lab

func run(a, b bool) {
	if a && b {
		vote()
	}
}
`

// guard returns an engine for the program above, and the numbers of its if statement and of the sides a and b.
func guard(t *testing.T, run func(testprocess.Tests) result.Result) (e *Engine, ran *[]string, whole, a, b int) {
	p, err := NewProgram(source.New(map[string][]byte{"lab.go": []byte(guarded)}))
	require.NoError(t, err)
	number := func(text string) int {
		at := slices.IndexFunc(p.Statements, func(st leaveout.Statement) bool { return st.Text == text })
		require.GreaterOrEqual(t, at, 0, text)
		return at + 1
	}
	ran = new([]string)
	e = &Engine{Program: p, Runner: scripted{run, ran}, Results: open(t, t.TempDir(), "one")}
	e.whole.Parts = []Checked{
		{Part: Part{Name: "9A", Tests: []string{"TestA9A", "TestB9A", "TestC9A"}}, Reached: []int{1, 2, 3, 4}},
	}
	return e, ran, number("if a && b"), number("a"), number("b")
}

// The test that fails without a whole condition is the first one that runs without a part of it.
func TestLeads(t *testing.T) {
	e, ran, whole, a, b := guard(t, func(t testprocess.Tests) (r result.Result) {
		if r.Passed = t.Without == nil || t.Tests[0] != "TestC9A"; !r.Passed {
			r.Failure = &result.Failure{Cause: result.Violation, Rule: "OneVote", Text: "two votes"}
		}
		return r
	})
	e.raced = new(sync.Map)
	first, err := e.Why(t.Context(), whole)
	require.NoError(t, err)
	require.Equal(t, Safety, first.Kind)
	require.Equal(t, []string{"TestA9A", "TestB9A", "TestC9A"}, (*ran)[:3])
	e.Results.AddAnswer(first)
	for _, side := range []int{a, b} {
		*ran = nil
		answer, err := e.Why(t.Context(), side)
		require.NoError(t, err)
		require.Equal(t, "TestC9A", answer.Test)
		require.Equal(t, "TestC9A", (*ran)[0])
	}
}

// Without time for all tests, the answer is not that no failure was found. The same question continues with the
// other tests.
func TestUnfinished(t *testing.T) {
	var e *Engine
	slow := true
	e, ran, whole, _, _ := guard(t, func(t testprocess.Tests) result.Result {
		if slow {
			time.Sleep(2 * e.Time)
		}
		return result.Result{Passed: true}
	})
	e.raced = new(sync.Map)
	e.whole.Parts[0].Runs = map[string]CheckedTest{ // each in its own process
		"TestA9A": {Cost: time.Second},
		"TestB9A": {Cost: time.Second},
		"TestC9A": {Cost: time.Second},
	}
	e.Time, e.Slow = 10*time.Millisecond, 1
	answer, err := e.Why(t.Context(), whole)
	require.NoError(t, err)
	require.True(t, answer.Unfinished())
	require.Equal(t, []string{"TestA9A"}, answer.Tried.Passed)
	require.Equal(t, 2, answer.Tried.Unfinished)
	e.Results.AddAnswer(answer)
	*ran = nil
	slow = false
	e.Time = time.Minute
	answer, err = e.Why(t.Context(), whole)
	require.NoError(t, err)
	require.False(t, answer.Unfinished())
	require.Equal(t, Nothing, answer.Kind)
	require.Equal(t, []string{"TestB9A", "TestC9A"}, (*ran)[:2])
}

// If a failure does not happen again, the search continues with the other tests.
func TestFailureHappensOnce(t *testing.T) {
	failed := make(map[string]bool)
	e, _, whole, _, _ := guard(t, func(t testprocess.Tests) (r result.Result) {
		test := t.Tests[0]
		if r.Passed = t.Without == nil || test == "TestB9A" || test == "TestA9A" && failed[test]; !r.Passed {
			failed[test] = true
			r.Failure = &result.Failure{Cause: result.Violation, Rule: "OneVote", Text: "two votes"}
		}
		return r
	})
	e.raced = new(sync.Map)
	answer, err := e.Why(t.Context(), whole)
	require.NoError(t, err)
	require.True(t, failed["TestA9A"])
	require.Equal(t, "TestC9A", answer.Test)
}

// A test that fails in another way when it runs again has failed. This is an answer, even if there was no time
// for the run that explains it.
func TestOtherFailure(t *testing.T) {
	endless := &result.Failure{Cause: result.Budget, Rule: result.RealBudget, Text: "the test has not ended"}
	runs := 0
	e, _, whole, _, _ := guard(t, func(t testprocess.Tests) (r result.Result) {
		if r.Passed = t.Without == nil || t.Tests[0] != "TestB9A"; !r.Passed {
			r.Failure = &result.Failure{Cause: result.Violation, Rule: "OneVote", Text: "two votes"}
			runs++
			if runs%2 == 1 {
				r.Failure = endless
			}
		}
		return r
	})
	e.raced = new(sync.Map)
	answer, err := e.Why(t.Context(), whole)
	require.NoError(t, err)
	require.Equal(t, Safety, answer.Kind)
	require.Equal(t, "OneVote", answer.Failure.Rule)
}

// A test counts as passed only if all of its runs have ended: "no failure was found" requires that all tests
// have passed.
func TestStoppedTest(t *testing.T) {
	var r testprocess.Record
	var q question
	r.Results = []result.Result{{Test: "TestA9A/one", Passed: true}, {Test: "TestB9A", Passed: true}}
	r.Output = "=== RUN   TestB9A\n--- PASS: TestB9A (0.00s)\n=== RUN   TestC9A\n--- PASS: TestC9A (0.00s)\n" +
		"=== RUN   TestA9A\n=== RUN   TestA9A/one\n=== RUN   TestA9A/two\n"
	q.count(&r, true)
	require.Equal(t, []string{"TestB9A", "TestC9A"}, q.tried.Passed)
}

// Without a lock, the search is finished when all tests have run with the race detector, too.
func TestRacesUnfinished(t *testing.T) {
	e, _, whole, _, _ := guard(t, func(testprocess.Tests) result.Result { return result.Result{Passed: true} })
	e.raced = new(sync.Map)
	ask := func(latest time.Time, before Tried) Tried {
		q := &question{
			engine:  e,
			without: []int{whole},
			tests:   []string{"TestA9A", "TestB9A"},
			latest:  latest,
			tried:   before,
		}
		found, err := q.races(t.Context())
		require.NoError(t, err)
		require.Nil(t, found)
		q.begin()
		answer, err := q.answer(t.Context())
		require.NoError(t, err)
		require.Equal(t, Nothing, answer.Kind)
		return q.tried
	}
	late := ask(time.Now(), Tried{})
	require.Equal(t, 2, late.Unfinished)
	late.Unfinished = 0
	require.Zero(t, ask(time.Now().Add(time.Minute), late).Unfinished)
}

// The page of a part starts with its tests. Within a part, the fastest ones come first.
func TestFirstPart(t *testing.T) {
	e, _, whole, _, _ := guard(t, nil)
	e.whole.Parts = append(e.whole.Parts, Checked{
		Part:    Part{Name: "9B", Tests: []string{"TestA9B", "TestB9B"}},
		Reached: []int{1, 2},
		World:   "TestA9B",
		Runs:    map[string]CheckedTest{"TestA9B": {Cost: 2}, "TestB9B": {Cost: 1}},
	})
	e.whole.Parts[0].World = "TestA9A"
	tests, worlds := e.reaching([]int{whole})
	require.Equal(t, []string{"TestA9A", "TestB9A", "TestC9A", "TestB9B", "TestA9B"}, tests)
	require.Equal(t, []string{"TestA9A", "TestA9B"}, worlds)
	e.First = "9B"
	tests, worlds = e.reaching([]int{whole})
	require.Equal(t, []string{"TestB9B", "TestA9B", "TestA9A", "TestB9A", "TestC9A"}, tests)
	require.Equal(t, []string{"TestA9B", "TestA9A"}, worlds)
}
