package cli

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"text/template"

	"github.com/stretchr/testify/require"

	"distlabs/grader/internal/disk"
	"distlabs/grader/marks"
	"distlabs/grader/marks/markstest"
	"distlabs/grader/report"
	"distlabs/grader/runner/runnertest"
)

// The test uses the .zip as Gradescope does: it unpacks the files and grades a submission. The
// container's folders are temporary ones, and the grader is compiled for this machine.
func TestCostlyAutograderGradesASubmission(t *testing.T) {
	runnertest.Costly(t)
	if runtime.GOOS != "linux" {
		t.Skip("Gradescope's containers are Linux")
	}
	course := realCourse(t)
	lab, err := marks.FindLab(course.Labs, "lab1-clocks")
	require.NoError(t, err)
	command := parseCommand[gradescopeCommand](t, "gradescope", "-lab", lab.Dir, "-runs", "1", "-salt", "it's ours")
	files, err := filesOfAutograder(course, lab, command)
	require.NoError(t, err)
	for name := range files {
		require.NotContains(t, name, "mutants")
		require.NotContains(t, name, "solutions")
		if !strings.HasPrefix(name, "course/grader/hidden/lab1-clocks/") {
			require.NotContains(t, name, "hidden")
		}
	}
	root := t.TempDir()
	unzip(t, files, filepath.Join(root, "source"))

	hand, err := course.Reference(lab)
	require.NoError(t, err)
	delete(hand, "averaging.go")
	// Part 1R takes long under the race detector, and make check runs it there.
	maps.DeleteFunc(hand, func(name string, _ []byte) bool { return strings.HasPrefix(name, "replica") })
	require.NoError(t, disk.ReplaceAll(filepath.Join(root, "submission", "lab1-clocks"), hand))

	// Only one of the scripts is run; of the other one, bash checks the syntax.
	require.NoError(t, exec.Command("bash", "-n", filepath.Join(root, "source", "setup.sh")).Run())
	grader, unpacked := filepath.Join(root, "source", "grader"), filepath.Join(root, "source", "course")
	buildProgram(t, "./grader", grader)

	// The grader finds the unpacked course by itself. For the grading, we name the place at which it is mounted.
	output(t, unpacked, grader, "grade", "-dry-run", "-lab", lab.Dir, "-o", t.TempDir(), filepath.Join(root, "submission"))
	env, err := exec.Command("go", "env", "GOMODCACHE", "GOCACHE").Output()
	require.NoError(t, err)
	caches := strings.Fields(string(env))
	run := inPlace(t, unpacked, `DISTLABS_COURSE=$PWD exec "$AUTOGRADER/source/run_autograder"`)
	run.Env = append(os.Environ(), "AUTOGRADER="+root, "GOMODCACHE="+caches[0], "GOCACHE="+caches[1])
	out, err := run.CombinedOutput()
	require.NoError(t, err, string(out))

	text, err := os.ReadFile(filepath.Join(root, "results", "results.json"))
	require.NoError(t, err)
	var result report.GradescopeResults
	require.NoError(t, json.Unmarshal(text, &result))
	worth := 0
	for _, test := range result.Tests {
		passed := !strings.HasSuffix(test.Name, "1B") && !strings.HasSuffix(test.Name, "1R")
		require.Equal(t, passed, test.Status == "passed", "%s: %s", test.Name, test.Output)
		if passed {
			worth += test.MaxScore
		}
	}
	require.Equal(t, float64(worth), result.Score)
	source, err := courseNow(course)
	require.NoError(t, err)
	require.Contains(t, result.Output, "test framework "+source.Version(), "the version in the .zip")
	require.Regexp(t, `sandbox: |no sandbox other than the container`, result.Output)
	require.Contains(t, result.Output, "Each test runs once")
	require.NotContains(t, string(text), root)
}

// setup.sh installs Go in the autograder's folder if the computer has another version. Stand-ins replace all programs that
// would use the network or change the computer.
func TestSetupInstallsItsOwnGo(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("Gradescope's containers are Linux")
	}
	root := t.TempDir()
	programs := map[string]string{
		"bin/apt-get":        "true",
		"bin/curl":           `tar -cz -C "$AUTOGRADER/download" go`,
		"bin/go":             "echo go1.1",
		"system/go/bin/go":   "echo go1.1",
		"download/go/bin/go": "echo go1.99",
		"source/grader":      `go env GOVERSION >"$AUTOGRADER/used"`,
	}
	files := map[string][]byte{"source/course/lab/stub.go": nil}
	for name, command := range programs {
		files[name] = []byte("#!/bin/sh\n" + command + "\n")
	}
	for _, name := range []string{"setup.sh", "env.sh"} {
		var text bytes.Buffer
		script := template.Must(template.ParseFS(autograderFiles, "autograder/"+name))
		require.NoError(t, script.Execute(&text, map[string]any{"Go": "go1.99", "Lab": "lab", "Labs": []string{"lab"}}))
		files["source/"+name] = bytes.ReplaceAll(text.Bytes(), []byte("/usr/local"), []byte("${AUTOGRADER}/system"))
	}
	unzip(t, files, root)
	setup := exec.Command("bash", filepath.Join(root, "source", "setup.sh"))
	setup.Env = append(os.Environ(), "AUTOGRADER="+root, "PATH="+filepath.Join(root, "bin")+":"+os.Getenv("PATH"))
	out, err := setup.CombinedOutput()
	require.NoError(t, err, string(out))
	require.Equal(t, "go1.99\n", runnertest.ReadText(t, filepath.Join(root, "used")))
	require.Contains(t, runnertest.ReadText(t, filepath.Join(root, "system/go/bin/go")), "go1.1")
}

