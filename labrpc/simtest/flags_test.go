package simtest_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	"distlabs/labrpc/result"
	"distlabs/labrpc/trace"
)

func readTrace(t *testing.T, path string) trace.Trace {
	t.Helper()
	f, err := os.Open(path)
	require.NoError(t, err)
	defer f.Close()
	tr, err := trace.Read(f)
	require.NoError(t, err)
	return tr
}

// The same seed gives the same run, including the random numbers of math/rand.
func TestASeedRepeats(t *testing.T) {
	dir := t.TempDir()
	runs := make(map[string]*result.Result)
	traces := make(map[string]trace.Trace)
	for name, args := range map[string][]string{
		"default": nil, "again": nil, "seven": {"-sim.seed=7"}, "seven again": {"-sim.seed=7"},
		"seven watched": {"-sim.seed=7", "-sim.watch"},
	} {
		path := filepath.Join(dir, name+".jsonl")
		p := start(t, "^TestHealthy$", append(args, "-sim.trace="+path)...)
		require.Zero(t, p.exit, p.out+p.errs)
		runs[name], traces[name] = p.result(t), readTrace(t, path)
	}
	require.Equal(t, runs["default"].Hash, runs["again"].Hash)
	require.Equal(t, runs["seven"].Hash, runs["seven again"].Hash)
	require.Equal(t, runs["seven"].Hash, runs["seven watched"].Hash)
	require.NotEqual(t, runs["seven"].Hash, runs["default"].Hash)
	require.EqualValues(t, 7, runs["seven"].Seed)

	drew := func(name string) string {
		for _, e := range traces[name].Events {
			if e.Kind == trace.Note {
				return e.Text
			}
		}
		t.Fatal("the run used no random number")
		return ""
	}
	require.Equal(t, drew("default"), drew("again"))
	require.Equal(t, drew("seven"), drew("seven again"))
	require.NotEqual(t, drew("seven"), drew("default"))
	require.Len(t, traces["seven"].Events, int(runs["seven"].Events),
		"-sim.trace contains all events, even if the run passes")
}

func TestABadFlagIsTold(t *testing.T) {
	for flag, want := range map[string]string{
		"-sim.seed=-1":               "-sim.seed=-1 ",
		"-sim.seed=x":                "-sim.seed=x ",
		"-sim.budget=forever":        `-sim.budget=forever: "forever"`,
		"-sim.budget=real=5":         `-sim.budget=real=5: "real=5"`,
		"-sim.budget=virtual=-1s":    `-sim.budget=virtual=-1s: "virtual=-1s"`,
		"-sim.budget=events=0":       `-sim.budget=events=0: "events=0"`,
		"-sim.trace=/no/such/folder": "-sim.trace: open /no/such/folder",
	} {
		p := start(t, "^TestHealthy$", flag)
		require.Equal(t, 1, p.exit)
		require.Contains(t, p.out, want)
		require.Less(t, strings.Count(p.out, "\n"), 8, "no further text: %s", p.out)
	}
}

// In real time only the race detector can fail a run. Failures that may depend on timing
// are notes.
func TestInRealTimeOnlyARaceFails(t *testing.T) {
	p := start(t, "^(TestMarked|TestHealthy)$", "-sim.realtime")
	require.Zero(t, p.exit, p.out+p.errs)
	require.Contains(t, p.out, "--- SKIP: TestHealthy", "it does not support real time")
	r := p.result(t)
	require.True(t, r.Passed)
	require.True(t, r.RealTime)
	require.Nil(t, r.Failure)
	require.Len(t, r.Notes, 1)
	require.Equal(t, "TooLate", r.Notes[0].Rule)
	require.Contains(t, r.Notes[0].Text, "it took 10ms")
	require.Equal(t, "TooLate", r.Ignored.Rule)
	require.FileExists(t, p.file(t, result.HTMLFile))

	p = start(t, "^TestMarkedForEver$", "-sim.realtime", "-sim.budget=real=300ms")
	require.Zero(t, p.exit, p.out+p.errs)
	r = p.result(t)
	require.True(t, r.Passed)
	require.Equal(t, result.RealBudget, r.Notes[0].Rule)

	p = start(t, "^TestMarkedRacy$", "-sim.realtime")
	r = p.result(t)
	if !labrpc.RaceEnabled {
		require.True(t, r.Passed, "there is no race detector")
		return
	}
	require.NotZero(t, p.exit)
	require.Contains(t, p.errs, "WARNING: DATA RACE")
	require.Equal(t, result.DataRace, r.Failure.Rule)
	require.Equal(t, result.Raced, r.Failure.Cause)

	r = start(t, "^TestMarkedRacy$").result(t) // in virtual time
	require.Equal(t, result.DataRace, r.Failure.Rule)
}

func TestEveryRunIsBounded(t *testing.T) {
	p := start(t, "^TestEndlessTicker$", "-sim.budget=virtual=5s")
	r := p.result(t)
	require.Equal(t, result.VirtualBudget, r.Failure.Rule)
	require.Contains(t, r.Failure.Text, "5s")
	require.InDelta(t, 5, r.Failure.At.Seconds(), 0.1)
}

// The short run needs one of the test's three actions.
func TestShrink(t *testing.T) {
	p := start(t, "^TestWritesAfterOthers$", "-sim.shrink=20000")
	short := p.result(t).Failure.Short
	require.Len(t, short, 3, "%q", short)
	require.Equal(t, "A short run that violates the same rule:", short[0])
	require.Regexp(t, `^ 1 .*node 0: write$`, short[1])
	require.Contains(t, short[2], "NothingWritten violated")
	require.Equal(t, []string{result.ShortFile}, p.result(t).Failure.Files)
	require.NotEmpty(t, p.file(t, result.ShortFile))
}
