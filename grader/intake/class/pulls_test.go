package class

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/intaketest"
)

func TestPullsByHandAreDated(t *testing.T) {
	w := intaketest.NewWork(t)
	first := w.Commit(1, map[string]string{"greet.go": "package toy\n"})
	clone := filepath.Join(t.TempDir(), "ada")
	w.Git("clone", "-q", w.Dir, clone)
	day := func(n int) time.Time { return time.Date(2026, 11, n, 12, 0, 0, 0, time.UTC) }
	touch := func(name string, n int) {
		require.NoError(t, os.Chtimes(filepath.Join(clone, ".git", name), day(n), day(n)))
	}
	touch("logs/HEAD", 1)
	require.Zero(t, lastPull(clone, first))

	second := w.Commit(2, map[string]string{"greet.go": "package toy // 2\n"}) // this also sets git's clock
	w.Git("-C", clone, "fetch", "-q")
	require.Zero(t, lastPull(clone, first), "the new commit wasn't merged")

	w.Git("-C", clone, "pull", "-q")
	touch("logs/HEAD", 2)
	w.Git("-C", clone, "pull", "-q")
	touch("FETCH_HEAD", 5)
	require.Equal(t, day(5), lastPull(clone, second).UTC(), "the second pull found nothing new")

	touch("logs/HEAD", 9)
	touch("FETCH_HEAD", 9)
	require.Equal(t, day(2), lastPull(clone, second).UTC(), "the clone was copied")
}
