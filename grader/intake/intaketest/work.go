package intaketest

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// A Work is a git working tree in which a test creates commits.
type Work struct {
	Dir string
	t   *testing.T
}

// NewWork creates an empty repository. It skips the test if git is not installed.
func NewWork(t *testing.T) *Work {
	t.Helper()
	if _, err := exec.LookPath("git"); err != nil {
		t.Skip("git is not installed")
	}
	w := &Work{t.TempDir(), t}
	w.Git("init", "-q", "-b", "main")
	return w
}

// Git runs git in the repository and returns its output.
func (w *Work) Git(args ...string) string {
	w.t.Helper()
	options := []string{"-c", "user.name=Ada", "-c", "user.email=ada@example.org", "-C", w.Dir}
	cmd := exec.Command("git", append(options, args...)...)
	cmd.Env = append(os.Environ(), "GIT_CONFIG_GLOBAL=/dev/null", "GIT_CONFIG_NOSYSTEM=1")
	out, err := cmd.CombinedOutput()
	require.NoError(w.t, err, "git %v: %s", args, out)
	return strings.TrimSpace(string(out))
}

// Commit commits files on a day of November 2026, and returns the commit's hash.
func (w *Work) Commit(day int, files map[string]string) string {
	w.t.Helper()
	Write(w.t, w.Dir, files)
	w.Git("add", "-A")
	at := time.Date(2026, 11, day, 12, 0, 0, 0, time.UTC).Format(time.RFC3339)
	w.t.Setenv("GIT_COMMITTER_DATE", at)
	w.t.Setenv("GIT_AUTHOR_DATE", at)
	w.Git("commit", "-q", "-m", "work")
	return w.Git("rev-parse", "HEAD")
}

// Bare creates a bare clone of the repository and returns its path.
func (w *Work) Bare() string {
	w.t.Helper()
	at := filepath.Join(w.t.TempDir(), "ada.git")
	w.Git("clone", "-q", "--bare", "--no-local", w.Dir, at)
	return at
}
