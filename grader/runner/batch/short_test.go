package batch

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/grader/runner/runnertest"
	"distlabs/grader/runner/store"
	"distlabs/labrpc/result"
)

// A submission has one short run for each rule, also in a second grading with other runs.
func TestOneShortRunForEachRule(t *testing.T) {
	skipInMakeTest(t)
	course := runnertest.CopyOfToy(t)
	lab := &course.Labs[0]
	lab.Parts = []marks.Part{{
		Name:  "0A",
		Tests: []marks.Test{{Name: "TestCountsUp0A", Points: 1}, {Name: "TestCountsForTwo0A", Points: 1}},
	},
		{Name: "0B", Tests: []marks.Test{{Name: "TestLeavesFiles", Points: 1}}}}
	stubs, err := course.Stubs(lab)
	require.NoError(t, err)
	dir, unwritten := t.TempDir(), t.TempDir()
	for name, text := range stubs {
		begun := strings.NewReplacer("return 0", "return -1", `return ""`, `return "?"`).Replace(string(text))
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(begun), 0o644))
		require.NoError(t, os.WriteFile(filepath.Join(unwritten, name), text, 0o644))
	}
	db, err := store.Open(t.Context(), filepath.Join(t.TempDir(), "grader.db"), store.Work)
	require.NoError(t, err)
	defer db.Close()
	for _, runs := range []int{1, 2} {
		g := &Grading{
			Course:   course,
			Lab:      lab,
			Plan:     marks.Plan{Runs: runs, All: true},
			Jobs:     2,
			Scratch:  t.TempDir(),
			Progress: format.Silent{},
			Store:    db,
		}
		class := []intake.Source{{Student: "ada", Path: dir}, {Student: "bob", Path: unwritten}}
		grades, err := g.Grade(t.Context(), class, func(*marks.Grade) error { return nil })
		require.NoError(t, err)
		short := make(map[string][]int) // the numbers of lines by rule
		for _, e := range grades[0].Failures() {
			if e.Short != nil {
				short[e.Rule] = append(short[e.Rule], len(e.Short))
			}
		}
		require.Equal(t, map[string][]int{"Counts": {3}, "NothingLost": {1}}, short)
		require.NotEmpty(t, grades[1].Failures())
		for _, e := range grades[1].Failures() {
			require.Empty(t, e.Short, "a part that is not written needs no search")
		}
	}
}

// The files of a process are those of the student's code.
func TestShortRunIsUntrusted(t *testing.T) {
	failure := marks.Failure{Cause: marks.CauseViolation, Rule: "Counts"}
	resultOf := func(short ...string) string {
		text, err := json.Marshal(result.Result{
			Schema:  result.Schema,
			Failure: &result.Failure{Rule: "Counts", Short: short},
		})
		require.NoError(t, err)
		return string(text)
	}
	for _, tc := range []struct {
		name, file string
		lines      int
		diagram    bool
	}{
		{"a story", resultOf("A short run:", "1", "2"), 3, true},
		{"a sentence", resultOf("It fails in 8 of 100 repetitions."), 1, false},
		{"no short run", resultOf(), 0, false},
		{"no file", "", 0, false},
		{"no JSON", "{", 0, false},
		{"a run that passed", `{"schema": 1, "passed": true}`, 0, false},
		{"too many lines", resultOf(strings.Split(strings.Repeat("x\n", 5000), "\n")...), mostLines + 1, true},
		{"long lines", resultOf(strings.Repeat("ä", 5000), strings.Repeat("x", 5000)), 2, true},
	} {
		t.Run(tc.name, func(t *testing.T) {
			dir := t.TempDir()
			if tc.file != "" {
				require.NoError(t, os.WriteFile(filepath.Join(dir, result.File), []byte(tc.file), 0o644))
			}
			again := failure
			again.Trace = filepath.Join(dir, result.HTMLFile)
			f := failure
			require.NoError(t, addShort(&f, &runner.Ending{Records: []*result.Result{{Failure: &again}}}))
			require.Len(t, f.Short, tc.lines)
			require.Equal(t, tc.diagram, len(f.Files) == 1)
			for _, line := range f.Short {
				require.LessOrEqual(t, len(line), longestLine+len("…"))
			}
		})
	}

	t.Run("a link", func(t *testing.T) {
		dir := t.TempDir()
		secret := filepath.Join(t.TempDir(), "run.json")
		require.NoError(t, os.WriteFile(secret, []byte(resultOf("A secret:", "1")), 0o644))
		if err := os.Symlink(secret, filepath.Join(dir, result.File)); err != nil {
			t.Skipf("this system makes no links: %v", err)
		}
		again := failure
		again.Trace = filepath.Join(dir, result.HTMLFile)
		f := failure
		require.NoError(t, addShort(&f, &runner.Ending{Records: []*result.Result{{Failure: &again}}}))
		require.Equal(t, failure, f)
	})
}

// A failure's sentence is never shown beside the picture of another run.
func TestADiagramComesFromTheSameFailure(t *testing.T) {
	first := marks.Failure{Cause: marks.CauseViolation, Rule: "Counts", Text: "it is 3", At: 5, Trace: "first"}
	for want, changes := range map[string][]func(*marks.Failure){
		"again": {func(*marks.Failure) {}},
		"first": {
			func(f *marks.Failure) { f.At++ },
			func(f *marks.Failure) { f.Text = "it is 4" },
			func(f *marks.Failure) { f.Rule = "NothingLost" },
			func(f *marks.Failure) { f.Trace = "" },
		},
	} {
		for _, change := range changes {
			f, again := first, first
			again.Trace = "again"
			change(&again)
			takeDiagram(&f, &runner.Ending{Records: []*result.Result{{Passed: true}, {Failure: &again}}})
			require.Equal(t, want, f.Trace)
		}
	}
}

// A result of an earlier version can be read.
func TestOutcomeWithoutShortRun(t *testing.T) {
	const stored = `{"Test": "TestX", "Verdict": "fail",
		"Failures": [{"cause": "violation", "rule": "Counts", "text": "no", "files": ["0a/history.html"]}]}`
	o, err := outcomeOf(store.Result{Outcome: []byte(stored)}, marks.RunConfig{})
	require.NoError(t, err)
	require.Equal(t, []marks.Failure{{
		Cause: marks.CauseViolation,
		Rule:  "Counts",
		Text:  "no",
		Files: []string{"0a/history.html"},
	}}, o.Failures)
	text, err := json.Marshal(o.Failures[0])
	require.NoError(t, err)
	require.NotContains(t, string(text), "short")
}
