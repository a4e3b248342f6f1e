package simtest_test

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/result"
)

// Each run of a row uses the next seed of its test, gives the same events as a single
// run with this seed, and appends a line to the file. Only a failed run writes other
// files.
func TestARow(t *testing.T) {
	path := filepath.Join(t.TempDir(), "row")
	p := start(t, "^(TestHealthy|TestTwoRules)$",
		"-test.count=3", "-sim.seed=TestHealthy=7,9,TestTwoRules=5,4,8", "-sim.row="+path)
	require.Equal(t, 1, p.exit, p.out+p.errs)

	row, err := result.ReadAll(path)
	require.NoError(t, err)
	seeds := make(map[string][]uint64)
	hashes := make(map[uint64]string)
	for _, r := range row {
		seeds[r.Test] = append(seeds[r.Test], r.Seed)
		require.Equal(t, r.Test == "TestHealthy", r.Passed)
		if r.Passed {
			hashes[r.Seed] = r.Hash
		} else {
			require.Contains(t, r.Failure.Again, "TestTwoRules -seed ")
		}
	}
	require.Equal(t, map[string][]uint64{"TestHealthy": {7, 9}, "TestTwoRules": {5, 4, 8}}, seeds)
	require.Equal(t, start(t, "^TestHealthy$", "-sim.seed=9").result(t).Hash, hashes[9])

	require.Contains(t, p.out, "-sim.seed has no seed for run 3 of this test")

	var left []string
	require.NoError(t, filepath.WalkDir(p.dir, func(at string, d fs.DirEntry, err error) error {
		if err == nil && d.Name() == result.File {
			r, err := result.Read(at)
			require.NoError(t, err)
			left = append(left, r.Test)
		}
		return err
	}))
	require.Equal(t, []string{"TestTwoRules", "TestTwoRules", "TestTwoRules"}, left)
}

// After an abandoned run, a seed would not repeat a run. So the process leaves the other runs to a new one.
func TestARowEndsWithAnAbandonedRun(t *testing.T) {
	path := filepath.Join(t.TempDir(), "row")
	p := start(t, "^TestRelock$", "-test.count=2", "-sim.seed=5,4", "-sim.row="+path)
	row, err := result.ReadAll(path)
	require.NoError(t, err)
	require.Len(t, row, 1)
	require.EqualValues(t, 5, row[0].Seed)
	require.Contains(t, p.out, "--- SKIP: TestRelock")
}

// The first run of a row that leaves goroutines lists them, and later runs refer to it.
// In tests where they cost points, each run lists its own.
func TestARowThatLeavesGoroutines(t *testing.T) {
	path := filepath.Join(t.TempDir(), "row")
	start(t, "^(TestLeak|TestLeakFails)$",
		"-test.count=2", "-sim.seed=TestLeak=1,2,TestLeakFails=3,4", "-sim.row="+path)
	row, err := result.ReadAll(path)
	require.NoError(t, err)
	require.Len(t, row, 4)
	const which = "node.go:28, in (*Node).worker"
	var notes []string
	for _, r := range row {
		if r.Test == "TestLeakFails" {
			require.Contains(t, strings.Join(r.Failure.Detail, " "), which)
			continue
		}
		require.Len(t, r.Notes, 1)
		require.Contains(t, r.Notes[0].Text, which)
		notes = append(notes, r.Notes[0].Text)
	}
	require.NotContains(t, notes[0], "TestLeakFails")
	require.Contains(t, notes[1], "TestLeakFails")
}

// A run does not fail because another run of the same test has failed.
func TestARowWithTwoWorlds(t *testing.T) {
	path := filepath.Join(t.TempDir(), "row")
	require.Equal(t, 1, start(t, "^TestTwoWorlds$", "-sim.row="+path).exit)
	row, err := result.ReadAll(path)
	require.NoError(t, err)
	require.Len(t, row, 2)
	require.Equal(t, "AtMostOneLine", row[0].Failure.Rule)
	require.True(t, row[1].Passed)
	require.Nil(t, row[1].Failure)
}

func TestARowThatCannotBeWritten(t *testing.T) {
	p := start(t, "^TestHealthy$", "-sim.row=/no/such/folder")
	require.Equal(t, 1, p.exit)
	require.Contains(t, p.out, "-sim.row: open /no/such/folder")
}

// The lines before an incomplete last line are valid.
func TestARowThatWasCutShort(t *testing.T) {
	path := filepath.Join(t.TempDir(), "row")
	line := `{"schema":1,"test":"TestX","seed":"7"}`
	require.NoError(t, os.WriteFile(path, []byte(line+"\n"+line[:20]), 0o644))
	row, err := result.ReadAll(path)
	require.NoError(t, err)
	require.Len(t, row, 1)
	require.EqualValues(t, 7, row[0].Seed)

	for text, want := range map[string]string{"{}\n": "uses schema 0", line + "\nno\n": "line 2 of " + path} {
		require.NoError(t, os.WriteFile(path, []byte(text), 0o644))
		_, err = result.ReadAll(path)
		require.ErrorContains(t, err, want)
	}
}

// With -sim.all, a run continues after a violation and reports all of them. The failure is the first one.
func TestAllRules(t *testing.T) {
	r := start(t, "^TestTwoRules$", "-sim.all").result(t)
	require.Equal(t, []string{"AtMostOneLine", "InOrder"}, r.Violated)
	require.Equal(t, "AtMostOneLine", r.Failure.Rule)
	require.True(t, r.Cut)
	require.Empty(t, start(t, "^TestTwoRules$").result(t).Violated)
}

// With -sim.all, the tests after a run that did not end are skipped.
func TestAllAfterAnEndlessRun(t *testing.T) {
	p := start(t, "^(TestRelock|TestHealthy|TestTwoRules|TestLeak)$", "-sim.all")
	require.Contains(t, p.out, "--- FAIL: TestRelock")
	_, after, _ := strings.Cut(p.out, "--- FAIL: TestRelock")
	require.Contains(t, after, "--- SKIP: ")
	require.NotContains(t, after, "--- PASS: ")
}
