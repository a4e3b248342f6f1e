package sandbox

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/ci"
)

func init() {
	// try prints what the box allows.
	acts["try"] = func() {
		starts := func(flags uintptr) bool {
			child := exec.Command(os.Args[0])
			child.Env = []string{"SANDBOX_TEST_AS=shout"}
			child.SysProcAttr = &syscall.SysProcAttr{Cloneflags: flags}
			return child.Run() == nil
		}
		fmt.Println("user namespace:", starts(syscall.CLONE_NEWUSER))
		fmt.Println("child:", starts(0))
		fmt.Println("2 MB in /tmp:", os.WriteFile("/tmp/file", make([]byte, 2<<20), 0o644) == nil)
	}
	acts["limits"] = func() {
		if err := syscall.Setrlimit(syscall.RLIMIT_NOFILE, &syscall.Rlimit{Cur: 100, Max: 100}); err != nil {
			panic(err)
		}
		for _, l := range (Box{Shares: Shares{File: 500, Files: 256}}).limits(0) {
			fmt.Println(l.Name, l.Value)
		}
	}
}

// standIn replaces bwrap by a shell script.
func standIn(t *testing.T, script string) {
	t.Helper()
	// Other users cannot access the folders below t.TempDir.
	dir, err := os.MkdirTemp("", "sandbox-test-")
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, os.RemoveAll(dir)) })
	require.NoError(t, os.Chmod(dir, 0o755))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "bwrap"), []byte("#!/bin/sh\n"+script), 0o755))
	t.Setenv("PATH", dir+string(os.PathListSeparator)+os.Getenv("PATH"))
}

// Older versions of bubblewrap get other options, which restrict the process in the same way. The
// stand-ins refuse the options that those versions do not have, and start the installed version.
func TestOlderBubblewrap(t *testing.T) {
	installed, err := exec.LookPath("bwrap")
	if err != nil {
		ci.Skip(t, "bubblewrap is not installed")
	}
	if _, err := Find(t.Context(), "bubblewrap"); err != nil {
		ci.Skip(t, "bubblewrap does not work here: %v", err)
	}
	program, box, dir := boxOfOurs(t)
	for version, lacks := range map[string]string{
		"0.4.1":        "--perms|--size|--disable-userns",
		"0.6.1":        "--size|--disable-userns",
		"0.7.0-1.el9":  "--disable-userns",
		"0.8.0":        "--overlay",
		"of my own":    "--overlay",
		"0.11.0+dirty": "--not-a-security-boundary",
	} {
		t.Run(version, func(t *testing.T) {
			standIn(t, fmt.Sprintf(`[ "$*" = --version ] && { echo "bubblewrap %s"; exit; }
for option; do
	case $option in
	--) break ;;
	%s) echo "bwrap: Unknown option $option" >&2; exit 1 ;;
	esac
done
exec %s "$@"
`, version, lacks, installed))
			s, err := Find(t.Context(), "bubblewrap")
			require.NoError(t, err)
			require.Equal(t, "bubblewrap "+version, s.Tier())
			cmd := exec.Command(program)
			cmd.Env = []string{"SANDBOX_TEST_AS=try"}
			p, err := RunIn(t.Context(), s, cmd, box, Limits{Real: time.Minute, Output: 1000}, dir)
			require.NoError(t, err)
			require.Equal(t, "user namespace: false\nchild: true\n2 MB in /tmp: false\n", p.Stdout, p.Stderr)
		})
	}
}

// The diagnosis names the cause and the error of bubblewrap.
func TestBubblewrapThatRefuses(t *testing.T) {
	const nesting = "nesting depth or /proc/sys/user/max_*_namespaces exceeded (ENOSPC)"
	for complaint, cause := range map[string]Cause{
		"Unknown option --unshare-all":              OldBubblewrap,
		"Creating new namespace failed: " + nesting: NoNamespacesLeft,
		"Something else":                            UnknownCause,
	} {
		standIn(t, fmt.Sprintf(`[ "$*" = --version ] && { echo "bubblewrap 0.9.0"; exit; }
echo "bwrap: %s" >&2
exit 1
`, complaint))
		_, err := Find(t.Context(), "bubblewrap")
		var none *Unavailable
		require.ErrorAs(t, err, &none)
		require.Equal(t, cause, none.Cause, complaint)
		require.ErrorContains(t, err, complaint)
	}
}

// The limits of a box are never above the grader's own hard limits.
func TestLimitsOfABox(t *testing.T) {
	p, err := Run(t.Context(), as("limits"), Limits{Real: time.Minute, Output: 1000})
	require.NoError(t, err)
	require.Equal(t, "core 0\nfsize 500\nnofile 100\n", p.Stdout)
}
