package release

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// unusualSettings change what git prints, or how it merges. The arguments are the paths of fakeGPG and of a file with
// attributes.
const unusualSettings = `
[user]
	name = Zoë Staff
	email = zoe@example.org
[commit]
	gpgSign = true
[gpg]
	program = %q
[log]
	showSignature = true
	date = relative
[i18n]
	logOutputEncoding = UTF-16
[core]
	quotePath = true
	autocrlf = true
	attributesFile = %q
	abbrev = 5
[color]
	ui = always
	grep = always
	branch = always
[column]
	ui = always
[diff]
	renames = copies
	relative = true
[grep]
	patternType = fixed
[status]
	showUntrackedFiles = no
	branch = true
	renames = copies
[merge]
	verifySignatures = true
	renames = true
[branch "main"]
	mergeOptions = --no-commit
[pull]
	rebase = true
[maintenance]
	auto = false
`

// fakeGPG signs every commit, and comments on every signature.
const fakeGPG = `#!/bin/sh
cat >/dev/null
printf 'gpg: a comment\n[GNUPG:] SIG_CREATED \n' >&2
printf '%s\n' '-----BEGIN PGP SIGNATURE-----' '-----END PGP SIGNATURE-----'
`

// useUnusualSettings gives git the unusualSettings, and a default hash function.
func useUnusualSettings(t *testing.T, format string) {
	if runtime.GOOS == "windows" {
		t.Skip("needs a shell")
	}
	dir := t.TempDir()
	gpg, attributes, config := filepath.Join(dir, "gpg"), filepath.Join(dir, "attributes"), filepath.Join(dir, "config")
	require.NoError(t, os.WriteFile(gpg, []byte(fakeGPG), 0o755))
	require.NoError(t, os.WriteFile(attributes, []byte("*.svg export-ignore\n"), 0o644))
	require.NoError(t, os.WriteFile(config, fmt.Appendf(nil, unusualSettings, gpg, attributes), 0o644))
	t.Setenv("GIT_CONFIG_GLOBAL", config)
	t.Setenv("GIT_CONFIG_NOSYSTEM", "1")
	t.Setenv("GIT_DEFAULT_HASH", format)
}

var formats = []string{"sha1", "sha256"}

// The staff's commands read and write the same things whatever the settings and the hash function are.
func TestStaffWithUnusualSettings(t *testing.T) {
	for _, format := range formats {
		t.Run(format, func(t *testing.T) {
			useUnusualSettings(t, format)
			ctx, c := t.Context(), newCheckout(t)
			c.Tree["handouts/Übung 1.md"] = []byte("Two\nlines\n")
			c.commitAll("a quoted path")
			c.do("commit", "-q", "-S", "--allow-empty", "-m", "signed", "--author", "Zoë Staff <zoe@example.org>")
			c.do("branch", "-m", "trünk")

			var err error
			c.head, err = c.Commit(ctx, "HEAD")
			require.NoError(t, err)
			require.Equal(t, Commit{c.do("rev-parse", "HEAD"), "1764000000 +0100"}, c.head)
			files, err := c.Files(ctx, c.head)
			require.NoError(t, err)
			same(t, c.Tree, files)
			staff, err := c.Staff(ctx, c.head)
			require.NoError(t, err)
			require.Equal(t, []string{"Ada Staff", "Zoë Staff", "ada@example.org", "zoe@example.org"}, staff)

			one := Options{Labs: []string{"lab1-toy"}}
			require.False(t, c.HasReleased(ctx, "student", "lab1-toy"))
			require.True(t, c.grow(one).New)
			require.False(t, c.grow(one).New, "nothing has changed")
			require.True(t, c.HasReleased(ctx, "student", "lab1-toy"))
			require.False(t, c.HasReleased(ctx, "student", "lab2-shop"))
			source, err := c.LastSource(ctx, "student")
			require.NoError(t, err)
			require.Equal(t, c.head.Hash[:12], source)
			c.grow(Options{})
			_, err = c.Undo(ctx, "student")
			require.NoError(t, err)
			require.False(t, c.HasReleased(ctx, "student", "lab2-shop"))

			dirty, err := c.Uncommitted(ctx)
			require.NoError(t, err)
			require.False(t, dirty)
			require.NoError(t, os.WriteFile(filepath.Join(c.Repository.Dir, "new.go"), nil, 0o644))
			dirty, err = c.Uncommitted(ctx)
			require.NoError(t, err)
			require.True(t, dirty, "a new file is not committed")

			_, err = c.Solutions(ctx, c.Repository, "solutions", c.head)
			require.NoError(t, err)
			require.NoError(t, c.CheckStubs(ctx, ""))
			c.do("switch", "-q", "solutions")
			require.ErrorContains(t, c.CheckStubs(ctx, ""), "git switch trünk")
		})
	}
}

// A pair can update with unusual settings, even if their repository and the course's have different hash functions.
func TestPairWithUnusualSettings(t *testing.T) {
	if testing.Short() {
		t.Skip("runs git hundreds of times")
	}
	program := buildUpdate(t)
	for _, ours := range formats {
		for _, theirs := range formats {
			t.Run(ours+" course, "+theirs+" pair", func(t *testing.T) { updateAsPair(t, program, ours, theirs) })
		}
	}
}

