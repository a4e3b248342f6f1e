package simtest_test

import (
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/result"
)

// The grader and the lab command read run.json. A change of its format needs a new
// ResultSchema.
func TestTheFormOfAResult(t *testing.T) {
	for name, test := range map[string]string{
		"passed":     "TestLeak",
		"stalled":    "TestLockOverSleep",
		"violation":  "TestCheckerBeforeStall",
		"afterwards": "TestJudgedAfterwards",
		"undecided":  "TestUndecided",
		"late":       "TestLate",
	} {
		p := start(t, "^"+test+"$")
		data, err := os.ReadFile(p.file(t, result.File))
		require.NoError(t, err)
		text := regexp.MustCompile(`"(real|used)_ns": \d+`).ReplaceAllString(string(data), `"${1}_ns": 0`)
		text = regexp.MustCompile(`"race": true`).ReplaceAllString(text, `"race": false`)
		text = regexp.MustCompile(`"hash": "[0-9a-f]{16}"`).ReplaceAllString(text, `"hash": "0123456789abcdef"`)
		compare(t, filepath.Join("testdata", "result", name+".json"), text)
	}
}

func TestReadResult(t *testing.T) {
	r, err := result.Read(filepath.Join("testdata", "result", "violation.json"))
	require.NoError(t, err)
	require.Equal(t, "AtMostOneLine", r.Failure.Rule)
	require.Equal(t, result.Violation, r.Failure.Cause)
	require.Equal(t, []int{1}, r.Failure.Nodes)
	require.Equal(t, result.StoppedClock, r.Notes[0].Rule)

	dir := t.TempDir()
	for text, want := range map[string]string{
		`{"schema":`:      "",
		`{"schema": 100}`: "schema 100",
		`[]`:              "",
	} {
		path := filepath.Join(dir, "run.json")
		require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
		_, err := result.Read(path)
		require.ErrorContains(t, err, want)
		require.ErrorContains(t, err, path)
	}
	_, err = result.Read(filepath.Join(dir, "none.json"))
	require.ErrorIs(t, err, os.ErrNotExist)
}
