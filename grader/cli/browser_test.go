package cli

import (
	"fmt"
	"io"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/grading"
	"distlabs/grader/intake"
	"distlabs/grader/intake/intaketest"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/labcheck/recipe"
	"distlabs/grader/marks"
	"distlabs/grader/report"
	"distlabs/grader/report/reporttest"
	"distlabs/grader/runner"
	"distlabs/grader/runner/runnertest"
	"distlabs/labrpc/result"
	"distlabs/labrpc/testsupport/browsertest"
	"distlabs/labrpc/trace"
)

const hostile = `"><script>alert(1)</script><img src=x onerror=alert(2)>{{.}}` + "\x1b[2J"

// madeUpReport writes a report on a real lab with invented results. Each student has another
// kind of result.
func madeUpReport(t *testing.T) *report.Report {
	t.Helper()
	course := realCourse(t)
	lab, err := marks.FindLab(course.Labs, "lab2-election")
	require.NoError(t, err)
	r, err := grading.NewReport(course, lab, grading.Options{Out: t.TempDir(), Runs: 20})
	require.NoError(t, err)
	r.When = time.Date(2026, 1, 2, 3, 4, 0, 0, time.UTC)
	r.Checks = t.TempDir()
	r.Soaks = t.TempDir()
	require.NoError(t, madeUpCheck(t, course, lab).Write(r.Checks, lab))
	const soak = `{"done": {"TestOneClient2A": 10000, "TestTakerDies2B": 5000},
		"failed": [{"test": "TestTakerDies2B"}]}`
	intaketest.Write(t, filepath.Join(r.Soaks, lab.Dir), map[string]string{"plain.json": soak})

	fails := madeUpFailures(t, lab)
	broken := fails(marks.CauseViolation, "AtMostOneHolder", `One at a time. (handout "What it must guarantee")`)
	raced := fails(marks.CauseRace, "DataRace", "What several goroutines use must be guarded by one lock.")
	ours := marks.Failure{
		Cause: marks.CauseGrader,
		Rule:  "Broken",
		Text:  "the race detector reported a race outside the student's code",
	}
	leak := marks.Note{Rule: "LeakedGoroutines", Text: "2 goroutines still waited 3s after the test had ended"}
	result := func(fail map[string]marks.Failure, note bool) marks.Results {
		all := make(marks.Results)
		for test := range lab.Tests() {
			for run := range r.Plan.RunsOf(test) {
				o := marks.Outcome{Verdict: marks.Pass, RunConfig: r.Plan.Config(lab, test, run)}
				if f, ok := fail[test.Name]; ok && run%2 == 0 {
					o.Verdict = marks.Fail
					o.Failures = []marks.Failure{f}
					if f.Cause.Ours() {
						o.Verdict = marks.Broken
					}
				}
				if note {
					o.Notes = []marks.Note{leak}
				}
				all[test.Name] = append(all[test.Name], o)
			}
		}
		return all
	}
	every := make(map[string]marks.Failure)
	for test := range lab.Tests() {
		every[test.Name] = broken
	}
	var grades []*marks.Grade
	add := func(student string, results marks.Results, rejection *marks.Rejection) {
		sub := &intake.Submission{
			Student: student,
			Paths:   map[string]string{"coordinator.go": "a-folder/coordinator.go"},
			LeftOut: []marks.LeftOut{{Path: "essay.md", Why: "not a .go file"}},
		}
		c := marks.Score(lab, sub.Submitted(), r.Plan, nil, results, rejection)
		c.HandIn = "hand-ins/" + student
		c.AddCommands()
		if student == "cleo" {
			const says = "Handed in on Friday, 2026-01-02 at 14:00, 2 h late (Friday at 12:00)."
			c.BeLate(&marks.Lateness{Late: true, Cost: 5, Says: says})
		}
		require.NoError(t, r.Student(c))
		grades = append(grades, c)
	}
	add("ada", result(nil, false), nil)
	add("ben", result(every, true), nil)
	add("cleo", result(map[string]marks.Failure{"TestOneClient2A": broken, "TestTakerDies2B": raced}, true), nil)
	add("dan", result(map[string]marks.Failure{"TestTakerDies2B": ours}, false), nil)
	add("eve", nil, &marks.Rejection{
		Cause: marks.CauseCompile,
		Text:  "the code does not compile",
		Lines: []string{"coordinator.go:12:3: undefined: locks", strings.Repeat("long", 40)},
	})
	markup := fails(marks.CausePanic, hostile, hostile)
	add(hostile, result(map[string]marks.Failure{"TestOneClient2A": markup}, false), nil)
	for i := range 7 {
		results := result(map[string]marks.Failure{lab.Parts[1].Tests[i].Name: broken}, false)
		add(fmt.Sprintf("student-%d@students.example.edu", i), results, nil)
	}
	require.NoError(t, writeClass(r, grades))
	return r
}

