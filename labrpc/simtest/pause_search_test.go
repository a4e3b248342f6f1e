package simtest_test

import (
	"os/exec"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	"distlabs/labrpc/explore"
	"distlabs/labrpc/order"
	"distlabs/labrpc/tool/testprocess"
)

// pausing returns a process for a test in testdata/pitfalls in which goroutines stop.
func pausing(t *testing.T, test string) *testprocess.Process {
	if _, err := exec.LookPath("go"); err != nil || labrpc.RaceEnabled {
		t.Skip("needs the go command, and there are no pauses under the race detector")
	}
	bin := programOf(t)
	p := &testprocess.Process{Test: test, Binary: bin, Dir: t.TempDir()}
	t.Cleanup(p.Stop)
	return p
}

// A test fails with pauses at several places, but only those between the two critical sections matter. The
// search also finds them if the first run passes.
func TestSuspectsAreBetweenTheSections(t *testing.T) {
	p := pausing(t, "TestTwoSections")
	failures := 0
	for seed := uint64(1); seed <= 20; seed++ {
		a, err := p.Ask(order.Request{Seed: seed, Script: true, Pauses: true, Shrink: 1000})
		require.NoError(t, err)
		if a.Scripted == nil {
			require.Empty(t, a.Stops)
			continue
		}
		failures++
		require.Len(t, a.Stops, 1)
		require.Regexp(t, `after Unlock at node.go:30|before Lock at node.go:38`, a.Stops[0])
	}
	require.Greater(t, failures, 10)
}

// After an abandoned run, the reply has the places of the last failure, and the process makes no other run.
func TestSuspectsEndWithAnAbandonedRun(t *testing.T) {
	failing := pausing(t, "TestTwoSections")
	for seed := uint64(1); seed <= 100; seed++ {
		first, err := failing.Ask(order.Request{Seed: seed, Script: true, Pauses: true})
		require.NoError(t, err)
		places := make(map[string]bool)
		for _, step := range first.Steps {
			if step.Kind == explore.Pause {
				places[step.Method] = true
			}
		}
		if first.Scripted == nil || len(places) < 2 {
			continue
		}
		hanging := pausing(t, "TestTwoSectionsAndAHang")
		a, err := hanging.Ask(order.Request{Seed: seed, Script: true, Pauses: true, Shrink: 1000})
		require.NoError(t, err)
		require.Empty(t, a.Crash)
		require.True(t, a.Last)
		require.NotEmpty(t, a.Stops)
		return
	}
	t.Fatal("no run has failed with pauses at several places")
}
