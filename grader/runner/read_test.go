package runner

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/intake/intaketest"
	"distlabs/grader/marks"
)

// If all files of the lab are stubs, a warning names the folders and branches with other versions.
func TestWorkInAnotherPlace(t *testing.T) {
	course := toyCourse(t)
	stubs, err := course.StubsOf(&course.Labs[0])
	require.NoError(t, err)
	files := map[string]string{"other/counter.go": "package other\n"}
	for name, text := range stubs {
		files["lab0-toy/"+name] = string(text)
	}
	mine := map[string]string{"counter.go": "package toy\nvar mine int\n"}

	w := intaketest.NewWork(t)
	w.Commit(1, files)
	read := func(at string) []string {
		sub, err := course.Read(intake.At(at), &course.Labs[0])
		require.NoError(t, err)
		require.NotEmpty(t, sub.Files)
		return sub.Warnings
	}
	require.Empty(t, read(w.Dir), "nothing was done anywhere")
	w.Git("checkout", "-q", "-b", "done")
	w.Commit(2, map[string]string{"lab0-toy/counter.go": mine["counter.go"]})
	w.Git("checkout", "-q", "main")
	clone := filepath.Join(t.TempDir(), "ada")
	w.Git("clone", "-q", w.Dir, clone)
	for at, branch := range map[string]string{w.Dir: "done", w.Bare(): "done", clone: "origin/done"} {
		warnings := read(at)
		require.Len(t, warnings, 1)
		require.Contains(t, warnings[0], "on the branch "+branch+" (counter.go)")
	}

	dir := t.TempDir()
	intaketest.Write(t, dir, files)
	intaketest.Write(t, dir, mine)
	intaketest.Write(t, dir, map[string]string{"old/counter.go": "package toy\nvar old int\n"})
	warnings := read(dir)
	require.Len(t, warnings, 1)
	require.Contains(t, warnings[0], "at the top level (counter.go), in the folder old (counter.go)")
	intaketest.Write(t, dir, map[string]string{"lab0-toy/greet.go": "package toy // mine\n"})
	require.Len(t, read(dir), 2, "one part was written, but the other part's files are still elsewhere")
	intaketest.Write(t, dir, map[string]string{"lab0-toy/counter.go": mine["counter.go"]})
	require.Empty(t, read(dir), "both files of the lab were changed")
}

// If a student has replaced a branch after the deadline, the last commit before it can have only stubs. The
// warning then says that the changed files came after the deadline, and names another branch only if it had
// them in time.
func TestWorkAfterTheDeadline(t *testing.T) {
	course := toyCourse(t)
	stubs, err := course.StubsOf(&course.Labs[0])
	require.NoError(t, err)
	files := make(map[string]string)
	for name, text := range stubs {
		files["lab0-toy/"+name] = string(text)
	}
	mine := func(n string) map[string]string {
		return map[string]string{"lab0-toy/counter.go": "package toy // " + n + "\n"}
	}
	w := intaketest.NewWork(t)
	w.Commit(1, files)
	w.Git("branch", "done")
	w.Commit(12, mine("squashed"))
	deadline := time.Date(2026, 11, 10, 23, 59, 0, 0, time.UTC)
	read := func(at string) []string {
		h := intake.At(at)
		h.Revision.Before = deadline
		sub, err := course.Read(h, &course.Labs[0])
		require.NoError(t, err)
		require.Equal(t, files["lab0-toy/counter.go"], string(sub.Files["counter.go"]))
		return sub.Warnings
	}
	for _, at := range []string{w.Dir, w.Bare()} {
		warnings := read(at)
		require.Len(t, warnings, 1)
		require.Contains(t, warnings[0], "at the deadline. Changes were made later "+
			"on the branch main (counter.go, last commit on 2026-11-12 12:00 UTC)")
	}
	w.Git("checkout", "-q", "done")
	w.Commit(8, mine("in time"))
	w.Commit(13, mine("too late"))
	w.Git("checkout", "-q", "main")
	warnings := read(w.Bare())
	require.Len(t, warnings, 2)
	require.Contains(t, warnings[0], "on the branch main")
	require.NotContains(t, warnings[0], "done")
	require.Contains(t, warnings[1], "modified versions on the branch done (counter.go). If those are yours")
	require.Contains(t, warnings[1], "on the branch being graded")
}

func TestAdviceAboutAnUploadMentionsNoBranch(t *testing.T) {
	course := toyCourse(t)
	stubs, err := course.Stubs(&course.Labs[0])
	require.NoError(t, err)
	dir := t.TempDir()
	intaketest.Write(t, dir, map[string]string{
		"lab0-toy/counter.go": string(stubs["counter.go"]),
		"lab0-toy/greet.go":   string(stubs["greet.go"]),
		"counter.go":          "package toy // mine\n",
	})
	sub, err := course.Read(intake.At(dir), &course.Labs[0])
	require.NoError(t, err)
	warnings := strings.Join(sub.Warnings, "\n")
	require.Contains(t, warnings, "submit them in the lab0-toy folder")
	require.NotContains(t, warnings, "branch")
}

// A folder with a repository of its own is not part of the repository around it. The message contains the
// command that adds it.
func TestRepositoryInARepository(t *testing.T) {
	course := toyCourse(t)
	inner, w := intaketest.NewWork(t), intaketest.NewWork(t)
	inner.Commit(1, map[string]string{"counter.go": "package toy\n"})
	require.NoError(t, os.Rename(inner.Dir, filepath.Join(w.Dir, "lab0-toy")))
	w.Commit(1, map[string]string{"README.md": "hello"})
	clone := filepath.Join(t.TempDir(), "ada")
	w.Git("clone", "-q", w.Dir, clone)
	for _, at := range []string{w.Bare(), clone} {
		_, err := course.Read(intake.At(at), &course.Labs[0])
		rejection := new(marks.Rejection)
		require.ErrorAs(t, err, &rejection)
		require.Equal(t, "no .go file of lab0-toy was submitted", rejection.Text)
		require.Len(t, rejection.Lines, 1)
		require.Contains(t, rejection.Lines[0], "git rm --cached lab0-toy && git add lab0-toy")
		require.Contains(t, course.Inspect(intake.At(at), &course.Labs[0]).Faulty, rejection.Lines[0])
	}

	// The command works.
	require.NoError(t, os.RemoveAll(filepath.Join(w.Dir, "lab0-toy/.git")))
	w.Git("rm", "-q", "--cached", "lab0-toy")
	w.Git("add", "lab0-toy")
	w.Git("commit", "-q", "-m", "Add lab0-toy")
	_, err := course.Read(intake.At(w.Bare()), &course.Labs[0])
	require.NoError(t, err)
}

// Files are compiled under names that the go command accepts.
func TestNamesOfCompiledFiles(t *testing.T) {
	taken := map[string][]byte{"a-b.go": {}, "a-b-2.go": {}}
	for name, want := range map[string]string{
		"raft.go":       "raft.go",
		"raft_log.go":   "raft_log.go",
		"Übung.go":      "Übung.go",
		"2.go":          "2.go",
		"-x.go":         "file-x.go",
		"raft (1).go":   "raft--1-.go",
		"my windows.go": "my-windows.go",
		"a?b.go":        "a-b-3.go",
	} {
		require.Equal(t, want, buildable(name, taken, func(name string) string { return name }))
	}
}
