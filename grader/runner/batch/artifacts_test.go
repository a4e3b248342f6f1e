package batch

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/runner/store"
)

// The second seed runs last, because it uses the race detector. The report still shows its failure.
func TestTheFailureThatTheReportShowsKeepsItsDiagram(t *testing.T) {
	db, err := store.Open(t.Context(), filepath.Join(t.TempDir(), "grader.db"), store.Work)
	require.NoError(t, err)
	defer db.Close()
	w := &chunkWork{Runner: &Runner{Store: db}, task: &Task{Labs: []marks.Lab{{}}}}
	failure := marks.Failure{Cause: marks.CauseViolation, Rule: "Counts", Short: []string{"a short run"}}
	failure.Trace = filepath.Join(t.TempDir(), "trace.html")
	require.NoError(t, os.WriteFile(failure.Trace, []byte("a diagram"), 0o644))
	made := map[int]marks.Outcome{0: {}, 3: {Verdict: marks.Fail, Failures: []marks.Failure{failure}}}
	for number, isShown := range map[int]bool{1: true, 4: false} {
		var o marks.Outcome
		o.Fail(failure)
		require.NoError(t, w.keepArtifacts(t.Context(), marks.Run{Number: number}, &o, made))
		require.Equal(t, isShown, o.Failures[0].Trace != "", number)
	}
}

func TestASkippedBonusPartKeepsNoDiagram(t *testing.T) {
	db, err := store.Open(t.Context(), filepath.Join(t.TempDir(), "grader.db"), store.Work)
	require.NoError(t, err)
	defer db.Close()
	part := func(name string, isBonus bool) marks.Part {
		return marks.Part{Name: name, Bonus: isBonus, Tests: []marks.Test{{Name: "Test" + name}}}
	}
	lab := marks.Lab{Parts: []marks.Part{part("0A", false), part("0B", true), part("0C", true)}}
	w := &chunkWork{Runner: &Runner{Store: db}, task: &Task{Labs: []marks.Lab{lab}, Unwritten: []string{"0A", "0B"}}}
	failure := marks.Failure{Cause: marks.CauseAssert, Trace: filepath.Join(t.TempDir(), "trace.html")}
	require.NoError(t, os.WriteFile(failure.Trace, []byte("a diagram"), 0o644))
	for test, isKept := range map[string]bool{"Test0A": true, "Test0B": false, "Test0C": true} {
		var o marks.Outcome
		o.Fail(failure)
		require.NoError(t, w.keepArtifacts(t.Context(), marks.Run{Test: marks.Test{Name: test}}, &o, nil))
		require.Equal(t, isKept, o.Failures[0].Trace != "", test)
	}
}
