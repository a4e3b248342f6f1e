package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/review/record"
	"distlabs/grader/runner/runnertest"
)

// The command and the path that a replay prints can be used after it.
func TestOutputOfAReplay(t *testing.T) {
	r := parseCommand[replayCommand](t,
		strings.Fields("replay -lab lab0-toy -test TestGreets0B -seed 7 -race class/ada")...)
	got := r.printed("    it does not greet\n"+
		"    reproduce:  go run ./labrpc/cmd/lab replay lab0-toy TestGreets0B -seed 7\n"+
		"    trace:      /tmp/grader-1/left/_artifacts/5/trace.html\n--- FAIL\n", "/tmp/grader-1/left")
	require.Equal(t, "    it does not greet\n"+
		"    reproduce:  "+r.String()+"\n"+
		"    trace:      out/replay/_artifacts/5/trace.html\n--- FAIL\n", got)
}

// rerun repeats a run under the same conditions, such as the race detector. The script rerun runs the command.
func TestRerunKnowsHowARunWasMade(t *testing.T) {
	lab := &runnertest.Toy(t).Labs[0]
	lab.Mix = marks.Mix{Race: 1, Of: 2} // the second run and the last one, which fails
	const hand = "class/ada"
	out := reportOn(t, lab, gradeFor(lab, "ada", hand, "TestCountsForTwo0A"), gradeFor(lab, "grace", hand))
	grades, err := record.ReadGrades(out)
	require.NoError(t, err)
	ada, err := record.Find(grades, "ada")
	require.NoError(t, err)
	failed, err := ada.ScoreOf("TestCountsForTwo0A")
	require.NoError(t, err)
	first, err := replayFor(ada, lab, failed.Test, 0, fourRuns)
	require.NoError(t, err)
	require.Equal(t, failed.Evidence[0].Again, first.String())
	require.Contains(t, first.String(), " -race -processors 2 ")

	grace, err := record.Find(grades, "grace")
	require.NoError(t, err)
	for run := range 4 {
		test, err := lab.Test("TestCountsUp0A")
		require.NoError(t, err)
		want := fourRuns.Config(lab, test, run)
		got, err := replayFor(grace, lab, test.Name, want.Seed, fourRuns)
		require.NoError(t, err)
		require.Equal(t, want.Plain(), got.config())
	}

	// The test has fewer runs today than in the report.
	test := &lab.Parts[0].Tests[0]
	last := fourRuns.Config(lab, *test, 3)
	test.Cases = 5
	got, err := replayFor(grace, lab, test.Name, last.Seed, fourRuns)
	require.NoError(t, err)
	require.Equal(t, last.Plain(), got.config())
}
