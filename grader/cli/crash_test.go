//go:build unix

package cli

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/grading"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/journal"
	"distlabs/grader/runner/runnertest"
)

// These tests stop a command at each of its file operations in turn, first as a crash and then as a full disk.

func TestOverrideSurvivesCrashes(t *testing.T) {
	c := newCrashClass(t)
	c.onlyCrashes = true
	c.mustRun(c.grade())
	c.stopEverywhere(c.override("ada"), c.override("ben"))
}

func TestCostlyCommandsSurviveCrashes(t *testing.T) {
	runnertest.Costly(t)
	db := filepath.Join(t.TempDir(), "runs.db") // shared, so that only the first grading compiles the class
	newClass := func(t *testing.T) *crashClass {
		c := newCrashClass(t)
		c.db = db
		return c
	}
	graded := func(t *testing.T) *crashClass {
		c := newClass(t)
		c.mustRun(c.grade(), c.override("ada"))
		return c
	}
	t.Run("override", func(t *testing.T) {
		c := newClass(t)
		c.mustRun(c.grade())
		c.stopEverywhere(c.override("ada"), c.override("ben"))
	})
	t.Run("first grade", func(t *testing.T) {
		c := newClass(t)
		c.onlyCrashes = true
		c.stopEverywhere(c.grade(), c.grade("-dry-run"))
	})
	t.Run("grade with a new hold", func(t *testing.T) {
		c := graded(t)
		c.copy("lab0-toy/greet.go", "class/ada/greet.go")
		c.stopEverywhere(c.grade(), c.override("ben"))
		require.NotContains(t, runnertest.ReadText(t, c.path("out/lab/canvas.csv")), "Adler")
	})
	t.Run("grade that moves the report aside", func(t *testing.T) {
		c := graded(t)
		c.onlyCrashes = true
		c.stopEverywhere(c.grade("-parts", "0A"), c.override("ben"))
	})
	t.Run("grade that keeps a copy of the report", func(t *testing.T) {
		c := newClass(t)
		c.onlyCrashes = true
		c.mustRun(c.grade("-deadline", "2020-01-01", "-roster", "", "-column", ""), c.override("ada"))
		c.stopEverywhere(c.grade("-deadline", "2021-01-01"), c.grade("-dry-run"))
		require.NotContains(t, runnertest.ReadText(t, c.path("out/lab/canvas.csv")), "Adler")
	})
	t.Run("regrade", func(t *testing.T) {
		c := graded(t)
		c.stopEverywhere(c.regrade(), c.override("ben"))
		require.Contains(t, runnertest.ReadText(t, c.path("out/new/overrides.json")), "ben")
	})
	t.Run("forget", func(t *testing.T) {
		c := graded(t)
		c.stopEverywhere(c.forget("ada"), c.override("ben"))
		c.requireForgotten("Adler")
	})
}

// A moment is the state of the files just before an operation.
type moment struct {
	op    disk.Op
	files image
}

// removedFirst returns what a removal of the journal or of a submission may delete first, because removing a folder
// isn't atomic.
func (m moment) removedFirst() (paths []string) {
	isSubmission := filepath.Base(filepath.Dir(m.op.Path)) == "class"
	if m.op.Kind != disk.Remove || filepath.Base(m.op.Path) != journal.Folder && !isSubmission {
		return nil
	}
	return slices.DeleteFunc(slices.Sorted(maps.Keys(m.files)), func(path string) bool { return filepath.Dir(path) != m.op.Path })
}

// record calls run, checks the order of its syncs, and returns all of its moments.
func (c *crashClass) record(run func() error) (moments []moment) {
	cache := diskCache{contents: make(map[string]bool), names: make(map[string]bool)}
	defer disk.Intercept(c.root, func(op disk.Op) error {
		files := imageOf(c.t, c.root)
		moments = append(moments, moment{op, files})
		cache.check(c.t, op, files)
		cache.apply(op)
		return nil
	})()
	require.NoError(c.t, run())
	require.Empty(c.t, cache.atRisk(imageOf(c.t, c.root)), "unsynced after success")
	return moments
}

