package cli

import (
	"encoding/json"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/grading"
	"distlabs/grader/internal/disk"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/grader/runner/runnertest"
)

// A classroom50Run simulates a runner of Classroom 50. It has a downloaded bundle and a
// student's checkout.
type classroom50Run struct {
	bundle, checkout string
	env              []string
	course           string // where the bundle's course has been moved to, or ""
}

// newClassroom50Run writes the bundle of grader classroom50 with these flags. To save time, it does not tidy go.mod.
func newClassroom50Run(t *testing.T, course *runner.Course, flags ...string) *classroom50Run {
	t.Helper()
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("python3 is not installed")
	}
	command := parseCommand[classroom50Command](t, append([]string{"classroom50"}, flags...)...)
	lab, err := grading.Lab(course, command.Lab, command.Parts, false)
	require.NoError(t, err)
	made, plan, err := command.bundle(course, lab)
	require.NoError(t, err)
	r := &classroom50Run{bundle: t.TempDir(), checkout: t.TempDir()}
	r.env = append(os.Environ(),
		"CLASSROOM=systems",
		"ASSIGNMENT=clocks",
		"SUBMISSION_TAG=submit/1",
		"COMMIT_URL=https://example.edu/commit",
		"RELEASE_URL=https://example.edu/release",
		"REVIEW_URL=",
		"PYTHONDONTWRITEBYTECODE=1",
	)
	require.NoError(t, writeClassroom50(r.bundle, made, plan))
	require.NoError(t, writeClassroom50(r.bundle, made, plan), "again")
	return r
}

// A classroom50Result has the fields of result.json that the runner reads.
type classroom50Result struct {
	Score int
	Max   int `json:"max-score"`
	Tests []struct {
		Name   string `json:"test-name"`
		Passed bool
		Score  int
		Max    int `json:"max-score"`
	}
}

// grade runs the autograder as the runner does, and checks that result.json has the fields
// that the runner requires.
func (r *classroom50Run) grade(t *testing.T) (result classroom50Result) {
	t.Helper()
	out, err := r.command(t).CombinedOutput()
	require.NoError(t, err, "%s", out)
	text := []byte(runnertest.ReadText(t, filepath.Join(r.checkout, "result.json")))
	var fields map[string]any
	require.NoError(t, json.Unmarshal(text, &fields))
	required := "assignment classroom commit datetime max-score release review schema score submission tests"
	require.Equal(t, strings.Fields(required), slices.Sorted(maps.Keys(fields)))
	_, err = time.Parse("2006-01-02T15:04:05Z", fields["datetime"].(string))
	require.NoError(t, err)
	for name, want := range map[string]string{
		"schema":     "classroom50/result/v1",
		"classroom":  "systems",
		"assignment": "clocks",
		"submission": "submit/1",
		"commit":     "https://example.edu/commit",
		"release":    "https://example.edu/release",
		"review":     "https://example.edu/commit",
	} {
		require.Equal(t, want, fields[name], name)
	}
	require.NoError(t, json.Unmarshal(text, &result), "the points are whole numbers")
	var score, most int
	for _, test := range result.Tests {
		require.NotEmpty(t, test.Name)
		require.Positive(t, test.Max)
		require.Equal(t, test.Passed, test.Score == test.Max)
		score += test.Score
		most += test.Max
	}
	require.Equal(t, []int{score, most}, []int{result.Score, result.Max})
	require.FileExists(t, filepath.Join(r.checkout, "release-body.md"))
	return result
}

// reuseBuilds replaces the bundle's course by a link to the place at which [inPlace] shows it. It also removes the
// release's version, because the simulator embeds it and would be compiled again.
func (r *classroom50Run) reuseBuilds(t *testing.T) {
	r.course = filepath.Join(t.TempDir(), "course")
	require.NoError(t, os.Rename(filepath.Join(r.bundle, "course"), r.course))
	require.NoError(t, os.Truncate(filepath.Join(r.course, "labrpc/simtest/version.txt"), 0))
}

