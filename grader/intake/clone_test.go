package intake

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/intaketest"
)

// dated reads a submission. It returns it with its time, and with the reason if there is nothing to grade.
func dated(h Source) Source {
	tree, commit, err := h.Read(nil)
	if commit != nil {
		h = h.AtCommit(*commit)
	}
	if err != nil {
		h.Faulty = err.Error()
	} else if len(tree.Go) == 0 {
		h.Faulty = "it contains no .go file"
	}
	return h
}

// The current files of a clone are graded. The time of the last commit is the time of submission,
// unless files differ from it.
func TestClonesAreGradedAsTheyLie(t *testing.T) {
	w := intaketest.NewWork(t)
	first := w.Commit(1, map[string]string{"lab0-toy/counter.go": "package toy // 1\n"})
	second := w.Commit(3, map[string]string{
		"lab0-toy/counter.go": "package toy // 2\n",
		"lab0-toy/greet.go":   "package toy\n",
	})
	third := time.Date(2026, 11, 3, 12, 0, 0, 0, time.UTC)
	for _, tc := range []struct {
		name    string
		files   map[string]string // written after the commit
		removed string
		at      time.Time
		want    string
	}{
		{"nothing changed", nil, "", third, "commit " + second + " of "},
		{
			name:  "files that are not graded",
			files: map[string]string{"notes.txt": "n", ".idea/x.go": "package x"},
			at:    third,
			want:  "commit " + second + " of ",
		},
		{
			name:  "line ends of Windows",
			files: map[string]string{"lab0-toy/greet.go": "package toy\r\n"},
			at:    third,
			want:  "commit " + second + " of ",
		},
		{
			name:  "a changed file",
			files: map[string]string{"lab0-toy/greet.go": "package toy // mine\n"},
			at:    time.Time{},
			want:  "including uncommitted changes in greet.go; the submission time is unknown",
		},
		{
			name:  "a new file",
			files: map[string]string{"lab0-toy/new.go": "package toy\n"},
			at:    time.Time{},
			want:  "including uncommitted changes in new.go",
		},
		{"a file less", nil, "lab0-toy/greet.go", time.Time{}, "including uncommitted changes in greet.go"},
	} {
		dir := filepath.Join(t.TempDir(), "ada", "lab-ada")
		w.Git("clone", "-q", "--no-local", w.Dir, dir)
		intaketest.Write(t, dir, tc.files)
		if tc.removed != "" {
			require.NoError(t, os.Remove(filepath.Join(dir, tc.removed)))
		}
		tree, commit, err := At(dir).Read(nil)
		require.NoError(t, err, tc.name)
		require.Equal(t, "package toy // 2\n", string(tree.Go["lab0-toy/counter.go"]), tc.name)
		for _, h := range []Source{At(dir).AtCommit(*commit), dated(At(dir))} {
			require.True(t, tc.at.Equal(h.At), "%s: %v", tc.name, h.At)
			require.Len(t, h.Notes, 1, tc.name)
			require.Contains(t, h.Notes[0], tc.want, tc.name)
		}

		// With a revision or a time, a commit is graded instead of the current files. The clone may be
		// inside the student's folder.
		old := At(filepath.Dir(dir))
		old.Revision.Before = third.Add(-time.Hour)
		tree, commit, err = old.Read(nil)
		require.NoError(t, err, tc.name)
		require.Equal(t, first, commit.ID, tc.name)
		require.Len(t, tree.Go, 1, tc.name)
		require.Equal(t, first, dated(old).Revision.Name, tc.name)
	}
}

// Commits that were merged after a time were not on the branch before it, even if they are older.
func TestCommitsAreFoundAlongTheBranch(t *testing.T) {
	w := intaketest.NewWork(t)
	w.Commit(1, map[string]string{"counter.go": "package toy // 1\n"})
	w.Git("checkout", "-q", "-b", "side")
	w.Commit(4, map[string]string{"idea.go": "package toy // half\n"})
	w.Git("checkout", "-q", "main")
	want := w.Commit(3, map[string]string{"counter.go": "package toy // 3\n"})
	t.Setenv("GIT_COMMITTER_DATE", "2026-11-09T12:00:00Z")
	w.Git("merge", "-q", "-m", "merge", "side")
	before := time.Date(2026, 11, 5, 0, 0, 0, 0, time.UTC)
	_, commit, err := Source{}.readRepository(nil, filepath.Join(w.Dir, ".git"), Revision{Before: before})
	require.NoError(t, err)
	require.Equal(t, want, commit.ID)
}

