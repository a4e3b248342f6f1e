package simtest

import (
	"os"
	"path/filepath"
	"runtime/debug"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestADebuggerIsDetected(t *testing.T) {
	status := filepath.Join(t.TempDir(), "status")
	require.False(t, debugged(status), "other systems have no such file")
	require.NoError(t, os.WriteFile(status, []byte("Name:\ttest\nPid:\t7\nTracerPid:\t0\nUid:\t1\n"), 0o644))
	require.False(t, debugged(status))
	require.NoError(t, os.WriteFile(status, []byte("Name:\ttest\nPid:\t7\nTracerPid:\t41\nUid:\t1\n"), 0o644))
	require.True(t, debugged(status))

	*budgetFlag = "real=1s"
	defer func() { *budgetFlag = "" }()
	require.False(t, debugged(status), "the limits of the grader remain")
	*debugFlag = true
	defer func() { *debugFlag = false }()
	require.True(t, debugged(status))
}

func TestADebugBuildIsDetected(t *testing.T) {
	require.True(t, isDebugBuild(filepath.Join("lab1-clocks", "__debug_bin2718.exe"), nil))
	require.True(t, isDebugBuild("debug.test", []debug.BuildSetting{{Key: "-gcflags", Value: "all=-N -l"}}))
	require.False(t, isDebugBuild("clocks.test", []debug.BuildSetting{{Key: "-gcflags", Value: "-m"}}))
}
