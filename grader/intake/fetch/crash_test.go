//go:build unix

package fetch

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"

	"distlabs/grader/intake/intaketest"
	"distlabs/grader/internal/disk"
	"distlabs/grader/runner/runnertest"
)

// An outcome holds what a grading takes from a folder of clones, apart from the times, and the names of all its files.
type outcome struct {
	recorded, kept []string
	checkedOut     string
	unseen         Unseen
	files          []string
}

func (f *fixture) outcome() (o outcome) {
	o.recorded = f.recorded()
	o.kept = f.kept()
	text, err := os.ReadFile(filepath.Join(f.dir, "day.txt"))
	require.NoError(f.t, err)
	o.checkedOut = string(text)
	o.unseen, err = UnseenIn(f.class.Folder)
	require.NoError(f.t, err)
	require.NoError(f.t, fs.WalkDir(os.DirFS(f.class.Folder), ".", func(path string, _ fs.DirEntry, err error) error {
		if !strings.Contains(path, ".git/") || strings.HasSuffix(path, ".lock") {
			o.files = append(o.files, path)
		}
		return err
	}))
	return o
}

func (f *fixture) recorded() (ids []string) {
	for _, s := range recordsIn(f.class.Folder)["ada"].Fetches {
		ids = append(ids, s.Commit)
	}
	return ids
}

// fetchWithFaults fails the chosen file operations, and returns all that were attempted.
func (f *fixture) fetchWithFaults(fails func(int, disk.Op) bool) (ops []disk.Op, err error) {
	f.intercept(func(op disk.Op) error {
		ops = append(ops, op)
		if fails(len(ops)-1, op) {
			return syscall.ENOSPC
		}
		return nil
	})
	defer f.intercept(func(disk.Op) error { return nil })
	err = f.try().Err
	return ops, err
}

func noFaults(int, disk.Op) bool { return false }

var startingPoints = map[string]func(*fixture){
	"first fetch": func(*fixture) {},
	"first push": func(f *fixture) {
		f.server.Git("update-ref", "-d", "refs/heads/main")
		f.fetch()
		f.server.Git("update-ref", "refs/heads/main", f.pushed[0])
	},
	"leftovers": func(f *fixture) {
		f.forcePush()
		f.overwrite("config.lock", "")
		intaketest.Write(f.t, filepath.Join(f.class.Folder, recordsFolder), map[string]string{
			"ada/unfinished/a":       "",
			"typo/unfinished/a":      "",
			"ada/fetches.json.1.new": "",
			".lists.json.1.new":      "",
		})
	},
	"damaged record": func(f *fixture) {
		f.fetch()
		intaketest.Write(f.t, RecordFolder(f.dir), map[string]string{recordFile: ""})
	},
	"damaged clone": func(f *fixture) {
		f.forcePush()
		f.overwrite("HEAD", "")
	},
	"interrupted repair": func(f *fixture) {
		f.forcePush()
		f.overwrite("HEAD", "")
		_, err := f.fetchWithFaults(func(int, disk.Op) bool { return !disk.Exists(f.dir) })
		require.Error(f.t, err)
	},
}

// A write error fails one operation. A crash also fails all later ones, so nothing is cleaned up.
func TestCostlyFetchSurvivesAStopAtEveryOperation(t *testing.T) {
	runnertest.Costly(t)
	for name, setUp := range startingPoints {
		t.Run(name, func(t *testing.T) {
			start := newFixture(t)
			setUp(start)
			undisturbed := start.copy(t)
			ops, err := undisturbed.fetchWithFaults(noFaults)
			require.NoError(t, err)
			want := undisturbed.outcome()
			require.Equal(t, start.pushed, want.kept)

			var group errgroup.Group // t.Parallel isn't allowed, because committing sets environment variables
			group.SetLimit(runtime.GOMAXPROCS(0))
			points := 0
			for stop, op := range ops {
				// Register does the same at most starting points.
				isRegistering := !slices.ContainsFunc(ops[:stop+1], func(op disk.Op) bool {
					return disk.IsBelow(RecordFolder(undisturbed.dir), op.Path)
				})
				if isRegistering && name != "first fetch" && name != "leftovers" {
					continue
				}
				points += 2
				group.Go(func() error {
					t.Run(fmt.Sprint(stop, " ", op.Kind), func(t *testing.T) {
						attempted := start.copy(t).requireRecovery(func(i int, _ disk.Op) bool { return i == stop }, want)
						if attempted > stop+1 { // otherwise a crash would be the same run
							start.copy(t).requireRecovery(func(i int, _ disk.Op) bool { return i >= stop }, want)
						}
					})
					return nil
				})
			}
			group.Wait()
			t.Logf("%d points", points)
		})
	}
}

// requireRecovery returns the number of operations that the disturbed fetch attempted.
func (f *fixture) requireRecovery(fails func(int, disk.Op) bool, want outcome) int {
	before := f.recorded()
	ops, err := f.fetchWithFaults(fails)
	require.ErrorIs(f.t, err, syscall.ENOSPC)

	// A grading would now find the old record or the new one, and would know if the clone is missing.
	if !slices.Equal(before, f.recorded()) {
		require.Equal(f.t, want.recorded, f.recorded())
		require.Equal(f.t, want.kept, f.kept())
	}
	unseen, err := UnseenIn(f.class.Folder)
	require.NoError(f.t, err)
	if disk.Exists(RecordFolder(f.dir)) {
		require.Equal(f.t, !disk.Exists(f.gitDir()), slices.Contains(unseen.Uncloned, "ada"))
	}

	f.fetch()
	require.Equal(f.t, want, f.outcome())
	return len(ops)
}

func TestCommitsAreSyncedBeforeAnythingDependsOnThem(t *testing.T) {
	runnertest.Slow(t)
	f := newFixture(t)
	f.forcePush()
	record := filepath.Join(RecordFolder(f.dir), recordFile)
	syncedBefore := func(ops []disk.Op, renamedTo string) (paths []string) {
		end := slices.IndexFunc(ops, func(op disk.Op) bool { return op.To == renamedTo })
		require.Positive(t, end)
		for _, op := range ops[:end] {
			paths = append(paths, op.Paths...)
		}
		return paths
	}
	// The objects of an interrupted fetch aren't downloaded again, but they still need a sync.
	_, err := f.fetchWithFaults(func(_ int, op disk.Op) bool { return op.Kind == disk.Flush })
	require.Error(t, err)
	ops, err := f.fetchWithFaults(noFaults)
	require.NoError(t, err)
	for _, name := range []string{f.objectFile("HEAD"), f.objectFile("HEAD:day.txt"), "refs/grader/" + f.pushed[2]} {
		for path := filepath.Join(f.gitDir(), name); disk.IsBelow(f.class.Folder, path); path = filepath.Dir(path) {
			require.Contains(t, syncedBefore(ops, record), path)
		}
	}

	f.overwrite("HEAD", "")
	ops, err = f.fetchWithFaults(noFaults)
	require.NoError(t, err)
	synced := strings.Join(syncedBefore(ops, damagedClones(f.dir)[0]), "\n")
	require.Equal(t, 2, strings.Count(synced, ".pack\n"), "the server's commits and the rescued one")
}
