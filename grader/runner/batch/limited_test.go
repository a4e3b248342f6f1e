package batch

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/runner/runnertest"
)

// A test without all of its runs passes only if enough of them did.
func TestCredit(t *testing.T) {
	lab := taskOf(1).lab()
	lab.Parts[1].Needs = nil
	lab.Parts[0].Tests[0].RealTime = true // of four runs, only the last one is under the race detector
	pass := marks.Outcome{Verdict: marks.Pass}
	fail := marks.Outcome{Verdict: marks.Fail, Failures: []marks.Failure{{Cause: marks.CauseViolation, Rule: "X"}}}
	broken := marks.Outcome{Verdict: marks.Broken, Failures: []marks.Failure{{Cause: marks.CauseGrader}}}
	race := marks.Outcome{Verdict: marks.Fail, Failures: []marks.Failure{{Cause: marks.CauseRace, Rule: "DataRace"}}}
	some := func(n int) (all []marks.Outcome) {
		for range n {
			all = append(all, pass)
		}
		return all
	}
	for _, tc := range []struct {
		name string
		runs int // planned
		made []marks.Outcome
		want marks.Verdict
	}{
		{"no run", 10, nil, marks.Skipped},
		{"too few runs", 10, some(4), marks.Skipped},
		{"half of the runs", 10, some(5), marks.Pass},
		{"half of the runs, and one without a verdict", 10, append(some(4), broken), marks.Skipped},
		{"a run failed", 10, append(some(2), fail), marks.Fail},
		{"half of the runs, but none under the race detector", 4, some(3), marks.Skipped},
		{"all runs", 4, some(4), marks.Pass},
		{"a data race", 10, append(some(4), race), marks.Fail},
	} {
		t.Run(tc.name, func(t *testing.T) {
			g := &Grading{Lab: lab, Plan: marks.Plan{Runs: tc.runs}}
			grade := g.credit(marks.Score(lab, marks.Submitted{}, g.Plan, nil, marks.Results{"TestX": tc.made}, nil))
			test := grade.Parts[0].Tests[0]
			require.Equal(t, tc.want, test.Verdict, test.Remark)
			points := 0
			if tc.want == marks.Pass {
				points = 1
			}
			require.Equal(t, []int{points, points, points}, []int{test.Points, grade.Parts[0].Points, int(grade.Points)})
		})
	}
}

// If data races cost points of the part, a test with one is decided like one that passes.
func TestCreditAfterADataRace(t *testing.T) {
	lab := taskOf(1).lab()
	lab.RaceCost, lab.Parts[0].Tests[0].Points = 20, 9
	race := marks.Outcome{Verdict: marks.Fail, Failures: []marks.Failure{{Cause: marks.CauseRace, Rule: "DataRace"}}}
	for runs, want := range map[int]int{4: 0, 5: 7} {
		made := make([]marks.Outcome, runs)
		made[1] = race
		g := &Grading{Lab: lab, Plan: marks.Plan{Runs: 10}}
		grade := g.credit(marks.Score(lab, marks.Submitted{}, g.Plan, nil, marks.Results{"TestX": made}, nil))
		require.Equal(t, float64(want), grade.Points, "%d of 10 runs", runs)
		require.Equal(t, want > 0, grade.Parts[0].Races() != "")
	}
}

// SoFar is called while runs are missing. In this test the last run waits for the call.
func TestSoFar(t *testing.T) {
	skipInMakeTest(t)
	defer func(every time.Duration) { soFarEvery = every }(soFarEvery)
	soFarEvery = 10 * time.Millisecond
	course := runnertest.CopyOfToy(t)
	told := filepath.Join(course.Root, "told")
	suite := course.Path("grader/hidden/lab0-toy/toy_test.go")
	text, err := os.ReadFile(suite)
	require.NoError(t, err)
	// The run waits before it calls sim.Run, which would report a long wait as a deadlock.
	const lastTest = "func TestGreets0B(t *testing.T) {"
	waits := fmt.Sprintf(`
for _, err := os.Stat(%q); err != nil && toy.Greet("Ada") != ""; _, err = os.Stat(%[1]q) {
time.Sleep(time.Millisecond)
}`, told)
	require.Contains(t, string(text), lastTest)
	changed := strings.NewReplacer(
		lastTest, lastTest+waits,
		"\t\"testing\"\n", "\t\"testing\"\n\t\"time\"\n",
	).Replace(string(text))
	require.NoError(t, os.WriteFile(suite, []byte(changed), 0o644))
	lab := &course.Labs[0]
	lab.Limits.Real = time.Minute
	files, err := course.Reference(lab)
	require.NoError(t, err)
	dir := t.TempDir()
	for name, text := range files {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), text, 0o644))
	}
	g := &Grading{
		Course:   course,
		Lab:      lab,
		Plan:     marks.Plan{Runs: 1},
		Jobs:     1,
		Scratch:  t.TempDir(),
		Progress: format.Silent{},
	}
	// In another goroutine than the test's, require would end the grading's goroutine.
	g.SoFar = func(grade *marks.Grade) {
		assert.Equal(t, marks.Skipped, grade.Parts[1].Tests[0].Verdict)
		if grade.Points == 8 {
			assert.NoError(t, os.WriteFile(told, nil, 0o644))
		}
	}
	// If recorded runs were not found again, they would be made for ever.
	ctx, stop := context.WithTimeout(t.Context(), 3*time.Minute)
	defer stop()
	grades, err := g.Grade(ctx, []intake.Source{{Student: "ada", Path: dir}}, func(*marks.Grade) error { return nil })
	require.NoError(t, err)
	require.NoError(t, ctx.Err(), "the grading did not end")
	require.Equal(t, 10.0, grades[0].Points)
}

// The runs on the student's own files may use the whole time, unless the result on the reference
// may count.
func TestTimeOfTheBases(t *testing.T) {
	ctx, stop := context.WithTimeout(t.Context(), time.Hour)
	defer stop()
	end, _ := ctx.Deadline()
	for counts, share := range map[marks.Base]time.Duration{
		marks.Own:       time.Hour,
		marks.Better:    time.Hour / 2,
		marks.Reference: time.Hour / 2,
	} {
		g := &Grading{Lab: &marks.Lab{On: []string{"lab4"}, Counts: counts, Parts: []marks.Part{{Name: "5A"}}}}
		first, stop := g.firstContext(ctx)
		defer stop()
		at, limited := first.Deadline()
		require.True(t, limited)
		require.WithinDuration(t, end.Add(share-time.Hour), at, time.Minute)
	}
	unlimited, _ := (&Grading{Lab: &marks.Lab{On: []string{"lab4"}, Counts: marks.Better}}).firstContext(t.Context())
	require.Equal(t, t.Context(), unlimited)
}
