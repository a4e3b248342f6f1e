package goversion

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/tool/computer"
)

// future returns the Go of this test under a version that is not tested, and counts how often it is tried.
func future(t *testing.T, tries *int, env ...string) Go {
	if testing.Short() || runtime.GOOS != "linux" {
		t.Skip("compiles programs, and uses the commands and the cache folder of Linux")
	}
	root, err := filepath.Abs("../../..")
	require.NoError(t, err)
	cache, err := exec.Command("go", "env", "GOCACHE").Output()
	require.NoError(t, err)
	t.Setenv("GOCACHE", strings.TrimSpace(string(cache)))
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	command := func(ctx context.Context, args ...string) *exec.Cmd {
		if args[0] == "env" {
			return exec.CommandContext(ctx, "printf", `go1.99.0\n\nlinux\namd64\n`)
		}
		cmd := computer.Go(ctx, root, args...)
		cmd.Env = append(cmd.Environ(), env...)
		return cmd
	}
	return Go{Root: root, Command: command, Flags: []string{"-tags=grader"}, Begin: func(string) { *tries++ }}
}

// The Go that runs this test passes all checks. Its success is kept.
func TestTry(t *testing.T) {
	tries := 0
	g := future(t, &tries)
	for range 2 {
		require.NoError(t, g.Try(t.Context(), false))
		require.Equal(t, 1, tries)
	}
	if err := computer.TryRaceDetector(t.Context(), g.Command); err != nil {
		t.Skip("the race detector is not available:", err)
	}
	for range 2 {
		require.NoError(t, g.Try(t.Context(), true))
		require.Equal(t, 2, tries)
	}
}

// Without a C compiler, the version has neither failed nor passed.
func TestTryWithoutCCompiler(t *testing.T) {
	tries := 0
	g := future(t, &tries, "CC="+filepath.Join(os.TempDir(), "no-such-compiler"), "CGO_ENABLED=1")
	for range 2 {
		err := g.Try(t.Context(), true)
		require.ErrorContains(t, err, "the race detector is not available")
		require.False(t, errors.As(err, new(*Failure)))
	}
	require.Equal(t, 2, tries)
}
