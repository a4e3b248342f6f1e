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
