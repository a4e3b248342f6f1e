package release

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/internal/disk"
)

// pushes reports whether git push succeeds with these arguments.
func (c *checkout) pushes(args ...string) bool {
	return exec.Command("git", append([]string{"-C", c.Repository.Dir, "push", "-q"}, args...)...).Run() == nil
}

// addRemote adds an empty repository as a remote, and returns its URL.
func (c *checkout) addRemote(name string) string {
	url := c.t.TempDir()
	c.do("init", "-q", "--bare", url)
	c.do("remote", "add", name, url)
	return url
}

func TestOnlyReleasesCanBePushedToStudents(t *testing.T) {
	t.Setenv("GIT_CONFIG_GLOBAL", os.DevNull)
	c := newCheckout(t)
	url := c.addRemote("students")
	c.addRemote("origin")
	c.grow(Options{})
	c.do("tag", "-a", "-m", "a term", "term")
	c.do("switch", "-q", "-c", "cleaned")
	c.do("rm", "-qr", "solutions", "grader")
	c.do("commit", "-qm", "only the history has the solutions")

	// Like many hooks, the instructor's own one finds its work by its name, in a file next to it.
	hooks := filepath.Join(c.Repository.Dir, ".git", "hooks")
	require.NoError(t, disk.WriteAll(hooks, Tree{"pre-push.sh": []byte("cat >>seen; [ ! -e veto ]\n")}))
	require.NoError(t, os.WriteFile(filepath.Join(hooks, "pre-push"), []byte("#!/bin/sh\n. \"$0.sh\"\n"), 0o755))
	for range 2 {
		require.NoError(t, c.GuardPushes(t.Context()))
	}

	for _, what := range []string{"main", "cleaned", "--all", "--tags", "--mirror"} {
		require.False(t, c.pushes("students", what), what)
	}
	require.False(t, c.pushes(url, "main"))
	require.Empty(t, c.do("ls-remote", "students"))
	require.True(t, c.pushes("students", "student:main", "student:extra"))
	require.True(t, c.pushes("students", ":extra"))
	require.True(t, c.pushes("origin", "main"))

	seen, err := os.ReadFile(filepath.Join(c.Repository.Dir, "seen"))
	require.NoError(t, err)
	require.Regexp(t, `(?s)^refs/heads/student .*\nrefs/heads/main `, string(seen))
	require.NoError(t, disk.WriteAll(c.Repository.Dir, Tree{"veto": nil}))
	require.False(t, c.pushes("origin", "student"))
}

func TestHooksElsewhereMustCallOurs(t *testing.T) {
	t.Setenv("GIT_CONFIG_GLOBAL", os.DevNull)
	c := newCheckout(t)
	hooks := t.TempDir()
	c.do("config", "core.hooksPath", hooks)
	require.NoError(t, c.GuardPushes(t.Context()), "there is no remote to protect")

	c.addRemote("students")
	c.grow(Options{})
	require.ErrorContains(t, c.GuardPushes(t.Context()), callOfHook)
	require.NoError(t, os.WriteFile(filepath.Join(hooks, "pre-push"), []byte("#!/bin/sh\n"+callOfHook+"\n"), 0o755))
	require.NoError(t, c.GuardPushes(t.Context()))
	require.False(t, c.pushes("students", "main"))
	require.True(t, c.pushes("students", "student:main"))
}
