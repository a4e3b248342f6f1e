package report

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/marks"
	"distlabs/grader/marks/markstest"
)

func TestScrub(t *testing.T) {
	for text, want := range map[string]string{
		"a toy_test.go:31:7: no such method":       "a a hidden test: no such method",
		`"\\\u003cx_test.go"`:                      `"\\\u003ca hidden test"`,
		`"\ny_test.go:3"`:                          `"\na hidden test"`,
		"raft.go:88 is mine, and so is contest.go": "raft.go:88 is mine, and so is contest.go",

		"waits at deep/x_test.go:8, in (*suite).run, for a mutex":  "waits at a hidden test, for a mutex",
		`"see \u003cx_test.go:8\n\tgrader/hidden/lab/helper.go:3"`: `"see \u003ca hidden test\n\ta hidden test:3"`,

		"called from the test at vector_test.go:40":    "called from the test",
		"meanwhile, the test was at vector_test.go:40": "meanwhile, the test was still running",

		"write at lock_test.go:8 in TestX2A.func1, read at lock.go:9 in (*Lock).Take": "write at a hidden test, " +
			"read at lock.go:9 in (*Lock).Take",
	} {
		require.Equal(t, want, string(Redact(new(marks.Grade), []byte(text))))
	}
}

// If a submission ran on the reference, only places in the student's own files remain.
func TestScrubOfARunOnOurSolutions(t *testing.T) {
	const text = `"\u003craft.go:88, in (*Raft).ticker, waits\n` +
		`write at /srv/lab4-raft/log.go:7 in (*Log).Cut, read at server.go:9 in (*Server).Get; x_test.go:3"`
	own := &marks.Grade{Base: marks.Own, Files: []string{"lab5-kvraft/server.go"}}
	require.Equal(t, strings.ReplaceAll(text, "x_test.go:3", "a hidden test"), string(Redact(own, []byte(text))))
	on := &marks.Grade{Base: marks.Reference, Files: own.Files}
	const want = `"\u003ca place in our solution, waits\n` +
		`write at a place in our solution, read at server.go:9 in (*Server).Get; a hidden test"`
	require.Equal(t, want, string(Redact(on, []byte(text))))
}

// The text remains valid JSON.
func FuzzScrubbedJSON(f *testing.F) {
	for _, seed := range []string{
		"<x_test.go", "\\<x_test.go:3", "\n\t/grader/hidden/x", "\\\\nx_test.go in \"f", "\x00\x7f_test.go",
		"&.go:0", "\n.go:1",
	} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, s string) {
		text, err := json.Marshal([]string{s, s})
		require.NoError(t, err)
		scrubbed := Redact((&marks.Grade{Base: marks.Reference}), text)
		require.True(t, json.Valid(scrubbed), "%s became %s", text, scrubbed)
	})
}

// A message about a student's own test names it, but never a hidden one.
func TestStudentsSeeTheirOwnTests(t *testing.T) {
	lab := &markstest.Toys()[0]
	rejection := &marks.Rejection{
		Cause: marks.CauseCompile,
		Text:  "no",
		Lines: []string{"secret_test.go:3:1: undefined: Add", "lab0-toy/my_test.go declares Add, but is left out"},
	}
	sub := &intake.Submission{
		Student: "ada",
		LeftOut: []marks.LeftOut{{Path: "lab0-toy/my_test.go", Why: "tests are ours"}},
	}
	grade := marks.Score(lab, sub.Submitted(), marks.Plan{Runs: 1}, nil, nil, rejection)
	grade.Warnings = rejection.Lines // if the rest compiles without the file
	shown, err := (&Disclosure{Lab: lab}).ForStudent(grade)
	require.NoError(t, err)
	want := []string{"a hidden test: undefined: Add", rejection.Lines[1]}
	require.Equal(t, want, shown.Rejection.Lines)
	require.Equal(t, want, shown.Warnings)
}

// Students see why a run could not be decided, but not the errors of the grader.
func TestStudentsSeeWhyARunIsUndecided(t *testing.T) {
	lab := markstest.Toy()
	broken := func(cause marks.Cause, text, why string) []marks.Outcome {
		return []marks.Outcome{{
			Verdict:  marks.Broken,
			Failures: []marks.Failure{{Cause: cause, Rule: "R", Text: text, Why: why}},
		}}
	}
	grade := marks.Score(lab, marks.Submitted{Student: "ada"}, marks.Plan{Runs: 1}, nil, marks.Results{
		"TestCountsUp0A":     broken(marks.CauseUndecided, "more than 576 MB", "Look for a list."),
		"TestCountsForTwo0A": broken(marks.CauseGrader, "3s of processor time", "The computer was too busy."),
	}, nil)
	shown, err := (&Disclosure{Lab: lab}).ForStudent(grade)
	require.NoError(t, err)
	for i, want := range []string{
		"more than 576 MB Look for a list.",
		"the grader could not reach a verdict on this run The computer was too busy.",
	} {
		e := shown.Parts[0].Tests[i].Evidence[0]
		require.Equal(t, want, e.Text+" "+e.Why)
	}
}

// The failure in a note is disclosed like any other.
func TestStudentsSeeOnlyTheRuleOfAnIgnoredFailure(t *testing.T) {
	lab := markstest.Toy()
	failure := marks.Failure{Cause: marks.CauseViolation, Rule: "R", Text: "what the test does", Trace: "trace.html"}
	grade := marks.Score(lab, marks.Submitted{Student: "ada"}, marks.Plan{Runs: 1}, nil, marks.Results{
		"TestCountsUp0A": {{Paired: true, Ignored: []marks.Failure{failure}}},
	}, nil)
	for tells, want := range map[marks.Disclosure]marks.Failure{
		marks.TellAll:  failure,
		marks.TellRule: {Cause: failure.Cause, Rule: failure.Rule},
	} {
		grade.Parts[0].Tests[0].Tells = tells
		shown, err := (&Disclosure{Lab: lab}).ForStudent(grade)
		require.NoError(t, err)
		require.Equal(t, want, shown.Parts[0].Tests[0].Notes[0].Ignored.Failure)
	}
}

// Of a run in real time, students see only a data race. The staff also sees the other failures.
func TestStudentsSeeNoNotesOfRealTime(t *testing.T) {
	lab := markstest.Toy()
	outcome := marks.Outcome{
		RunConfig: marks.RunConfig{Race: true, RealTime: true},
		Paired:    true,
		Ignored:   []marks.Failure{{Cause: marks.CauseViolation, Rule: "TooLate"}},
	}
	outcome.Fail(marks.Failure{Cause: marks.CauseRace, Rule: "DataRace"})
	results := marks.Results{"TestCountsUp0A": {outcome}}
	grade := marks.Score(lab, marks.Submitted{Student: "ada"}, marks.Plan{Runs: 1}, nil, results, nil)

	shown, err := (&Disclosure{Lab: lab}).ForStudent(grade)
	require.NoError(t, err)
	require.Empty(t, shown.Parts[0].Tests[0].Notes)
	require.Equal(t, "DataRace", shown.Parts[0].Tests[0].Evidence[0].Rule)
	require.Equal(t, grade.Points, shown.Points)
	require.Equal(t, "TooLate", grade.Parts[0].Tests[0].Notes[0].Rule)
}
