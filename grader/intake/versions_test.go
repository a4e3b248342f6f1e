package intake

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/intaketest"
)

// versionsIn reads a submission, and leaves out the older versions of files.
func versionsIn(at string) (*Tree, error) {
	tree, _, err := At(at).For(toy).Read(nil)
	if err == nil {
		err = tree.DropVersions([][]byte{[]byte("package toy\n\nfunc Add() { stub() }\n")})
	}
	return tree, err
}

// Of two versions of a file, the one that was changed last is used, and a warning names both. If the times do
// not show which one this is, the submission is refused.
func TestVersionsOfAFile(t *testing.T) {
	const old, done = "package toy\n\nfunc Add() {}\n", "package toy\n\nfunc Add() { add() }\n\nfunc add() {}\n"
	monday := time.Date(2026, 11, 30, 12, 0, 0, 0, time.UTC)
	for _, tc := range []struct {
		name, other, text string
		later             time.Duration // of the other file
		want              []string
		warns             bool
	}{
		{
			name:  "a download",
			other: "counter (1).go",
			text:  done,
			later: time.Hour,
			want:  []string{"counter (1).go"},
			warns: true,
		},
		{
			name:  "an old download",
			other: "counter (1).go",
			text:  done,
			later: -time.Hour,
			want:  []string{"counter.go"},
			warns: true,
		},
		{
			name:  "a copy of Windows",
			other: "counter - Copy.go",
			text:  done,
			later: time.Minute,
			want:  []string{"counter - Copy.go"},
			warns: true,
		},
		{
			name:  "a copy of Google Drive",
			other: "Copy of counter.go",
			text:  done,
			later: time.Minute,
			want:  []string{"Copy of counter.go"},
			warns: true,
		},
		{
			name:  "another case",
			other: "Counter.go",
			text:  done,
			later: time.Minute,
			want:  []string{"Counter.go"},
			warns: true,
		},
		{name: "at the same time", other: "counter (1).go", text: done, later: time.Second, want: []string{"counter (1).go"}, warns: true},
		{
			name:  "at the same time, and one is the stub",
			other: "counter (1).go",
			text:  "package toy\r\n\r\nfunc Add() { stub() }\r\n",
			later: 0,
			want:  []string{"counter.go"},
			warns: false,
		},
		{
			name:  "a newer stub",
			other: "counter (1).go",
			text:  "package toy\n\nfunc Add() { stub() }\n",
			later: time.Hour,
			want:  []string{"counter.go"},
			warns: false,
		},
		{
			name:  "the same text",
			other: "counter (1).go",
			text:  old,
			later: 0,
			want:  []string{"counter.go"},
			warns: false,
		},
		{
			name:  "another file",
			other: "counter_more.go",
			text:  "package toy\n\nfunc More() {}\n",
			later: time.Hour,
			want:  []string{"counter.go", "counter_more.go"},
			warns: false,
		},
		{
			name:  "an unrelated name",
			other: "sum.go",
			text:  done,
			later: time.Hour,
			want:  []string{"counter.go", "sum.go"},
			warns: false,
		},
	} {
		dir := t.TempDir()
		intaketest.Write(t, dir, map[string]string{"lab0-toy/counter.go": old, "lab0-toy/" + tc.other: tc.text})
		for name, at := range map[string]time.Time{"counter.go": monday, tc.other: monday.Add(tc.later)} {
			require.NoError(t, os.Chtimes(filepath.Join(dir, "lab0-toy", name), at, at))
		}
		for _, at := range []string{packTar(t, dir), packZip(t, dir)} {
			tree, err := versionsIn(at)
			require.NoError(t, err, tc.name)
			require.Len(t, tree.Go, len(tc.want), tc.name)
			for _, name := range tc.want {
				require.Contains(t, tree.Go, "lab0-toy/"+name, tc.name)
			}
			require.Equal(t, tc.warns, len(tree.Warnings) == 1, tc.name)
			if tc.warns {
				require.Contains(t, tree.Warnings[0], "lab0-toy/counter.go", tc.name)
				require.Contains(t, tree.Warnings[0], "lab0-toy/"+tc.other, tc.name)
			}
		}
	}
}

