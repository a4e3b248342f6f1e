package main

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/internal/disk"
	"distlabs/grader/release"
	"distlabs/grader/runner/runnertest"
	"distlabs/labrpc/testsupport/browsertest"
)

// A student who cloned the course with Git for Windows before it had a .gitattributes has CRLF in every file, including
// the diagram's scripts and styles. The browser must still draw it.
func TestCostlyTheDiagramIsDrawnInACloneWithCRLF(t *testing.T) {
	runnertest.Costly(t)
	b := browsertest.Open(t)
	made, err := courseOnDisk(t).Release(release.Options{Labs: []string{"lab1-clocks"}})
	require.NoError(t, err)
	delete(made.Files, ".gitattributes")

	t.Setenv("GIT_CONFIG_GLOBAL", os.DevNull)
	t.Setenv("GIT_CONFIG_NOSYSTEM", "1")
	staff, student := t.TempDir(), t.TempDir()
	require.NoError(t, disk.WriteAll(staff, made.Files))
	runIn(t, staff, "git", "init", "-q")
	runIn(t, staff, "git", "add", "-A")
	runIn(t, staff, "git", "-c", "user.name=staff", "-c", "user.email=staff@example.org", "-c", "maintenance.auto=false",
		"commit", "-q", "-m", "release")
	runIn(t, student, "git", "clone", "-q", "-c", "core.autocrlf=true", staff, ".")
	require.Contains(t, runnertest.ReadText(t, student, "labrpc/trace/page/draw.js"), "\r\n")

	lab := func(args ...string) string {
		cmd := exec.CommandContext(t.Context(), "go", append([]string{"tool", "lab"}, args...)...)
		cmd.Dir = student
		cmd.Stderr = t.Output()
		out, _ := cmd.Output() // the stubs fail their tests
		return strings.TrimSpace(string(out))
	}
	screen := lab("test", "lab1-clocks", "-run", "TestLamportRules1C", "-race=false")
	require.Contains(t, screen, "LamportRules violated")
	require.NotContains(t, screen, "\r")

	p := b.Open(t, browsertest.FileURL(lab("show", "lab1-clocks", "-html"), ""), 1200, 800)
	require.Equal(t, "yes", p.Eval("document.documentElement.dataset.drawn"))
	require.Positive(t, p.Count("#plot *"))
	require.Empty(t, p.Complaints())
}
