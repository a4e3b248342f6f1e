package failure

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/cmd/internal/build"
	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/cmd/internal/run"
	"distlabs/labrpc/cmd/internal/terminal"
	"distlabs/labrpc/internal/project"
	"distlabs/labrpc/lint"
	"distlabs/labrpc/result"
	"distlabs/labrpc/stack"
	"distlabs/labrpc/tool/testprocess"
	"distlabs/labrpc/trace"
)

var (
	fakeLab   = lab.Lab{Name: "lab1-fake", Root: filepath.FromSlash("/course"), Dir: filepath.FromSlash("/course/lab1-fake")}
	fakeSuite = &build.Suite{Lab: fakeLab, Binary: testprocess.Binary{Dir: fakeLab.Dir}}
)

// failed returns the outcome of a test with this failure. A failure without a rule is a panic that ended the
// process.
func failed(test string, f result.Failure, lines ...string) *run.Outcome {
	o := &run.Outcome{Job: run.Job{Suite: fakeSuite, Test: test}}
	o.Message = run.Message{Rule: f.Rule, Why: f.Why}
	if lines != nil {
		o.Headline, o.Details = lines[0], lines[1:]
	}
	if f.Rule == "" {
		o.Rule = stack.Panic
	} else {
		o.Best = &result.Result{Failure: &f, Events: 150}
	}
	return o
}

// The failure that explains most comes first.
func TestFailuresAreSorted(t *testing.T) {
	violation := func(rule string) result.Failure {
		return result.Failure{Cause: result.Violation, Rule: rule, Why: "a reason"}
	}
	after := func(events int64, test string, f result.Failure) *run.Outcome {
		o := failed(test, f)
		o.Best.Events = events
		return o
	}
	progress := violation("Progress")
	progress.Liveness = true
	asserted := result.Failure{Cause: result.Asserted, Rule: result.Assertion}
	handler := result.Failure{Cause: result.Panicked, Rule: result.HandlerPanic, Why: "a reason"}
	timeout := failed("TestTimeout", result.Failure{Rule: stack.Timeout}, "Timeout")
	timeout.Best = nil
	const outOfRange = "Panic: index out of range [3] with length 0"

	for _, c := range []struct {
		name string
		all  []*run.Outcome
		want string // the tests of each cause
	}{{
		name: "none",
		all:  []*run.Outcome{{Passed: true}},
	}, {
		name: "a line of code, then safety, then liveness, then a timeout",
		all: []*run.Outcome{
			timeout,
			failed("TestLive", progress),
			failed("TestSafe", violation("Order")),
			failed("TestPanics", result.Failure{}, "Panic: boom", "at a.go:3, in F"),
		},
		want: "TestPanics|TestSafe|TestLive|TestTimeout",
	}, {
		name: "a rule, then an index that may be wrong for this reason, then liveness",
		all: []*run.Outcome{
			failed("TestLive", progress),
			failed("TestPanics", result.Failure{}, outOfRange, "at a.go:3, in F"),
			failed("TestSafe", violation("Order")),
		},
		want: "TestSafe|TestPanics|TestLive",
	}, {
		name: "the fewest events, within a rule and among rules",
		all: []*run.Outcome{
			after(900, "TestLong", violation("A")),
			after(400, "TestOther", violation("B")),
			after(200, "TestShort", violation("A")),
		},
		want: "TestShort TestLong|TestOther",
	}, {
		name: "a stall after a few events before a violation after many",
		all:  []*run.Outcome{failed("TestSafe", violation("Order")), after(70, "TestScripted", progress)},
		want: "TestScripted|TestSafe",
	}, {
		name: "any violation without pauses, then one with pauses, then a timeout",
		all: []*run.Outcome{
			timeout,
			after(10, "TestWithPauses", violation("Terms")),
			failed("TestLive", progress),
			failed("TestSafe", violation("Order")),
		},
		want: "TestSafe|TestLive|TestWithPauses|TestTimeout",
	}, {
		name: "different assertions",
		all: []*run.Outcome{
			failed("TestA", asserted, "one"),
			failed("TestB", asserted, "two"),
			failed("TestC", asserted, "one"),
		},
		want: "TestA TestC|TestB",
	}, {
		name: "panics at the same line with different values",
		all: []*run.Outcome{
			failed("TestA", result.Failure{}, outOfRange, "at a.go:3, in F"),
			failed("TestB", result.Failure{}, "Panic: index out of range [4] with length 0", "at a.go:3, in F"),
			failed("TestC", result.Failure{}, outOfRange, "at a.go:5, in G"),
		},
		want: "TestA TestB|TestC",
	}, {
		name: "panics of handlers at different lines",
		all: []*run.Outcome{
			failed("TestA", handler, "HandlerPanic at 0.1s: F panicked", "    at a.go:3"),
			failed("TestB", handler, "HandlerPanic at 0.2s: F panicked", "    at a.go:3"),
			failed("TestC", handler, "HandlerPanic at 0.1s: F panicked", "    at a.go:5"),
		},
		want: "TestA TestB|TestC",
	}} {
		t.Run(c.name, func(t *testing.T) {
			var groups []string
			for _, cause := range causes(c.all) {
				var names []string
				for _, o := range cause.tests {
					names = append(names, o.Job.Test)
				}
				groups = append(groups, strings.Join(names, " "))
			}
			require.Equal(t, c.want, strings.Join(groups, "|"))
		})
	}
}