// In a repository, the commits show which version is newer.
func TestVersionsInACommit(t *testing.T) {
	w := intaketest.NewWork(t)
	w.Commit(1, map[string]string{"lab0-toy/counter (1).go": "package toy\n\nfunc Add() { sum++ }\n"})
	w.Commit(2, map[string]string{"lab0-toy/counter.go": "package toy\n\nfunc Add() {}\n"})
	clone := filepath.Join(t.TempDir(), "ada")
	w.Git("clone", "-q", w.Dir, clone)
	now := time.Now().Add(time.Hour)
	require.NoError(t, os.Chtimes(filepath.Join(clone, "lab0-toy/counter (1).go"), now, now))
	for _, at := range []string{w.Bare(), clone} {
		tree, err := versionsIn(at)
		require.NoError(t, err)
		require.Contains(t, tree.Go, "lab0-toy/counter.go")
		require.Len(t, tree.Go, 1)
	}
}

// The same applies to files in several archives that were submitted together.
func TestVersionsInSeveralArchives(t *testing.T) {
	dir := t.TempDir()
	monday := time.Date(2026, 11, 30, 12, 0, 0, 0, time.UTC)
	for name, at := range map[string]time.Time{"lab.zip": monday, "lab (1).zip": monday.Add(time.Hour)} {
		from := t.TempDir()
		intaketest.Write(t, from, map[string]string{"counter.go": "package toy // " + name})
		require.NoError(t, os.Chtimes(filepath.Join(from, "counter.go"), at, at))
		require.NoError(t, os.Rename(packZip(t, from), filepath.Join(dir, name)))
	}
	tree, err := readTree(toy, dir)
	require.NoError(t, err)
	require.Equal(t, map[string][]byte{"counter.go": []byte("package toy // lab (1).zip")}, tree.Go)
	require.Len(t, tree.Warnings, 1)
	require.Contains(t, tree.Warnings[0], "lab.zip and lab (1).zip contain different versions of counter.go")
}

// Windows stores only the local time in a .zip, so a few hours don't show that its file is the older one.
func TestVersionsFromWindowsAndAMac(t *testing.T) {
	windows := time.Date(2026, 11, 30, 18, 0, 0, 0, time.UTC)
	mac := time.Date(2026, 11, 30, 14, 0, 0, 0, time.FixedZone("", -8*60*60))
	require.Zero(t, new(Tree).later(windows, mac))
	require.Negative(t, new(Tree).later(windows, mac.AddDate(0, 0, 1)))
	require.Negative(t, new(Tree).later(windows, windows.Add(time.Hour)))
}

// Of two folders of the lab at the same depth, the newer one is used.
func TestVersionsOfAFolder(t *testing.T) {
	w := intaketest.NewWork(t)
	w.Commit(2, map[string]string{"work/lab0-toy/counter.go": "package toy // new"})
	w.Commit(1, map[string]string{"backup/lab0-toy/counter.go": "package toy // old"})
	monday := time.Date(2026, 11, 30, 12, 0, 0, 0, time.UTC)
	require.NoError(t, os.Chtimes(filepath.Join(w.Dir, "work/lab0-toy/counter.go"), monday, monday))
	earlier := monday.Add(-time.Hour)
	require.NoError(t, os.Chtimes(filepath.Join(w.Dir, "backup/lab0-toy/counter.go"), earlier, earlier))
	for _, at := range []string{packZip(t, w.Dir), w.Bare(), w.Dir} {
		tree, _, err := At(at).For(toy).Read(nil)
		require.NoError(t, err)
		require.Contains(t, tree.Go, "work/lab0-toy/counter.go")
		require.Len(t, tree.Warnings, 1)
	}
}

// Several downloads of a file are no class of students.
func TestDownloadsOfAFile(t *testing.T) {
	dir := t.TempDir()
	for i, name := range []string{"counter.go", "counter (1).go", "counter (2).go"} {
		intaketest.Write(t, dir, map[string]string{name: "package toy\n\nfunc Add() {}\n" + strings.Repeat("\n", i)})
		at := time.Date(2026, 11, 30, i, 0, 0, 0, time.UTC)
		require.NoError(t, os.Chtimes(filepath.Join(dir, name), at, at))
	}
	found, _, err := Discover([]string{dir}, toy)
	require.NoError(t, err)
	tree, err := versionsIn(found[0].Path)
	require.NoError(t, err)
	require.Contains(t, tree.Go, "counter (2).go")
	require.Len(t, tree.Go, 1)
}
