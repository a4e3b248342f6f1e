package grading

import (
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/deadline"
	"distlabs/grader/runner/runnertest"
)

// The names in grading.json stay, because earlier versions have written them. The file has absolute paths, and only the
// options that another command needs.
func TestStoredOptions(t *testing.T) {
	t.Chdir(t.TempDir())
	kept := State{
		Options: Options{
			Lab:         "lab0-toy",
			Parts:       []string{"0A"},
			Runs:        3,
			Out:         "out",
			Race:        true,
			All:         true,
			Salt:        "secret",
			Jobs:        7,
			Roster:      "class.csv",
			BrokenAgain: true,
			Dates:       deadline.Dates{Deadline: "2026-11-30", Extensions: "late.csv"},
			Paths:       []string{"class"},
			DB:          "grader.db",
			Batch:       "name",
		},
		Over:    true,
		LeftOut: []string{"essay.pdf"},
		When:    time.Date(2026, 12, 1, 8, 0, 0, 0, time.UTC),
		Sandbox: "bubblewrap",
		Stopped: true,
	}
	require.NoError(t, kept.Write())
	abs := func(name string) string {
		path, err := filepath.Abs(name)
		require.NoError(t, err)
		return path
	}
	text := runnertest.ReadText(t, "out/grading.json")
	require.JSONEq(t, `{
		"lab": "lab0-toy", "parts": ["0A"], "runs": 3, "race": true, "all": true, "salt": "secret",
		"paths": ["`+abs("class")+`"],
		"db": "`+abs("grader.db")+`",
		"location": {"folder": "`+abs("out")+`"},
		"roster": "`+abs("class.csv")+`",
		"dates": {"deadline": "2026-11-30", "extensions": "`+abs("late.csv")+`"},
		"over": true, "left_out": ["essay.pdf"],
		"when": "2026-12-01T08:00:00Z", "sandbox": "bubblewrap", "stopped": true
	}`, text)
	read, err := Read("out")
	require.NoError(t, err)
	require.Equal(t, Database(abs("grader.db")), read.DB)
	require.Equal(t, "out", read.Out)

	for _, address := range []Database{"postgres://staff:password@db/grades", "postgresql://db/grades"} {
		kept.DB = address
		require.NoError(t, kept.Write())
		text := runnertest.ReadText(t, "out/grading.json")
		require.NotContains(t, text, "postgres")
		require.NotContains(t, text, `"db"`)
	}
}