// A test that has passed, and only takes too long with the race detector, is no failure, unless there was a data race.
func TestTooSlowForTheRaceDetector(t *testing.T) {
	dir := t.TempDir()
	var live strings.Builder
	events := make([]trace.Event, 2000)
	for i := range events {
		events[i] = trace.Event{ID: int64(i) + 1, Kind: trace.Send, Method: "Torrent.Have", To: 1}
	}
	require.NoError(t, trace.Write(&live, trace.Header{Schema: trace.Schema}, events))
	require.NoError(t, os.WriteFile(filepath.Join(dir, testprocess.TraceFile), []byte(live.String()), 0o666))
	const traffic = "2,000 messages so far, most of them Torrent.Have"
	const put = " at 0x1 by goroutine 8:\n  course/lab1-fake.Put()\n      /course/lab1-fake/fake.go:14 +0x44\n"
	const race = "WARNING: DATA RACE\nWrite" + put + "\nPrevious read" + put + "==================\n"
	const timeout = "panic: test timed out after 2s\n\ngoroutine 7 [select]:\n" +
		"course/lab1-fake.(*Table).run()\n\t/course/lab1-fake/fake.go:29 +0x1\n"
	for _, c := range []struct {
		again        bool
		errs         string
		word, reason string
	}{{
		again:  true,
		errs:   timeout,
		word:   "SLOW",
		reason: "too slow under the race detector; this doesn't count as a failure\n      " + traffic + "\n",
	}, {
		errs:   timeout,
		word:   "FAIL",
		reason: "Timeout: the test did not finish within 2s of real time and was stopped\n  • " + traffic + ".\n",
	}, {
		again:  true,
		errs:   race + timeout,
		word:   "FAIL",
		reason: "DataRace: two goroutines use the same variable without a lock\n",
	}} {
		j := run.Job{Suite: fakeSuite, Test: "TestA", Dir: dir,
			PassedBefore: c.again}
		o := j.OutcomeOf(&testprocess.Record{Output: "=== RUN   TestA\n", Errors: c.errs, Exit: 2})
		var out strings.Builder
		term := &terminal.Terminal{Out: &out}
		o.Print(term, false)
		term.PrintEnd(List{Tests: []*run.Outcome{o}}.Screen(Options{}), func() {})
		require.Regexp(t, "^"+c.word+"  TestA ", out.String())
		require.Contains(t, out.String(), c.reason)
		require.NotContains(t, out.String(), "fake.go:29", "this goroutine waits for messages")
	}
}

// Only one failure is explained, above the summary. The others are counted.
func TestOneFailureIsExplained(t *testing.T) {
	panicked := func(test string) *run.Outcome {
		return failed(test, result.Failure{}, "Panic: boom", "at a.go:3, in F")
	}
	other := failed("TestD", result.Failure{Cause: result.Violation, Rule: "Order"}, "Order violated")
	all := []*run.Outcome{other, panicked("TestA"), {Passed: true}, panicked("TestB"), panicked("TestC")}
	var out strings.Builder
	term := &terminal.Terminal{Out: &out}
	term.PrintEnd(List{Tests: all}.Screen(Options{}), func() { term.Printf("the summary\n") })
	require.Contains(t, out.String(), "Fix this first: TestA (plus 2 similar, 1 different)")
	require.Equal(t, 1, strings.Count(out.String(), "Panic: boom"))
	require.NotContains(t, out.String(), "Order")
	require.Regexp(t, `replay lab1-fake TestA\nthe summary\n\z`, out.String())
}

// A warning of lint is named as the cause of a failure if it can be.
func TestWarningsThatExplainFailures(t *testing.T) {
	warning := func(rule string) lint.Finding {
		return lint.Finding{File: "lab1-fake/fake.go", Line: 7, Rule: rule, Warning: true}
	}
	stopped := result.Failure{Cause: result.Stalled, Rule: result.StoppedClock}
	progress := result.Failure{Cause: result.Violation, Rule: "Progress", Liveness: true}
	inProject := failed("TestA", progress)
	inProject.Job.Suite = &build.Suite{Lab: lab.Lab{Name: project.Folder}}
	const (
		likely  = " at lab1-fake/fake.go:7 may explain a failure"
		certain = "the problem at lab1-fake/fake.go:7 caused StoppedClock"
	)
	for _, c := range []struct {
		rule string
		o    *run.Outcome
		want string
	}{
		{lint.HandlerWaits, failed("TestA", progress), "HandlerWaitsForCall" + likely},
		{lint.HandlerWaits, failed("TestA", result.Failure{}, "Panic: boom", "at a.go:3, in F"), ""},
		{lint.HandlerWaits, &run.Outcome{Passed: true}, ""},
		{lint.HandlerWaits, inProject, ""},
		{lint.MissingUnlock, failed("TestA", progress), ""},
		{lint.MissingUnlock, failed("TestA", stopped, "    fake.go:7: F returns here"), certain},
		{lint.LockHeld, failed("TestA", stopped, "waits for a Call at fake.go:7, in F."), certain},
		{lint.LockHeld, failed("TestA", stopped, "waits for a Call at fake.go:77, in F."),
			"LockHeldWhileWaiting" + likely},
		{"CopiedMutex", failed("TestA", progress), "CopiedMutex" + likely},
		{"TimeAsSeed", failed("TestA", progress), "TimeAsSeed" + likely},
		{"TimeAsID", failed("TestA", stopped), ""},
		{"TimeAsID", failed("TestA", result.Failure{Rule: result.HandlerPanic}), ""},
		{"InfinityAsInteger", failed("TestA", result.Failure{}), "InfinityAsInteger" + likely},
		{"InfinityAsInteger", failed("TestA", result.Failure{Rule: result.DataRace}), ""},
		{"GlobalRandom", failed("TestA", progress), ""},
	} {
		require.Equal(t, c.want, LintCause([]*run.Outcome{c.o}, []lint.Finding{warning(c.rule)}), c)
	}
}
