//go:build unix

package cli

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/grading"
	"distlabs/grader/internal/disk"
	"distlabs/grader/runner"
	"distlabs/grader/runner/runnertest"
)

// A crashClass is a class of two with a Canvas gradebook, for tests that interrupt commands.
type crashClass struct {
	t      *testing.T
	course *runner.Course
	root   string
	db     string // outside root, so that runs are reused

	// onlyCrashes skips the write errors, which are slow because each needs its own run of the command.
	onlyCrashes bool
}

func newCrashClass(t *testing.T) *crashClass {
	c := &crashClass{t: t, course: runnertest.Toy(t), root: t.TempDir(), db: filepath.Join(t.TempDir(), "runs.db")}
	for _, student := range []string{"ada", "ben"} {
		for _, file := range []string{"/counter.go", "/greet.go"} {
			c.copy("solutions/lab0-toy"+file, "class/"+student+file)
		}
	}
	const book = `Student,ID,SIS User ID,SIS Login ID,Section,Lab 0 (501)
    Points Possible,,,,,10.00
"Adler, Ada",7001,91,ada,A,
"Brook, Ben",7002,92,ben,A,
`
	require.NoError(t, os.WriteFile(c.path("book.csv"), []byte(book), 0o644))

	shortenStartup(t)

	// The output of hundreds of commands would hide a failure.
	null, err := os.OpenFile(os.DevNull, os.O_WRONLY, 0)
	require.NoError(t, err)
	stdout, stderr := os.Stdout, os.Stderr
	os.Stdout, os.Stderr = null, null
	t.Cleanup(func() {
		os.Stdout, os.Stderr = stdout, stderr
		null.Close()
	})
	return c
}

// shortenStartup remembers the answers of git, and disables bubblewrap. Those programs take most of the time when a
// class is graded from stored runs, and none of them touches the report.
func shortenStartup(t *testing.T) {
	bin := t.TempDir()
	require.NoError(t, runnertest.Remember(bin, "git", runnertest.Toy(t).Root))
	require.NoError(t, runnertest.BreakBubblewrap(bin))
	t.Setenv("PATH", bin+string(os.PathListSeparator)+os.Getenv("PATH"))
}

func (c *crashClass) path(name string) string { return filepath.Join(c.root, filepath.FromSlash(name)) }

// copy copies a file from the course.
func (c *crashClass) copy(from, to string) {
	require.NoError(c.t, disk.WriteAll(c.root, map[string][]byte{to: []byte(runnertest.ReadText(c.t, c.course.Path(from)))}))
}

func (c *crashClass) grade(flags ...string) []string {
	return append([]string{"grade", "-unsafe", "-sandbox", "bubblewrap", "-lab", "lab0-toy", "-runs", "1", "-db", c.db,
		"-roster", c.path("book.csv"), "-column", "Lab 0", "-o", c.path("out/lab"), c.path("class")}, flags...)
}

func (c *crashClass) override(student string) []string {
	return []string{"override", "-r", c.path("out/lab"), student, "TestCountsUp0A", "3", "-reason", "copied"}
}

func (c *crashClass) regrade() []string {
	return []string{"regrade", "-unsafe", "-sandbox", "bubblewrap", c.path("out/lab"), c.path("out/new")}
}

func (c *crashClass) forget(student string) []string {
	return []string{"forget", "-yes", "-r", c.path("out"), student}
}

func (c *crashClass) run(command []string) error {
	return runGrader(c.t.Context(), c.course, command...)
}

func (c *crashClass) mustRun(commands ...[]string) {
	c.t.Helper()
	for _, command := range commands {
		mustRunGrader(c.t, c.course, command...)
	}
}

// recover does what every command does before it reads a report.
func (c *crashClass) recover() error {
	return errors.Join(grading.Restore(c.t.Context(), c.path("out/lab")), grading.Restore(c.t.Context(), c.path("out/new")))
}

var timestamp = regexp.MustCompile(`\d{4}-\d\d-\d\d([T ]\d\d:[\d:.Z+-]+)?`)

// reports returns the grades, holds, decisions and uploads of all finished reports, without their times.
func (c *crashClass) reports() string {
	var all strings.Builder
	aside, _ := filepath.Glob(c.path("out/lab/lab0-toy-*"))
	for _, out := range append(aside, c.path("out/lab"), c.path("out/new")) {
		if !disk.Exists(filepath.Join(out, grading.StateFile)) {
			continue
		}
		grades, err := grading.Grades(out)
		require.NoError(c.t, err)
		for _, g := range grades {
			fmt.Fprintln(&all, g.Student, g.Points, g.Provisional)
		}
		for _, name := range []string{"grades.csv", "canvas.csv", "overrides.json", "uploads.json"} {
			text, _ := os.ReadFile(filepath.Join(out, name)) // there may be no overrides
			fmt.Fprintf(&all, "%s:\n%s", name, text)
		}
	}
	return timestamp.ReplaceAllString(all.String(), "TIME")
}

// outcome adds the names of all files to the reports, so that leftovers are noticed.
func (c *crashClass) outcome() string {
	return c.reports() + strings.Join(slices.Sorted(maps.Keys(imageOf(c.t, c.root))), "\n")
}

func (c *crashClass) requireForgotten(name string) {
	for path, e := range imageOf(c.t, c.root) {
		require.False(c.t, strings.Contains(e.text, name), "%s mentions %s", path, name)
	}
}