func updateAsPair(t *testing.T, program, courseFormat, pairFormat string) {
	useUnusualSettings(t, courseFormat)
	c := newCheckout(t)
	c.grow(Options{Labs: []string{"lab1-toy"}, Parts: []string{"1A"}})
	c.grow(Options{Labs: []string{"lab1-toy"}})
	place := t.TempDir()
	course, server := filepath.Join(place, "course.git"), filepath.Join(place, "server.git")
	c.do("init", "-q", "--bare", "-b", "main", course)
	publish := func(o Options) {
		c.grow(o)
		c.do("push", "-q", course, "student:main")
	}
	publish(Options{Labs: []string{"lab1-toy"}})
	t.Setenv("GIT_DEFAULT_HASH", pairFormat)

	// The pair keeps the second release in a folder of their repository, and ignores the advice about its format.
	ada := student{t: t, dir: filepath.Join(place, "ada", "Übungen 1"), program: program}
	require.NoError(t, released(t, c.Course, Options{Labs: []string{"lab1-toy"}}).Files.WriteFolder(ada.dir, io.Discard))
	t.Setenv("GIT_CEILING_DIRECTORIES", place)
	out, err := ada.run(program, course)
	require.Error(t, err)
	require.Contains(t, out, "git init --object-format="+courseFormat+"\n")
	ada.git("init", "-q", "-b", "main", "..")
	ada.commit()
	const solved = "package toy\n\nfunc Count(words []string) int { return len(words) }\n"
	ada.write("lab1-toy/toy.go", solved)
	ada.write("lab1-toy/toy_test.go", "package toy_test // edited while debugging\n")
	ada.commit()
	before := strings.TrimSpace(ada.git("rev-parse", "HEAD"))
	ada.git("clone", "-q", "--bare", "..", server)
	ada.git("remote", "add", "origin", server)
	ada.git("push", "-q", "-u", "origin", "main")
	ben := student{t: t, dir: filepath.Join(place, "ben", "Übungen 1"), program: program}
	ada.git("clone", "-q", server, filepath.Dir(ben.dir))
	ben.write("lab1-toy/ben.go", "package toy\n")
	ben.commit()
	ben.git("push", "-q")

	publish(Options{})
	out = ada.update("../course.git")
	require.Contains(t, out, "\nNew: lab2-shop\n")
	require.NotContains(t, out, "changed both", "the edited test has not changed since the second release")
	require.Contains(t, out, "git pull --no-rebase")
	require.Contains(t, ada.update(course), "already")

	// Ada forgets the advice, and update shows her the way back.
	_, err = ada.run("git", "-c", "merge.verifySignatures=false", "pull")
	require.Error(t, err)
	out, err = ada.run(program, course)
	require.Error(t, err)
	require.Contains(t, out, "git rebase --abort\n    git pull --no-rebase")
	ada.git("rebase", "--abort")
	ada.git("pull", "-q", "--no-rebase", "--no-edit", "--commit", "--no-verify-signatures")
	ada.git("push", "-q")

	// Ben's update continues from the release that Ada merged.
	ben.git("pull", "-q", "--no-rebase", "--no-verify-signatures")
	require.Contains(t, ben.update(course), "already")
	c.Tree["lab1-toy/toy_test.go"] = append(c.Tree["lab1-toy/toy_test.go"], "\n// Better.\n"...)
	publish(Options{})
	ben.git("remote", "add", "course", course)
	out = ben.update("course")
	require.Contains(t, out, "course's version:\n    lab1-toy/toy_test.go\n")
	require.NotContains(t, out, "New: lab2-shop")
	require.Equal(t, solved, ben.git("cat-file", "blob", "HEAD:./lab1-toy/toy.go"))
	require.Contains(t, ben.read("lab1-toy/toy_test.go"), "Better")
	require.FileExists(t, filepath.Join(ben.dir, "lab1-toy/ben.go"))
	require.FileExists(t, filepath.Join(ben.dir, "lab2-shop/shop.go"))
	require.Empty(t, ben.git("status", "--porcelain", "--untracked-files=all"))
	ben.git("merge-base", "--is-ancestor", before, "HEAD")

	// Neither a wrong branch nor an unresolved conflict gets advice about something else.
	out, err = ben.run(program, course, "missing")
	require.Error(t, err)
	require.NotContains(t, out, "identifies commits")
	ada.write("lab1-toy/toy.go", solved+"// Ada's\n")
	ada.commit()
	ada.git("push", "-q")
	ben.write("lab1-toy/toy.go", solved+"// Ben's\n")
	ben.commit()
	_, err = ben.run("git", "pull", "--no-rebase", "--no-verify-signatures")
	require.Error(t, err)
	out, err = ben.run(program, course)
	require.Error(t, err)
	require.Contains(t, out, "merge conflicts")
}

// The first update merges the release that the student began with, even if there is no newer one.
func TestFirstUpdateWarnsOfARebase(t *testing.T) {
	if testing.Short() {
		t.Skip("compiles a program")
	}
	useUnusualSettings(t, "sha256")
	c := newCheckout(t)
	c.grow(Options{})
	s := student{t: t, dir: t.TempDir(), program: buildUpdate(t)}
	require.NoError(t, released(t, c.Course, Options{}).Files.WriteFolder(s.dir, io.Discard))
	s.git("init", "-q")
	s.commit()
	for _, merges := range []bool{true, false} {
		out, err := s.run(s.program, c.Repository.Dir, "student")
		require.NoError(t, err, out)
		require.Contains(t, out, "already")
		require.Equal(t, merges, strings.Contains(out, "git pull --no-rebase"), out)
	}
}
