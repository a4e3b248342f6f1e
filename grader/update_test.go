package main

import (
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"

	"distlabs/grader/disk"
	"distlabs/grader/release"
	"distlabs/grader/skip"
	"distlabs/grader/trial"
	"distlabs/grader/trial/trialtest"
	labcourse "distlabs/labrpc/course"
	"distlabs/labrpc/source"
)

// withTables is the last released commit whose handouts have rows of tests to paste into own_test.go.
const withTables = "076737c3"

// The program update of that release takes a student's checkout to today's release. The student's files stay as
// they are, and all tests compile with them.
func TestCostlyUpdateKeepsPastedTests(t *testing.T) {
	trialtest.Costly(t)
	course := theCourse(t)
	history := &release.Repository{Dir: course.Root}
	from, err := history.Commit(t.Context(), withTables)
	if err != nil {
		t.Skipf("this clone lacks commit %s", withTables)
	}
	old, err := history.Files(t.Context(), from)
	require.NoError(t, err)
	now, err := courseNow(course)
	require.NoError(t, err)
	today, err := now.Release(release.Options{})
	require.NoError(t, err)
	earlier := *today
	earlier.Files = releasedFilesOf(old)

	t.Setenv("GIT_CONFIG_GLOBAL", os.DevNull)
	t.Setenv("GIT_CONFIG_NOSYSTEM", "1")
	staff, student := &release.Repository{Dir: t.TempDir()}, t.TempDir()
	runIn(t, staff.Dir, "git", "init", "-q")
	_, err = earlier.Grow(t.Context(), staff, "student", from)
	require.NoError(t, err)

	work := workOfStudent(t, old)
	runIn(t, student, "git", "clone", "-q", "-b", "student", staff.Dir, ".")
	runIn(t, student, "git", "config", "user.name", "student")
	runIn(t, student, "git", "config", "user.email", "student@example.org")
	runIn(t, student, "git", "config", "maintenance.auto", "false")
	require.NoError(t, disk.WriteAll(student, work))
	runIn(t, student, "git", "add", "-A")
	runIn(t, student, "git", "commit", "-q", "-m", "my work")

	_, err = today.Grow(t.Context(), staff, "student", from)
	require.NoError(t, err)
	printed := runIn(t, student, "go", "run", "./update", staff.Dir, "student")
	require.Contains(t, printed, "Your files are unchanged.")
	require.NotContains(t, printed, "both changed")

	for name, text := range work {
		require.Equal(t, string(text), trialtest.ReadText(t, student, name), name)
	}
	for name, text := range today.Files {
		if work[name] == nil && !isStubFile(name) {
			require.Equal(t, string(text), trialtest.ReadText(t, student, name), name)
		}
	}
	compileLabsOf(t, course, student)
}

// releasedFilesOf returns the files that students get of an earlier commit, and a few more.
func releasedFilesOf(course release.Tree) release.Tree {
	files := release.Tree{
		"update/main.go":             course["grader/release/update/main.go"],
		"labrpc/simtest/version.txt": []byte(withTables + "\n"),
		"go.mod":                     course["go.mod"],
		"go.sum":                     course["go.sum"],
	}
	for name, text := range course {
		released := strings.HasPrefix(name, "lab") || strings.HasPrefix(name, "handouts/")
		if released && path.Base(name) != skip.File && files[name] == nil {
			files[name] = text
		}
	}
	return files
}

// workOfStudent returns the reference solutions of an earlier commit, which have files besides the stubs, and
// the tests that were pasted from its handouts.
func workOfStudent(t *testing.T, course release.Tree) release.Tree {
	work := release.Tree{"notes.md": []byte("My notes.\n")}
	for _, name := range course.Below("solutions") {
		if mine := strings.TrimPrefix(name, "solutions/"); isStubFile(mine) {
			work[mine] = course[name]
		}
	}
	pasted, err := txtar.ParseFile("testdata/pasted.txtar")
	require.NoError(t, err)
	for _, file := range pasted.Files {
		work[file.Name] = file.Data
	}
	return work
}

// isStubFile reports whether a path is that of a student's file in the folder of a lab.
func isStubFile(name string) bool {
	return labcourse.IsLab(path.Dir(name)) && source.IsStudentFile(name)
}

// compileLabsOf compiles the labs of a checkout with their tests. It uses the other packages of the course, which
// are the same and have been compiled before.
func compileLabsOf(t *testing.T, course *trial.Course, checkout string) {
	replace := make(map[string]string)
	overlay := filepath.Join(t.TempDir(), "overlay.json")
	args := []string{"list", "-test", "-export", "-overlay", overlay}
	for _, lab := range course.Labs {
		require.FileExists(t, filepath.Join(checkout, lab.Dir, labcourse.FurtherTests))
		ours, err := filepath.Glob(course.Path(lab.Dir + "/*.go"))
		require.NoError(t, err)
		for _, file := range ours {
			replace[file] = ""
		}
		theirs, err := filepath.Glob(filepath.Join(checkout, lab.Dir, "*.go"))
		require.NoError(t, err)
		for _, file := range theirs {
			replace[course.Path(lab.Dir+"/"+filepath.Base(file))] = file
		}
		args = append(args, "./"+lab.Dir)
	}
	require.NoError(t, source.WriteOverlay(replace, overlay))
	runIn(t, course.Root, "go", args...)
}

// runIn runs a program in a folder, and returns its output.
func runIn(t *testing.T, dir, program string, args ...string) string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), program, args...)
	cmd.Dir = dir
	out, err := cmd.CombinedOutput()
	require.NoError(t, err, "%s %v\n%s", program, args, out)
	return string(out)
}