// madeUpFailures returns a function that makes up a failure with diagrams, and with lines that are too long for a
// phone.
func madeUpFailures(t *testing.T, lab *marks.Lab) func(cause marks.Cause, rule, why string) marks.Failure {
	header := trace.Header{Lab: lab.Dir, Test: "TestOneClient2A", Nodes: []string{"server 0", "client 1"}}
	run := trace.NewLog(header, trace.Options{})
	violation := trace.Event{Kind: trace.Violation, Node: 1, Key: "AtMostOneHolder", Text: "two clients hold the lock"}
	_, err := run.Add(violation)
	require.NoError(t, err)
	draw := func(w io.Writer) error { return trace.WriteHTML(w, run.Trace(), trace.HTMLOptions{}) }
	diagram := filepath.Join(t.TempDir(), "trace.html")
	require.NoError(t, disk.Create(diagram, draw))
	short := filepath.Join(t.TempDir(), result.ShortFile)
	require.NoError(t, disk.Create(short, draw))

	return func(cause marks.Cause, rule, why string) marks.Failure {
		return marks.Failure{
			Cause: cause,
			Rule:  rule,
			Text:  "at 1.284s the client 1 holds the lock since 1.100s, and client 2 since 1.200s",
			Why:   why,
			At:    1284 * time.Millisecond,
			Nodes: []int{1, 2},
			Detail: []string{"a/rather/long/path/that/no/phone/can/show/in/one/line/coordinator.go:46 " +
				"in (*Coordinator).grantTheLockToTheNextClientThatWaits"},
			Trace: diagram,
			Short: []string{
				"A short run that violates the same rule:",
				" 1     2 ms  client 1 → server 0: " +
					"Take {Client:1 Number:7 ALongFieldThatNoPhoneCanShowInOneLine:[1 2 3 4 5 6 7 8]}",
				"               reply {}",
			},
			Files: []string{short},
		}
	}
}

// madeUpCheck returns a check in which every mutant except the first fails the tests that must
// catch it.
func madeUpCheck(t *testing.T, course *runner.Course, lab *marks.Lab) *report.Checked {
	t.Helper()
	mutants, err := recipe.Mutants(course, lab)
	require.NoError(t, err)
	c := &report.Checked{
		Lab:      lab.Dir,
		When:     time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC),
		Mix:      lab.Says(20),
		Problems: "1 of many mutants escaped",
	}
	for test := range lab.Tests() {
		passed := report.TestTally{Suite: lab.Hidden(), Test: test.Name, Runs: 20}
		c.Reference = append(c.Reference, passed)
	}
	for i, m := range mutants {
		row := report.MutantRuns{
			Name:     m.Name,
			Title:    m.Title,
			Breaks:   m.Breaks,
			CaughtBy: m.CaughtBy,
			Caught:   i > 0,
			First:    1,
			Tests:    make(map[string]report.Tally),
		}
		for k, test := range c.Reference {
			row.Tests[test.Test] = report.Tally{Runs: 20}
			if k%7 == i%7 {
				row.Tests[test.Test] = report.Tally{Runs: 20, Failed: i % 20}
			}
		}
		for _, name := range m.CaughtBy {
			if i > 0 {
				row.Tests[name] = report.Tally{Runs: 20, Failed: 20 - i%10}
			}
		}
		c.Mutants = append(c.Mutants, row)
	}
	return c
}

func TestLinksOfAReportLead(t *testing.T) {
	runnertest.Slow(t)
	r := madeUpReport(t)
	reporttest.LinksLead(t, r.Out)
	reporttest.MoodleTakes(t, runnertest.ReadText(t, r.Out, "moodle.csv"))
	reporttest.LinksLead(t, r.Checks)
	for _, student := range []string{"ben", "eve"} {
		reporttest.LinksLead(t, filepath.Join(r.Out, "students", student)) // it needs no other folder
	}
}

// The pages load without errors and fit on a phone and on paper. Without -all, the test opens the two that most
// people see.
func TestCostlyAReportInABrowser(t *testing.T) {
	runnertest.Slow(t)
	b := browsertest.Open(t)
	r := madeUpReport(t)
	for name, page := range map[string]string{
		"class":      filepath.Join(r.Out, "index.html"),
		"instructor": filepath.Join(r.Out, "instructor.html"),
		"handout":    filepath.Join(r.Out, "handout.html"),
		"staff":      filepath.Join(r.Out, "staff", "cleo", "index.html"),
		"student":    filepath.Join(r.Out, "students", "cleo", "index.html"),
		"failed":     filepath.Join(r.Out, "students", "ben", "index.html"),
		"trouble":    filepath.Join(r.Out, "students", "eve", "index.html"),
		"attack":     filepath.Join(r.Out, "students", format.Slug(hostile), "index.html"),
		"check":      filepath.Join(r.Checks, r.Lab.Dir, "index.html"),
	} {
		t.Run(name, func(t *testing.T) {
			if name != "class" && name != "student" {
				runnertest.Costly(t)
			}
			p := b.Open(t, browsertest.FileURL(page, ""), 360, 900)
			resize := func(width, height int) {
				metrics := map[string]any{"width": width, "height": height, "deviceScaleFactor": 1, "mobile": false}
				p.Do("Emulation.setDeviceMetricsOverride", metrics)
			}
			for _, width := range []int{360, 1280} {
				resize(width, 900)
				p.Settle()
				require.Equal(t, float64(width), p.Eval("document.documentElement.scrollWidth"), "it is too wide")
				p.Keep(fmt.Sprintf("%s-%d.png", name, width))
			}
			require.Empty(t, p.Complaints())
			if name == "class" || name == "student" {
				require.True(t, strings.HasPrefix(p.Print(name+".pdf"), "%PDF-"))
			}
			paper := p.Eval("getComputedStyle(document.body).backgroundColor")
			dark := []map[string]string{{"name": "prefers-color-scheme", "value": "dark"}}
			p.Do("Emulation.setEmulatedMedia", map[string]any{"features": dark})
			require.NotEqual(t, paper, p.Eval("getComputedStyle(document.body).backgroundColor"), "it has a dark mode")
			p.Keep(name + "-dark.png")
			// A sheet of paper is 794 pixels wide.
			p.Do("Emulation.setEmulatedMedia", map[string]any{"media": "print"})
			resize(794, 1123)
			require.Equal(t, 794.0, p.Eval("document.documentElement.scrollWidth"), "the paper is too narrow")
		})
	}
}