// If a commit is missing in a shallow clone, the message has the command that fetches it.
func TestShallowClones(t *testing.T) {
	w := intaketest.NewWork(t)
	first := w.Commit(1, map[string]string{"lab0-toy/counter.go": "package toy // 1\n"})
	w.Commit(3, map[string]string{"lab0-toy/counter.go": "package toy // 2\n"})
	dir := filepath.Join(t.TempDir(), "ada")
	w.Git("clone", "-q", "--depth", "1", "file://"+w.Dir, dir)
	for _, at := range []Revision{{Before: time.Date(2026, 11, 2, 0, 0, 0, 0, time.UTC)}, {Name: first}} {
		h := At(dir)
		h.Revision = at
		_, _, err := h.Read(nil)
		require.ErrorContains(t, err, "run git fetch --unshallow in it")
		w.Git("-C", dir, "fetch", "-q", "--unshallow")
		tree, _, err := h.Read(nil)
		require.NoError(t, err)
		require.Equal(t, "package toy // 1\n", string(tree.Go["lab0-toy/counter.go"]))
		if at.Name == "" {
			w.Git("-C", dir, "fetch", "-q", "--depth", "1")
			w.Git("-C", dir, "reflog", "expire", "--expire=now", "--all")
			w.Git("-C", dir, "gc", "-q", "--prune=now")
		}
	}
}

// If the repository of a clone cannot be read, the current files are graded, and the time is unknown.
// A repository in another folder is not read.
func TestClonesWithABadRepository(t *testing.T) {
	w := intaketest.NewWork(t)
	w.Commit(1, map[string]string{"counter.go": "package toy\n"})
	intaketest.Write(t, w.Dir, map[string]string{".git/objects/info/alternates": "/srv/git/ben.git/objects\n"})
	tree, commit, err := At(w.Dir).Read(nil)
	require.NoError(t, err)
	require.Len(t, tree.Go, 1)
	h := At(w.Dir).AtCommit(*commit)
	require.True(t, h.At.IsZero())
	require.Contains(t, h.Notes[0], "the git repository could not be read (objects/info/alternates")
	require.Contains(t, h.Notes[0], "; the submission time is unknown")

	dir := t.TempDir()
	intaketest.Write(t, dir, map[string]string{"counter.go": "package toy\n", ".git": "gitdir: " + w.Dir + "/.git\n"})
	tree, commit, err = At(dir).Read(nil)
	require.NoError(t, err)
	require.Len(t, tree.Go, 1)
	h = At(dir)
	require.Contains(t, h.AtCommit(*commit).Notes[0], "its .git is not a repository")
	h.Revision.Name = "main"
	_, _, err = h.Read(nil)
	require.ErrorContains(t, err, "its .git is not a repository")
}

// The repository of a student who has never pushed is empty.
func TestEmptyClones(t *testing.T) {
	h := At(intaketest.NewWork(t).Dir)
	_, commit, err := h.Read(nil)
	require.NoError(t, err)
	require.Contains(t, h.AtCommit(*commit).Notes[0], "(the repository has no commit yet)")
	h.Revision.Before = time.Now()
	_, _, err = h.Read(nil)
	require.ErrorContains(t, err, "no commit yet")
}