// failAt calls run, and makes its operation number n fail. That must fail the command, unless it only leaves a folder
// that is no longer needed.
func (c *crashClass) failAt(n int, run func() error) (hasFailed bool) {
	var failed disk.Op
	defer disk.Intercept(c.root, func(op disk.Op) error {
		if n--; n == -1 {
			failed = op
			return syscall.ENOSPC
		}
		return nil
	})()
	err := run()
	if name := filepath.Base(failed.Path); failed.Kind == disk.Remove && (name == journal.Folder || name == grading.Draft) {
		require.NoError(c.t, err)
	} else {
		require.ErrorIs(c.t, err, syscall.ENOSPC)
	}
	return err != nil
}

// stopEverywhere interrupts a command at each operation, runs another command, and repeats the first. The result must
// be what the same commands give without an interruption.
func (c *crashClass) stopEverywhere(command, other []string) {
	t := c.t
	start, before := imageOf(t, c.root), c.reports()
	c.mustRun(other, command)
	undisturbed := []string{c.outcome()}

	start.restore(t, c.root)
	run := func() error { return c.run(command) }
	moments := c.record(run)
	after := c.reports()
	require.NotEqual(t, before, after)
	if err := c.run(other); err != nil {
		require.ErrorContains(t, err, "has been regraded")
	} else if c.run(command) == nil { // forget refuses, because nothing is left to do
		undisturbed = append(undisturbed, c.outcome())
	}

	continued := make(map[uint64]bool)
	check := func(where string) {
		stopped := imageOf(t, c.root)
		require.NoError(t, c.recover(), where)
		require.Contains(t, []string{before, after}, c.reports(), where)
		recovered := imageOf(t, c.root)
		for path, e := range stopped {
			if filepath.Base(path) == "canvas.csv" && !strings.Contains(path, "_undo") {
				require.Equal(t, e, recovered[path], "%s: an upload appeared before its commit", where)
			}
		}
		if digest := recovered.digest(); !continued[digest] { // most moments lead back to the same bytes
			continued[digest] = true
			stopped.restore(t, c.root)
			require.NoError(t, c.run(other), where)
			if err := c.run(command); err != nil { // forget may have been stopped at its very last sync
				require.ErrorContains(t, err, "cannot find ada", where)
			}
			require.Contains(t, undisturbed, c.outcome(), where)
		}
	}
	stopAtEach := func(from image, moments []moment, run func() error, finished string) {
		for n, m := range moments {
			m.files.restore(t, c.root)
			check(fmt.Sprint("crash before ", m.op))
			for _, gone := range m.removedFirst() {
				m.files.restore(t, c.root)
				require.NoError(t, os.RemoveAll(gone))
				check(fmt.Sprint("crash during ", m.op, ", after removing ", gone))
			}
			if !c.onlyCrashes {
				from.restore(t, c.root)
				if where := fmt.Sprint("error in ", m.op); c.failAt(n, run) {
					check(where)
				} else {
					require.Equal(t, finished, c.reports(), where)
				}
			}
		}
	}
	stopAtEach(start, moments, run, after)

	// Recovery has the most work to do just before and just after a commit.
	inRecovery := 0
	for n, m := range moments {
		if filepath.Base(m.op.To) != "committed.json" {
			continue
		}
		for _, crashed := range moments[n : n+2] {
			crashed.files.restore(t, c.root)
			recovery := c.record(c.recover)
			stopAtEach(crashed.files, recovery, c.recover, c.reports())
			inRecovery += len(recovery)
		}
	}
	require.NotZero(t, inRecovery)
	t.Logf("survived %d points in the command and %d in recovery", len(moments), inRecovery)

	start.restore(t, c.root)
	c.mustRun(other, command)
}

// NFS can't remove a folder while a program has one of its files open.
func TestLeftoversStopOnlyForget(t *testing.T) {
	runnertest.Slow(t)
	c := newCrashClass(t)
	c.mustRun(c.grade())
	closeFile := disk.Intercept(c.root, func(op disk.Op) error {
		if op.Kind == disk.Remove && (filepath.Base(op.Path) == journal.Folder || journal.IsLeftover(op.Path)) {
			return syscall.ENOTEMPTY
		}
		return nil
	})
	defer closeFile()
	c.mustRun(c.override("ada"), c.override("ben"))
	require.ErrorContains(t, c.run(c.forget("ada")), c.path("out/lab/.leftover"))

	closeFile()
	c.mustRun(c.forget("ada"))
	c.requireForgotten("Adler")
	require.Contains(t, runnertest.ReadText(t, c.path("out/lab/overrides.json")), "ben")
}
