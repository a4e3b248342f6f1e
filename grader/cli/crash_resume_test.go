//go:build unix

package cli

import (
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/internal/disk"
	"distlabs/grader/runner/runnertest"
)

// crashBefore runs a command, and goes back to the moment before its last operation on a path with this suffix.
func (c *crashClass) crashBefore(suffix string, command []string) {
	for _, m := range slices.Backward(c.record(func() error { return c.run(command) })) {
		if strings.HasSuffix(m.op.Path, suffix) {
			m.files.restore(c.t, c.root)
			return
		}
	}
	c.t.Fatalf("%s never touched %s", command[0], suffix)
}

func TestCostlyInterruptedCommands(t *testing.T) {
	runnertest.Costly(t)
	c := newCrashClass(t)
	c.mustRun(c.grade())
	graded := imageOf(t, c.root)
	run := func(name string, test func(t *testing.T)) {
		t.Run(name, func(t *testing.T) {
			c.t = t
			graded.restore(t, c.root)
			test(t)
		})
	}
	overrideInNew := append(c.override("ada"), "-r", c.path("out/new"))

	run("regrade keeps a decision in its unfinished report", func(t *testing.T) {
		c.crashBefore("_regrade.json", c.regrade())
		c.mustRun(overrideInNew, c.regrade())
		require.Contains(t, runnertest.ReadText(t, c.path("out/new/overrides.json")), "ada")
	})
	run("regrade stops if both reports have new decisions", func(t *testing.T) {
		c.crashBefore("_regrade.json", c.regrade())
		c.mustRun(overrideInNew, c.override("ben"))
		require.ErrorContains(t, c.run(c.regrade()), "would lose decisions")
	})
	run("regrade refuses another regrade's folder", func(t *testing.T) {
		c.crashBefore("report.md", c.regrade())
		c.mustRun(c.grade("-o", c.path("out/other")))
		require.ErrorContains(t, c.run([]string{"regrade", "-unsafe", c.path("out/other"), c.path("out/new")}), "not empty")
	})
	run("regrade tells which report a decision was undone in", func(t *testing.T) {
		undoIn := func(out string) []string {
			return []string{"override", "-r", c.path(out), "-undo", "ben", "TestCountsUp0A"}
		}
		c.mustRun(c.override("ben"))
		c.crashBefore("_regrade.json", c.regrade())
		crashed := imageOf(t, c.root)
		c.mustRun(undoIn("out/lab"), c.regrade())
		require.NoFileExists(t, c.path("out/new/overrides.json"))
		crashed.restore(t, c.root)
		c.mustRun(undoIn("out/new"), c.override("ada"))
		require.ErrorContains(t, c.run(c.regrade()), "would lose decisions")
	})
	run("forget finds a number that is no longer on the roster", func(t *testing.T) {
		c.crashBefore("class/ada", c.forget("91"))
		c.mustRun(c.grade(), c.forget("91"))
		require.NoDirExists(t, c.path("out/lab/staff/ada"))
		c.requireForgotten("Adler")
	})
	run("forget deletes a former student's folder without a card", func(t *testing.T) {
		require.NoError(t, os.RemoveAll(c.path("class/ada")))
		require.NoError(t, os.Truncate(c.path("out/lab/staff/ada/card.json"), 0))
		require.Error(t, c.run(c.forget("ada")))
		require.Contains(t, runnertest.ReadText(t, c.path("book.csv")), "Adler", "nothing is deleted before the repair")
		c.mustRun(c.grade(), c.forget("ada"))
		require.NoDirExists(t, c.path("out/lab/staff/ada"))
	})
	run("copies of a private folder are private", func(t *testing.T) {
		require.NoError(t, os.Chmod(c.path("out/lab/staff"), 0o700))
		modes := make(map[string]os.FileMode)
		defer disk.Intercept(c.root, func(disk.Op) error {
			for _, dir := range []string{"_draft", "_undo/old"} {
				if info, err := os.Stat(c.path("out/lab/" + dir + "/staff")); err == nil {
					modes[dir] |= info.Mode().Perm()
				}
			}
			return nil
		})()
		c.mustRun(c.grade())
		require.Equal(t, map[string]os.FileMode{"_draft": 0o700, "_undo/old": 0o700}, modes)
	})
	run("forget deletes the drafts", func(t *testing.T) {
		c.crashBefore("report.md", c.regrade())
		c.crashBefore("report.md", c.grade())
		c.mustRun(c.forget("ada"))
		c.requireForgotten("Adler")
		c.mustRun(c.regrade())
		c.requireForgotten("Adler")
	})
	run("forget deletes the rest of a submission", func(t *testing.T) {
		c.crashBefore("class/ada", c.forget("ada"))
		require.NoError(t, os.Rename(c.path("class/ada/greet.go"), c.path("class/ada/.notes")))
		require.NoError(t, os.Remove(c.path("class/ada/counter.go")))
		c.mustRun(c.forget("ada"))
		require.NoDirExists(t, c.path("class/ada"))
	})
}
