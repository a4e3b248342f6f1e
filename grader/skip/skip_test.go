package skip

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// Stubs are untouched until one of them is changed. A reference solution contains no stubs.
func TestUntouched(t *testing.T) {
	write := func(name, text string) { require.NoError(t, os.WriteFile(name, []byte(text), 0o644)) }
	git := func(args ...string) {
		author := []string{"-c", "user.name=x", "-c", "user.email=x@example.org"}
		out, err := exec.Command("git", append(author, args...)...).CombinedOutput()
		require.NoError(t, err, string(out))
	}
	t.Chdir(t.TempDir())
	t.Setenv("GIT_CEILING_DIRECTORIES", os.TempDir())
	config := filepath.Join(t.TempDir(), "gitconfig")
	write(config, "[status]\nbranch = true\nshowUntrackedFiles = all\n[color]\nui = always\n") // these must not matter
	t.Setenv("GIT_CONFIG_GLOBAL", config)
	write("one_test.go", "package x // Your code here\n")
	write("one.go", "package x\n")
	require.False(t, untouched(), "there is no stub")
	write("two.go", "package x\n\n// Your code here (1A).\n")
	require.True(t, untouched())

	git("init", "-q")
	git("add", ".")
	git("commit", "-q", "-m", "stubs")
	require.True(t, untouched())
	write("one_test.go", "package x\n")
	require.True(t, untouched(), "only a test was changed")
	write("one.go", "package x\n\nfunc f() {}\n")
	require.False(t, untouched())
}