// unzip writes files to a .zip as the command does, and unpacks it as Gradescope does.
func unzip(t *testing.T, files map[string][]byte, dir string) {
	var packed, again bytes.Buffer
	require.NoError(t, disk.WriteZip(&packed, files, executable))
	require.NoError(t, disk.WriteZip(&again, files, executable))
	require.True(t, bytes.Equal(packed.Bytes(), again.Bytes()))
	archive, err := zip.NewReader(bytes.NewReader(packed.Bytes()), int64(packed.Len()))
	require.NoError(t, err)
	for _, f := range archive.File {
		from, err := f.Open()
		require.NoError(t, err)
		text, err := io.ReadAll(from)
		require.NoError(t, err)
		at := filepath.Join(dir, f.Name)
		require.NoError(t, os.MkdirAll(filepath.Dir(at), 0o755))
		require.NoError(t, os.WriteFile(at, text, f.Mode()))
	}
}

// The points of a test without a verdict are withheld, with the reason.
func TestAutograderWithoutAVerdict(t *testing.T) {
	runnertest.Slow(t)
	course := runnertest.CopyOfToy(t)
	course.Labs[0] = *markstest.Only(course.Labs[0], "TestCannotTell").Plain()
	results := filepath.Join(t.TempDir(), "results.json")
	submission := course.Path("solutions/lab0-toy")
	mustRunGrader(t, course, "autograde", "-unsafe", "-lab", "lab0-toy", "-runs", "1", submission, results)
	text := runnertest.ReadText(t, results)
	require.Contains(t, text, "4 points withheld because the grader could not reach a verdict.\\n")
	require.Contains(t, text, "Counts: it cannot be told")
}

// Distributions and experiments add text to the version of Go. Only releases can be
// downloaded.
func TestGoRelease(t *testing.T) {
	for version, want := range map[string]string{
		"go1.26.5":                        "go1.26.5",
		"go1.26.5 (Red Hat 1.26.5-1.el9)": "go1.26.5",
		"go1.26.1-X:jsonv2":               "go1.26.1",
		"go1.27rc1":                       "go1.27rc1",
		"go1.26.0 X:nodwarf5":             "go1.26.0",
		"devel go1.27-3901409b5d Fri":     "",
		"go1.27-devel_3901409b5d Fri":     "",
		"unknown":                         "",
	} {
		release, err := goRelease(version)
		require.Equal(t, want, release, version)
		require.Equal(t, want == "", err != nil, version)
	}
}

// The autograder of a lab that builds on another contains our solution of that one, but not
// of the lab itself.
func TestAutograderOfASet(t *testing.T) {
	runnertest.Slow(t)
	course := realCourse(t)
	lab, err := marks.FindLab(course.Labs, "lab5-kvraft")
	require.NoError(t, err)
	command := parseCommand[gradescopeCommand](t,
		strings.Fields("gradescope -lab lab5-kvraft -runs 3 -race -salt s -budget 5m")...)
	files, err := filesOfAutograder(course, lab, command)
	require.NoError(t, err)
	require.Contains(t, files, "course/solutions/lab4-raft/raft.go")
	require.NotContains(t, files, "course/solutions/lab4-raft/quiz.md")
	require.NotContains(t, files, "course/solutions/lab5-kvraft/server.go")
	require.Contains(t, string(files["run_autograder"]), "-lab lab5-kvraft -runs 3 -race -salt s -budget 5m0s -unsafe")
	require.Contains(t, string(files["setup.sh"]), "cp -r lab5-kvraft lab4-raft ../stubs")

	command.Parts = []string{"5A", "5B"}
	files, err = filesOfAutograder(course, lab, command)
	require.NoError(t, err)
	for _, script := range []string{"run_autograder", "setup.sh"} {
		require.Contains(t, string(files[script]), "-lab lab5-kvraft -parts 5A,5B -runs")
	}
}
