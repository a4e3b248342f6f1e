package computer

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// The answer must not depend on whether package runtime/cgo needs a C compiler.
func TestCgoNeedsACompiler(t *testing.T) {
	if _, err := exec.LookPath("gcc"); err != nil || runtime.GOOS != "linux" {
		t.Skip("needs gcc and a shell")
	}
	t.Setenv("CGO_ENABLED", "1")
	t.Setenv("CC", "gcc")
	require.True(t, tryCgo())
	t.Setenv("CC", "false")
	require.False(t, tryCgo())
	t.Setenv("CC", "gcc")
	t.Setenv("CGO_ENABLED", "0")
	require.False(t, tryCgo())
}

// An untested Go is not offered as the cause of an error in the student's files.
func TestBuildErrorPointsOutAnUntestedGo(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("needs a shell")
	}
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "go"), []byte("#!/bin/sh\necho $VERSION\n"), 0o755))
	t.Setenv("PATH", dir)
	for output, advises := range map[string]bool{
		"lab5-kvraft/server.go:3:1: undefined: x":               false,
		"# distlabs/lab4-raft\nlab4-raft/a.go:3:1: wrong":       false,
		"project/commit.go:3:1: undefined: x":                   false,
		"labrpc/network.go:3:1: undefined: x":                   true,
		"lab4-raft/rafttest/cluster.go:3:1: undefined: x":       true,
		"link: labrpc: invalid reference to runtime.getg":       true,
		"/go/pkg/mod/golang.org/x/sys@v1/unix/a.go:3:1: broken": true,
	} {
		t.Setenv("VERSION", "go1.99.0")
		text := BuildError("project", "", output).Error()
		require.Equal(t, advises, strings.HasSuffix(text, HowToSwitch()), text)
		t.Setenv("VERSION", Tested)
		require.NotContains(t, BuildError("project", "", output).Error(), "GOTOOLCHAIN")
	}
}
