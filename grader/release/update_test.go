package release

import (
	"io"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// buildUpdate compiles the program update, and returns its path.
func buildUpdate(t *testing.T) string {
	program := filepath.Join(t.TempDir(), "main.exe")
	out, err := exec.Command("go", "build", "-buildvcs=false", "-o", program, "update/main.go").CombinedOutput()
	require.NoError(t, err, string(out))
	return program
}

// newStudent makes the first release, and returns a student who has committed its archive. Git ignores the files that
// match the patterns.
func newStudent(t *testing.T, c *checkout, ignored ...string) student {
	if testing.Short() {
		t.Skip("compiles the program update")
	}
	useGitconfig(t)
	c.grow(Options{})
	s := student{t: t, dir: t.TempDir(), program: buildUpdate(t)}
	require.NoError(t, released(t, c.Course, Options{}).Files.WriteFolder(s.dir, io.Discard))
	s.git("init", "-q")
	s.write(".git/info/exclude", strings.Join(ignored, "\n"))
	s.commit()
	return s
}

// updateFrom makes another release, and merges it.
func (s student) updateFrom(c *checkout) string {
	s.t.Helper()
	c.grow(Options{})
	out, err := s.run(s.program, c.Repository.Dir, "student")
	require.NoError(s.t, err, out)
	require.Empty(s.t, s.git("status", "--porcelain"))
	return out
}

// Students run update/main.go, so Go would leave out any other file.
func TestUpdateIsOneFile(t *testing.T) {
	files, err := filepath.Glob("update/*.go")
	require.NoError(t, err)
	require.Equal(t, []string{filepath.Join("update", "main.go")}, files)
}

// Instructors may have announced either command.
func TestUpdateRunsAsFileAndAsFolder(t *testing.T) {
	c := newCheckout(t)
	s := newStudent(t, c)
	require.Contains(t, s.read("README.md"), "\ngo run update/main.go URL\n")
	for _, program := range []string{"update/main.go", "./update"} {
		text := "package labrpc // for " + program + "\n"
		c.Tree["labrpc/doc.go"] = []byte(text)
		c.grow(Options{})
		out, err := s.run("go", "run", program, c.Repository.Dir, "student")
		require.NoError(t, err, out)
		require.Equal(t, text, s.read("labrpc/doc.go"))

		out, _ = s.run("go", "run", program)
		require.Contains(t, out, "Usage: go run update/main.go URL")
	}
}

// Many students have a global list of ignored files, and the usual one for Python contains /site.
func TestUpdateMergesIgnoredFiles(t *testing.T) {
	const dir = "lab1-toy/internal/ignored/"
	c := newCheckout(t)
	for _, name := range []string{"changed", "unchanged", "removed", "forced"} {
		c.Tree[dir+name+".go"] = []byte("package ignored // old\n")
	}
	s := newStudent(t, c, "ignored/")
	s.write(dir+"forced.go", "package ignored // mine\n")
	s.git("add", "--force", dir+"forced.go")
	s.commit()

	delete(c.Tree, dir+"removed.go")
	for round, text := range []string{"package ignored // new\n", "package ignored // newest\n"} {
		names := []string{dir + "added.go", dir + "changed.go", dir + "forced.go"}
		for _, name := range names {
			c.Tree[name] = []byte(text)
		}
		out := s.updateFrom(c)
		for _, name := range names {
			require.Equal(t, text, s.read(name))
		}
		if round == 0 {
			require.Contains(t, out, ":\n    "+dir+"forced.go\nTo see", "the student changed no other file")
		}
		require.FileExists(t, filepath.Join(s.dir, dir+"unchanged.go"))
		require.NotContains(t, s.git("ls-files", "--others"), "~", "git has left no second copies")
	}
}

// The course renames a folder in which a student has added one file and edited another.
func TestUpdateDoesNotFollowRenames(t *testing.T) {
	c := newCheckout(t)
	text := "package old\n" + strings.Repeat("\n// This line stays the same.\n", 20)
	c.Tree["lab1-toy/internal/old/edited.go"] = []byte(text)
	s := newStudent(t, c)
	s.write("lab1-toy/internal/old/notes.txt", "My notes.\n")
	s.write("lab1-toy/internal/old/edited.go", strings.Replace(text, "old", "mine", 1))
	s.commit()

	delete(c.Tree, "lab1-toy/internal/old/edited.go")
	c.Tree["lab1-toy/internal/renamed/edited.go"] = []byte(strings.Replace(text, "old", "renamed", 1))
	out := s.updateFrom(c)
	require.Equal(t, "My notes.\n", s.read("lab1-toy/internal/old/notes.txt"))
	require.Contains(t, s.read("lab1-toy/internal/renamed/edited.go"), "package renamed")
	require.Contains(t, out, ":\n    lab1-toy/internal/old/edited.go\nTo see")
	require.NoFileExists(t, filepath.Join(s.dir, "lab1-toy/internal/old/edited.go"))
}

// Git overwrites an ignored file without asking.
func TestUpdateSparesIgnoredWork(t *testing.T) {
	const name = "lab1-toy/later.go"
	c := newCheckout(t)
	s := newStudent(t, c, name)
	s.write(name, "package toy // my early work\n")
	c.Tree[name] = []byte("package toy\n")
	c.grow(Options{})
	out, err := s.run(s.program, c.Repository.Dir, "student")
	require.Error(t, err)
	require.Contains(t, out, "git add --force "+name)

	s.git("add", "--force", name)
	s.commit()
	s.updateFrom(c)
	require.Contains(t, s.read(name), "my early work")
}