func (r *classroom50Run) command(t *testing.T) *exec.Cmd {
	cmd := exec.Command("python3", filepath.Join(r.bundle, "autograder.py"))
	if r.course != "" {
		const script = `ln -sfn "$PWD" "$1/course"; cd "$2"; exec python3 "$1/autograder.py"`
		cmd = inPlace(t, r.course, script, r.bundle, r.checkout)
	}
	cmd.Dir = r.checkout
	cmd.Env = r.env
	return cmd
}

// The reference earns all points and the stubs earn none, even if the student has changed a
// test.
func TestCostlyClassroom50(t *testing.T) {
	runnertest.Costly(t)
	course := realCourse(t)
	r := newClassroom50Run(t, course, "-lab", "lab1-clocks", "-parts", "1C")
	r.reuseBuilds(t)
	lab, err := marks.FindLab(course.Labs, "lab1-clocks")
	require.NoError(t, err)
	reference, err := course.Reference(lab)
	require.NoError(t, err)
	reference["lamport_test.go"] = []byte("package clocks_test\n")
	reference["mine.go"] = []byte("package clocks\n")
	require.NoError(t, disk.ReplaceAll(filepath.Join(r.checkout, lab.Dir), reference))
	result := r.grade(t)
	require.Positive(t, result.Max)
	require.Equal(t, result.Max, result.Score, "%s", runnertest.ReadText(t, r.checkout, "release-body.md"))

	stubs, err := course.StubsOf(lab)
	require.NoError(t, err)
	require.NoError(t, os.RemoveAll(filepath.Join(r.checkout, lab.Dir)))
	require.NoError(t, disk.ReplaceAll(filepath.Join(r.checkout, lab.Dir), stubs))
	require.Zero(t, r.grade(t).Score)
}

// Errors of the student cost points. If the machine cannot grade, the autograder fails and
// writes no result. The go command is a stand-in, which builds a stand-in for the command lab.
func TestClassroom50Blames(t *testing.T) {
	runnertest.Slow(t)
	r := newClassroom50Run(t, realCourse(t), "-lab", "lab1-clocks")
	r.env = append(r.env, standIn(t, "go", `case $1 in
build) printf '%s\n' '#!/bin/sh' "$LAB" >"$3"; chmod +x "$3" ;;
esac
exit "${GO_STATUS:-0}"
`)...)
	base := r.env
	const (
		passes = `echo 'PASS  TestLamportRules1C     0.01s'`
		fails  = `echo 'FAIL  TestTotalOrder1C     0.01s'`
	)
	for _, c := range []struct {
		name, lab string
		passed    int
	}{
		{"a test fails", `[ $1 = lint ] || { ` + passes + `; ` + fails + `; exit 1; }`, 1},
		{"it does not compile", `[ $1 = lint ] || { echo 'lab test: lab1-clocks does not compile'; exit 2; }`, 0},
		{"the lint finds an error", passes + `; [ $1 != lint ]`, 0},
	} {
		t.Run(c.name, func(t *testing.T) {
			r.env = append(slices.Clone(base), "LAB="+c.lab)
			passed := 0
			for _, test := range r.grade(t).Tests {
				if test.Passed {
					passed++
				}
			}
			require.Equal(t, c.passed, passed)
		})
	}
	require.NoError(t, os.Remove(filepath.Join(r.checkout, "result.json")))
	r.env = append(base, "GO_STATUS=1")
	require.Error(t, r.command(t).Run())
	require.NoFileExists(t, filepath.Join(r.checkout, "result.json"))
}

// By default a bundle does not contain the hidden tests.
func TestClassroom50HidesTheSuite(t *testing.T) {
	runnertest.Slow(t)
	for _, hidden := range []bool{false, true} {
		r := newClassroom50Run(t, realCourse(t), "-lab", "lab5-kvraft", "-hidden="+strconv.FormatBool(hidden))
		require.NoDirExists(t, filepath.Join(r.bundle, "course", "solutions"))
		there, err := filepath.Glob(filepath.Join(r.bundle, "course/grader/hidden/lab5-kvraft/*_test.go"))
		require.NoError(t, err)
		require.Equal(t, hidden, len(there) > 0)
	}
}
