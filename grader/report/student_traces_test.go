package report

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/intaketest"
	"distlabs/grader/marks"
	"distlabs/labrpc/trace"
)

// A link in place of a file is not followed, because it may lead to a hidden test.
func TestLinksOfARunAreNotFollowed(t *testing.T) {
	dir, out := t.TempDir(), t.TempDir()
	intaketest.Write(t, dir, map[string]string{"hidden_test.go": "package secret", "good.html": "good"})
	for _, name := range []string{"trace.html", "history.html"} {
		if err := os.Symlink(filepath.Join(dir, "hidden_test.go"), filepath.Join(dir, name)); err != nil {
			t.Skipf("this system makes no links: %v", err)
		}
	}
	require.NoError(t, os.Mkdir(filepath.Join(dir, "folder.html"), 0o755))
	at := func(name string) string { return filepath.Join(dir, name) }
	e := marks.Evidence{
		Failure: marks.Failure{
			Trace: at("trace.html"),
			Files: []string{
				at("history.html"), at("hidden_test.go"), at("folder.html"), at("gone.html"), at("good.html"),
			},
		},
	}
	require.NoError(t, takeTrace(&e, out, "traces/TestX-7", nil))
	require.Empty(t, e.Trace)
	require.Equal(t, []string{"traces/TestX-7/good.html"}, e.Files)
	left, err := filepath.Glob(filepath.Join(out, "traces/*/*"))
	require.NoError(t, err)
	require.Equal(t, []string{filepath.Join(out, "traces/TestX-7/good.html")}, left)
}

// A test that only one report has is a difference.
func TestDiffOfAChangedTable(t *testing.T) {
	grade := func(tests ...marks.TestScore) *marks.Grade {
		return &marks.Grade{Lab: "lab0-toy", Student: "ada", Parts: []marks.PartScore{{Tests: tests}}}
	}
	a := marks.TestScore{Test: "TestA0A", Verdict: marks.Pass, Points: 1, Max: 1}
	b := marks.TestScore{Test: "TestB0A", Verdict: marks.Pass, Points: 2, Max: 2}
	d := DiffOf("lab0-toy", []*marks.Grade{grade(a)}, []*marks.Grade{grade(b)})
	var text strings.Builder
	require.NoError(t, d.Write(&text))
	require.Regexp(t, `TestB0A +skipped 0/0, now pass 2/2`, text.String())
	require.Regexp(t, `TestA0A +pass 1/1, now skipped 0/0`, text.String())
}

func TestDiffNamesAnotherVersionOfGo(t *testing.T) {
	for old, says := range map[string]bool{"go1.26.8": true, "go1.27.0": false, "": false} {
		var text strings.Builder
		require.NoError(t, DiffOf("lab0-toy", []*marks.Grade{{Go: old}}, []*marks.Grade{{Go: "go1.27.0"}}).Write(&text))
		require.Equal(t, says, strings.Contains(text.String(), "compiled with "+old+", now go1.27.0"), old)
	}
}

// A diagram offers only the command that its reader can use, whatever the run says.
func TestADiagramHasTheCommandOfItsReader(t *testing.T) {
	const ours, text = "go run ./grader rerun 'ada' <&>", `"replay":"x" \"replay\":"y"`
	run := trace.Trace{Events: []trace.Event{{ID: 1, Kind: trace.Violation, Key: text, Text: text}}}
	var page bytes.Buffer
	require.NoError(t, trace.WriteHTML(&page, run, trace.HTMLOptions{Replay: "go run ./labrpc/cmd/lab replay " + text}))
	none := withCommand(page.Bytes(), "")
	var want bytes.Buffer
	require.NoError(t, trace.WriteHTML(&want, run, trace.HTMLOptions{}))
	require.Equal(t, want.String(), string(none))
	staffs := withCommand(none, ours)
	want.Reset()
	require.NoError(t, trace.WriteHTML(&want, run, trace.HTMLOptions{Replay: ours}))
	require.Equal(t, want.String(), string(staffs))
}

func TestOneSentenceAboutAllTests(t *testing.T) {
	part := func(bonus bool, verdicts ...marks.Verdict) marks.PartScore {
		p := marks.PartScore{Bonus: bonus}
		for _, v := range verdicts {
			p.Tests = append(p.Tests, marks.TestScore{Verdict: v})
		}
		return p
	}
	grade := func(parts ...marks.PartScore) *marks.Grade { return &marks.Grade{Max: 2, Parts: parts} }
	failed := []marks.PartScore{part(false, marks.Fail)}
	for want, g := range map[string]*marks.Grade{
		"2 of 2 tests passed":                      grade(part(false, marks.Pass, marks.Pass)),
		"1 of 2 tests failed":                      grade(part(false, marks.Pass, marks.Fail)),
		"1 of 2 tests passed, 1 without a verdict": grade(part(false, marks.Pass, marks.Broken)),
		"1 of 2 required tests failed, 1 not run": grade(part(false, marks.Skipped, marks.Fail),
			part(true, marks.Fail)),
		"1 of 1 required test passed": grade(part(false, marks.Pass), part(true, marks.Fail)),
		"1 of 1 test failed":          {Parts: []marks.PartScore{part(true, marks.Fail)}},
		"unchanged stubs":             {Max: 2, AllStubs: true, Parts: failed},
		"no test was run":             {Max: 2, Rejection: new(marks.Rejection), Parts: failed},
	} {
		require.Equal(t, want, testsOf(g))
	}
}

// A part that was not written has no mistakes: its failures are neither among the broken rules, nor the diagram of
// the page.
func TestPartsThatWereNotWritten(t *testing.T) {
	failed := func(test string) marks.TestScore {
		return marks.TestScore{
			Test:    test,
			Max:     1,
			Verdict: marks.Fail,
			Evidence: []marks.Evidence{{Failure: marks.Failure{
				Cause: marks.CauseViolation,
				Rule:  "Rule" + test,
				Trace: test + ".html",
			}}},
		}
	}
	g := &marks.Grade{
		Max: 2,
		Parts: []marks.PartScore{
			{Name: "0A", Max: 1, Stubs: true, Tests: []marks.TestScore{failed("A")}},
			{Name: "0B", Max: 1, Tests: []marks.TestScore{failed("B")}},
		},
	}
	require.Equal(t, []string{"0A"}, g.NotWritten())
	require.Equal(t, "B", (&gradePage{Grade: g}).Diagram().Test)
	rules := brokenRules([]*marks.Grade{g})
	require.Len(t, rules, 1)
	require.Equal(t, "RuleB", rules[0].Rule)
	g.Parts = g.Parts[:1]
	require.Nil(t, (&gradePage{Grade: g}).Diagram())
}
