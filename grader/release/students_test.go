package release

import (
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// A student has a repository with the release in a folder.
type student struct {
	t       *testing.T
	dir     string // of the release
	program string // update/main.go, built
}

func (s student) git(args ...string) string {
	s.t.Helper()
	out, err := s.run("git", args...)
	require.NoError(s.t, err, out)
	return out
}

func (s student) run(name string, args ...string) (string, error) {
	cmd := exec.Command(name, args...)
	cmd.Dir = s.dir
	out, err := cmd.CombinedOutput()
	return string(out), err
}

func (s student) write(name, text string) {
	s.t.Helper()
	at := filepath.Join(s.dir, name)
	require.NoError(s.t, os.MkdirAll(filepath.Dir(at), 0o755))
	require.NoError(s.t, os.WriteFile(at, []byte(text), 0o644))
}

func (s student) read(name string) string {
	s.t.Helper()
	text, err := os.ReadFile(filepath.Join(s.dir, name))
	require.NoError(s.t, err)
	return string(text)
}

// commit commits all files of the student.
func (s student) commit() {
	s.t.Helper()
	s.git("add", "-A")
	s.git("commit", "-q", "-m", "my work")
}

func (s student) update(url string) string {
	s.t.Helper()
	out, err := s.run(s.program, url)
	require.NoError(s.t, err, out)
	return out
}

// gitconfig has settings with which a plain "git pull" or "git merge" fails.
const gitconfig = `
[user]
	name = Grace
	email = grace@example.org
[pull]
	ff = only
[merge]
	ff = only
[maintenance]
	auto = false
`

func useGitconfig(t *testing.T) {
	config := filepath.Join(t.TempDir(), "gitconfig")
	require.NoError(t, os.WriteFile(config, []byte(gitconfig), 0o644))
	t.Setenv("GIT_CONFIG_GLOBAL", config)
	t.Setenv("GIT_CONFIG_NOSYSTEM", "1")
}

// Students merge later releases with one command and keep their work, with every beginning.
func TestStudentsUpdate(t *testing.T) {
	if testing.Short() {
		t.Skip("runs git hundreds of times")
	}
	c := newCheckout(t)
	useGitconfig(t)

	c.grow(Options{Labs: []string{"lab1-toy"}, Parts: []string{"1A"}}) // the students begin with the second
	first := released(t, c.Course, Options{Labs: []string{"lab1-toy"}})
	c.grow(Options{Labs: []string{"lab1-toy"}})
	course := filepath.Join(t.TempDir(), "course.git")
	c.do("init", "-q", "--bare", "-b", "main", course)
	c.do("push", "-q", course, "student:main")

	// The staff keep a clone for the template, which has a file of its own.
	template := student{t: t, dir: filepath.Join(t.TempDir(), "template")}
	c.do("clone", "-q", course, template.dir)
	template.write(".github/workflows/public.yml", "on: push\n")
	template.commit()

	program := buildUpdate(t)
	starts := map[string]func(student) (student, string){
		"clone": func(s student) (student, string) {
			c.do("clone", "-q", course, s.dir)
			return s, course
		},
		"archive": func(s student) (student, string) {
			require.NoError(t, first.Files.WriteFolder(s.dir, io.Discard))
			s.git("init", "-q")
			return s, course
		},
		"archive in a folder of a repository": func(s student) (student, string) {
			c.do("init", "-q", s.dir)
			s.write("README.md", "All my courses.\n")
			s.commit()
			s.dir = filepath.Join(s.dir, "distlabs")
			require.NoError(t, first.Files.WriteFolder(s.dir, io.Discard))
			return s, course
		},
		"template": func(s student) (student, string) {
			c.do("clone", "-q", template.dir, s.dir)
			s.git("checkout", "-q", "--orphan", "squashed")
			s.git("commit", "-q", "-m", "Initial commit")
			return s, template.dir
		},
	}
	students := make(map[string]student)
	urls := make(map[string]string)
	const (
		count = "package toy\n\nfunc Count(words []string) int { return len(words) }\n"
		sell  = "package shop\n\nfunc Sell() { println() }\n"
		tests = "package toy_test // of the student\n"
	)
	for name, start := range starts {
		s, url := start(student{t: t, dir: filepath.Join(t.TempDir(), "work"), program: program})
		s.write("lab1-toy/toy.go", count)
		s.write("lab1-toy/mine.go", "package toy\n")
		students[name], urls[name] = s, url
	}

	publish := func() {
		c.grow(Options{})
		c.do("push", "-q", course, "student:main")
		template.git("pull", "-q", "--no-rebase", "--ff", "--no-edit", c.Repository.Dir, "student")
	}
	c.Tree["lab1-toy/toytest/rules.go"] = []byte("// Package toytest has better rules.\npackage toytest\n")
	c.Tree["lab1-toy/toy.go"] = append(c.Tree["lab1-toy/toy.go"], "\n// A stub that changed.\n"...)
	delete(c.Tree, "lab1-toy/toyapi/api.go")
	publish()
	for name, s := range students {
		out, err := s.run(program, urls[name])
		require.Error(t, err, "%s: uncommitted work is not changed", name)
		require.Contains(t, out, "git commit", name)
		require.Equal(t, count, s.read("lab1-toy/toy.go"), name)
		s.write("lab2-shop/shop.go", sell) // from a newer archive
		s.write("lab2-shop/own_test.go", tests)
		s.write("lab2-shop/README.md", "My report.\n")
		s.commit()

		require.Contains(t, s.update(urls[name]),
			"\nNew: lab2-shop\nChanged: lab1-toy/toytest/rules.go\nRemoved: lab1-toy/toyapi/api.go\n", name)
		require.Equal(t, count, s.read("lab1-toy/toy.go"), name)
		require.FileExists(t, filepath.Join(s.dir, "lab1-toy/mine.go"), name)
		require.Contains(t, s.read("lab1-toy/toytest/rules.go"), "better rules", name)
		require.Equal(t, sell, s.read("lab2-shop/shop.go"), name)
		require.Equal(t, tests, s.read("lab2-shop/own_test.go"), name)
		require.Equal(t, "My report.\n", s.read("lab2-shop/README.md"), name)
		require.FileExists(t, filepath.Join(s.dir, "handouts/lab2-shop.md"), name)
		require.NoFileExists(t, filepath.Join(s.dir, "lab1-toy/toyapi/api.go"), name)
		require.Empty(t, s.git("status", "--porcelain"), name)
	}

	// Now students have changed files of the course, too.
	c.Tree["lab1-toy/toytest/rules.go"] = []byte("// Package toytest has the best rules.\npackage toytest\n")
	c.Tree["labrpc/doc.go"] = []byte("// Package labrpc is a better network.\npackage labrpc\n")
	c.Tree["lab1-toy/own_test.go"] = []byte("package toy_test // with a better example\n")
	publish()
	template.write(".github/workflows/lab2.yml", "on: push\n")
	template.commit()
	for name, s := range students {
		s.write("lab1-toy/own_test.go", tests)
		s.write("lab1-toy/toytest/rules.go", "// Package toytest has my rules.\npackage toytest\n")
		require.NoError(t, os.Remove(filepath.Join(s.dir, "labrpc/doc.go")))
		s.commit()
		out := s.update(urls[name])
		require.Contains(t, out, "\n    lab1-toy/toytest/rules.go\n    labrpc/doc.go\n", name)
		mentionsWorkflow := strings.Contains(out, ".github/workflows/lab2.yml\nIf GitHub rejects")
		require.Equal(t, name == "template", mentionsWorkflow, out)
		require.Contains(t, s.read("lab1-toy/toytest/rules.go"), "the best rules", name)
		require.Equal(t, tests, s.read("lab1-toy/own_test.go"), name)
		require.Contains(t, s.git("show", "HEAD~1:./lab1-toy/toytest/rules.go"), "my rules", name)
		require.Contains(t, s.read("labrpc/doc.go"), "a better network", name)
		require.Equal(t, sell, s.read("lab2-shop/shop.go"), name)
		require.Equal(t, count, s.read("lab1-toy/toy.go"), name)
		require.Empty(t, s.git("status", "--porcelain"), name)
	}
	outer := student{t: t, dir: filepath.Dir(students["archive in a folder of a repository"].dir)}
	require.Equal(t, "All my courses.\n", outer.read("README.md"))
	require.Contains(t, students["template"].read(".github/workflows/public.yml"), "push")
	require.Contains(t, students["clone"].update(course), "already")
}

// A student has committed every file with CRLF, in a release that had no .gitattributes. Only real edits count as
// changes, whether or not the student's history begins with a release.
func TestLineEndsAreNotEdits(t *testing.T) {
	if testing.Short() {
		t.Skip("compiles the program update")
	}
	c := newCheckout(t)
	useGitconfig(t)
	const lines = "// 1\n// 2\n// 3\n// 4\n// 5\npackage labrpc\n"
	names := []string{"labrpc/untouched.go", "labrpc/merged.go", "labrpc/replaced.go", "labrpc/removed.go"}
	for _, text := range []string{"package labrpc\n", lines} { // the students begin with the second release
		for _, name := range names {
			c.Tree[name] = []byte(text)
		}
		r := released(t, c.Course, Options{})
		delete(r.Files, ".gitattributes")
		_, err := r.Grow(t.Context(), c.Repository, "student", c.head)
		require.NoError(t, err)
	}
	clone := func() student {
		s := student{t: t, dir: t.TempDir()}
		c.do("clone", "-q", "-c", "core.autocrlf=true", "-b", "student", ".", s.dir)
		return s
	}
	cloned, squashed := clone(), clone()
	squashed.git("checkout", "-q", "--orphan", "squashed")

	for _, name := range names {
		c.Tree[name] = []byte(strings.Replace(lines, "1", "theirs", 1))
	}
	delete(c.Tree, "labrpc/removed.go")
	c.grow(Options{})
	require.NotContains(t, clone().read("labrpc/untouched.go"), "\r", "a new clone has LF")

	program := buildUpdate(t)
	for _, s := range []student{cloned, squashed} {
		s.write("labrpc/merged.go", strings.Replace(s.read("labrpc/merged.go"), "5", "mine", 1))
		s.write("labrpc/replaced.go", strings.Replace(s.read("labrpc/replaced.go"), "1", "mine", 1))
		s.git("config", "core.autocrlf", "false")
		s.git("add", "--renormalize", ".")
		s.commit()
		require.Contains(t, s.git("show", "HEAD:labrpc/untouched.go"), "\r\n")

		out, err := s.run(program, c.Repository.Dir, "student")
		require.NoError(t, err, out)
		require.Contains(t, out, ":\n    labrpc/replaced.go\nTo see")
		require.Contains(t, s.read("labrpc/untouched.go"), "theirs")
		require.Regexp(t, "(?s)theirs.*mine", s.read("labrpc/merged.go"))
		require.NoFileExists(t, filepath.Join(s.dir, "labrpc/removed.go"))
		require.Empty(t, s.git("status", "--porcelain"))
	}
}
