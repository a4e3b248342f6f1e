package simtest_test

import (
	"os/exec"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc"
	"distlabs/labrpc/cmd/support/testrun"
	"distlabs/labrpc/simtest"
)

// A test fails with pauses at several places, but only those between the two critical sections matter. The
// search also finds them if the first run passes.
func TestSuspectsAreBetweenTheSections(t *testing.T) {
	if _, err := exec.LookPath("go"); err != nil || labrpc.RaceEnabled {
		t.Skip("needs the go command, and there are no pauses under the race detector")
	}
	bin, err := program()
	require.NoError(t, err)
	p := testrun.Process{Test: "TestTwoSections", Binary: bin, Dir: t.TempDir()}
	defer p.Stop()
	failures := 0
	for seed := uint64(1); seed <= 20; seed++ {
		a, err := p.Ask(simtest.Request{Seed: seed, Script: true, Pauses: true, Shrink: 1000})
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