// A list can refer to a clone by its owner, without the name of the assignment.
func TestOwnersOfClones(t *testing.T) {
	root := t.TempDir()
	for _, owner := range []string{"ada", "bob"} {
		w := intaketest.NewWork(t)
		w.Commit(1, map[string]string{"counter.go": "package toy\n"})
		require.NoError(t, os.Rename(w.Dir, filepath.Join(root, "lab-1-"+owner)))
	}
	found, _, err := Discover([]string{root}, toy)
	require.NoError(t, err)
	require.Equal(t, []string{"lab-1-ada", "1-ada", "ada"}, found[0].Keys)
	require.Equal(t, []string{"lab-1-bob", "1-bob", "bob"}, found[1].Keys)

	// Of a single clone, the lab or the folder shows where the name of the assignment ends.
	for path, want := range map[string]string{
		"class/lab0-toy-ada-codes":          "ada-codes",
		"lab-1-submissions/lab-1-ada-codes": "ada-codes",
		"class/lab-1-ada-codes":             "lab-1-ada-codes",
	} {
		w := intaketest.NewWork(t)
		w.Commit(1, map[string]string{"counter.go": "package toy\n"})
		dir := filepath.Join(t.TempDir(), path)
		require.NoError(t, os.MkdirAll(filepath.Dir(dir), 0o755))
		require.NoError(t, os.Rename(w.Dir, dir))
		for _, named := range []string{dir, filepath.Dir(dir)} {
			found, _, err := Discover([]string{named}, toy)
			require.NoError(t, err)
			require.Equal(t, want, found[0].Keys[len(found[0].Keys)-1], named)
		}
	}
}

// In Classroom 50, a file names the assignment, so users whose names begin alike are found. No student
// can become another one by changing the file.
func TestOwnersInClassroom50(t *testing.T) {
	dir := t.TempDir()
	for owner, assignment := range map[string]string{
		"maria-lopez":    "Lab-1",
		"maria-silva":    "Lab-1",
		"maria-ana-reis": "lab-1-maria",
	} {
		w := intaketest.NewWork(t)
		w.Commit(1, map[string]string{
			"counter.go":        "package toy\n",
			".classroom50.yaml": "classroom: \"cs\"\nassignment: \"" + assignment + "\"\nsource:\n  owner: \"uni\"\n",
		})
		require.NoError(t, os.Rename(w.Dir, filepath.Join(dir, "cs-lab-1-"+owner)))
	}
	found, _, err := Discover([]string{dir}, toy)
	require.NoError(t, err)
	var keys [][]string
	for _, h := range found {
		keys = append(keys, h.Keys)
	}
	require.Equal(t, [][]string{
		{"cs-lab-1-maria-ana-reis", "maria-ana-reis"},
		{"cs-lab-1-maria-lopez", "maria-lopez"},
		{"cs-lab-1-maria-silva", "maria-silva"},
	}, keys)
}

// A commit that is dated before one on which it is based is listed for the staff, if it counts as on time.
func TestCommitsWithAnOldDate(t *testing.T) {
	deadline := time.Date(2026, 11, 10, 23, 59, 0, 0, time.UTC)
	for name, tc := range map[string]struct {
		days  []int // of the commits, in their order
		doubt bool
	}{
		"in order":                  {[]int{1, 2, 3}, false},
		"older than its parent":     {[]int{1, 12, 9}, true},
		"older than an earlier one": {[]int{1, 12, 8, 9}, true},
		"all in time":               {[]int{1, 9, 8}, true},
		"late anyway":               {[]int{1, 14, 12}, false},
		"the only commit":           {[]int{3}, false},
	} {
		t.Run(name, func(t *testing.T) {
			w := intaketest.NewWork(t)
			for i, day := range tc.days {
				w.Commit(day, map[string]string{"lab0-toy/counter.go": fmt.Sprintf("package toy // %d\n", i)})
			}
			for _, path := range []string{w.Dir, w.Bare()} {
				h := Source{Path: path, Deadline: deadline}
				if h.Revision.Before = deadline; tc.days[len(tc.days)-1] > 10 {
					h.Revision = Revision{}
				}
				_, commit, err := h.Read(nil)
				require.NoError(t, err)
				if got := h.AtCommit(*commit).TimeRemarks; tc.doubt {
					require.Len(t, got, 1)
					require.Contains(t, got[0], "but it is based on a commit dated 2026-11-")
				} else {
					require.Empty(t, got)
				}
			}
		})
	}
}
