package main

import (
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/class"
	"distlabs/grader/decision"
	"distlabs/grader/disk"
	"distlabs/grader/handin"
	"distlabs/grader/marks"
	"distlabs/grader/report"
	"distlabs/labrpc/trace"
)

// largeClass is the number of submissions in the report of largeReport.
const largeClass = 300

// mistakes are the stored runs of mutants in testdata/failures. Each student whose number is a multiple of every has
// the mistake.
var mistakes = []struct {
	run   string
	every int
}{
	{"late-votes", 10},
	{"old-entry-committed", 3},
	{"no-consistency-check", 14},
	{"old-snapshot", 4},
	{"vote-not-saved", 7},
	{"joint-majority", 20},
}

// storedFailure returns the test and the failure of a stored run, with a diagram of today.
func storedFailure(t *testing.T, run string) (test string, f marks.Failure) {
	file, err := os.Open(filepath.Join("testdata", "failures", run+".jsonl"))
	require.NoError(t, err)
	defer file.Close()
	tr, err := trace.Read(file)
	require.NoError(t, err)
	v := tr.Events[slices.IndexFunc(tr.Events, func(e trace.Event) bool { return e.Kind == trace.Violation })]
	f = marks.Failure{
		Cause: marks.CauseViolation,
		Rule:  v.Key,
		Text:  v.Text,
		At:    v.At,
		Trace: filepath.Join(t.TempDir(), "trace.html"),
	}
	draw := func(w io.Writer) error { return trace.WriteHTML(w, tr, trace.HTMLOptions{}) }
	require.NoError(t, disk.Create(f.Trace, draw))
	test, _, _ = strings.Cut(tr.Header.Test, "/")
	return test, f
}

// largeReport writes the report on a class of 300 in lab 4, from the stored runs and without running a test. To be
// quick, it writes the folders of only the first students.
//
// Student 2 has withheld points, each 25th submission is late, each 37th does not compile, and two more students on
// the roster have not submitted. Some of the students without a mistake have not written all parts.
func largeReport(t *testing.T, folders int) *report.Report {
	course := theCourse(t)
	lab, err := marks.FindLab(course.Labs, "lab4-raft")
	require.NoError(t, err)
	r, err := class.NewReport(course, lab, class.Options{Out: t.TempDir(), Runs: 1})
	require.NoError(t, err)
	r.When = time.Date(2026, 1, 2, 3, 4, 0, 0, time.UTC)
	r.Sandbox = "sandbox"
	code, err := course.Reference(lab)
	require.NoError(t, err)
	paths := make(map[string]string)
	for name := range maps.Keys(code) {
		paths[name] = name
	}

	passed := make(marks.Results)
	for test := range lab.Tests() {
		passed[test.Name] = slices.Repeat([]marks.Outcome{{Verdict: marks.Pass}}, r.Plan.RunsOf(test))
	}
	failed := make([]marks.Results, len(mistakes))
	for i, m := range mistakes {
		test, f := storedFailure(t, m.run)
		failed[i] = marks.Results{test: {{Verdict: marks.Fail, Failures: []marks.Failure{f}}}}
	}

	stub := marks.Failure{Cause: marks.CauseViolation, Rule: "LeaderElected", Text: "no server is the leader"}

	var grades []*marks.Grade
	for n := 1; n <= largeClass; n++ {
		results := maps.Clone(passed)
		written := []int{4, 6, 2, 4, 3, 5, 1, 4, 3}[n%9] // the number of parts
		for i, m := range mistakes {
			if n%m.every == 0 {
				maps.Copy(results, failed[i])
				written = len(lab.Parts)
			}
		}
		for _, part := range lab.Parts[written:] {
			for _, test := range part.Tests {
				results[test.Name] = []marks.Outcome{{Verdict: marks.Fail, Failures: []marks.Failure{stub}}}
			}
		}
		if n == 2 {
			var broken marks.Outcome
			broken.Break("this machine was too busy")
			results["TestInitialElection4A"] = []marks.Outcome{broken}
		}
		var trouble *marks.Trouble
		if n%37 == 0 {
			results = nil
			trouble = &marks.Trouble{Cause: marks.CauseCompile, Text: "the code does not compile"}
		}
		g := marks.Score(lab, &handin.Submission{Student: studentName(n), Paths: paths}, r.Plan, nil, results, trouble)
		for i := written; i < len(g.Parts); i++ {
			g.Parts[i].Stubs = true
		}
		g.Code = code
		g.HandIn = "class/" + g.Student
		g.AddCommands()
		if n%25 == 0 {
			g.BeLate(&marks.Lateness{HandedIn: "2026-01-01T14:00:00Z", Late: true, Cost: 10, Says: "2 h late."})
		}
		if n <= folders {
			require.NoError(t, r.Student(g))
		}
		grades = append(grades, g)
	}
	r.Roster = rosterOf(t, largeClass+2)
	require.NoError(t, r.Class(grades))
	return r
}

func studentName(n int) string { return fmt.Sprintf("student-%03d", n) }

func rosterOf(t *testing.T, students int) *decision.Roster {
	text := "student\n"
	for n := 1; n <= students; n++ {
		text += studentName(n) + "\n"
	}
	file := filepath.Join(t.TempDir(), "roster.csv")
	require.NoError(t, os.WriteFile(file, []byte(text), 0o644))
	roster, err := decision.ReadRoster(file)
	require.NoError(t, err)
	return roster
}
