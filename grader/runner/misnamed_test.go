package runner

import (
	"path"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/intake/intaketest"
	"distlabs/grader/marks"
)

// If a file is missing and there is one with a similar name, a warning names both. This also holds if it is
// the only file.
func TestFilesWithAnotherEnding(t *testing.T) {
	course := toyCourse(t)
	lab := &course.Labs[0]
	reference, err := course.Reference(lab)
	require.NoError(t, err)
	counter, greet := string(reference["counter.go"]), string(reference["greet.go"])
	for name, want := range map[string]string{
		"counter.go.txt":         "Rename it",
		"counter.go.bak":         "Rename it",
		"counter.txt":            "Rename it",
		"counter":                "Rename it",
		"counter.GO":             "Rename it",
		"counter.go~":            "Rename it",
		"Copy of counter.go.txt": "Rename it",
		"counter.go (1).txt":     "Rename it",
		".counter.go.icloud":     "still in iCloud",
		"../counter.go":          "Move it",

		// These aren't taken for the missing file.
		"../reference/lab0-toy/counter.go": "",
		"encounter.go.txt":                 "",
		"counter.md":                       "",
		"counter.gob":                      "",
		"counters.txt":                     "",
		"notes.txt":                        "",
	} {
		for _, alone := range []bool{true, false} {
			if strings.HasPrefix(name, "..") && alone {
				continue // then the only .go file is graded
			}
			dir := t.TempDir()
			intaketest.Write(t, dir, map[string]string{filepath.Join(lab.Dir, name): counter})
			if !alone {
				intaketest.Write(t, dir, map[string]string{filepath.Join(lab.Dir, "greet.go"): greet})
			}
			submitted := path.Join(lab.Dir, name)
			zip := intaketest.Zip(t, filepath.Join(t.TempDir(), "ada.zip"),
				intaketest.Entry{Name: submitted, Text: "package toy"},
				intaketest.Entry{Name: lab.Dir + "/greet.go", Text: greet})
			for _, at := range []string{dir, zip} {
				sub, err := course.Read(intake.At(at), lab)
				if alone && at == dir {
					require.ErrorAs(t, err, new(*marks.Rejection))
				} else {
					require.NoError(t, err)
				}
				if want == "" {
					require.Subset(t, []string{"counter.go was not submitted"}, sub.Warnings, name)
					continue
				}
				require.Len(t, sub.Warnings, 1, name)
				require.Contains(t, sub.Warnings[0], "counter.go was not submitted, but "+submitted+" was. ")
				require.Contains(t, sub.Warnings[0], want)
			}
		}
	}
}

func TestCourseFilesAreNotMisplacedWork(t *testing.T) {
	course := toyCourse(t)
	for file, wantWarnings := range map[string]int{
		"lab1-till/doc.go":                 0,
		"my-copy/lab1-till/doc.go":         0,
		"labrpc/removed/doc.go":            0,
		"site/code/lab1-till--doc.go.html": 0,
		"lab1-till/counter.go":             1,
		"backup/lab0-toy/counter.go":       1,
	} {
		warnings := course.misnamed(&course.Labs[0], []string{"counter.go", "doc.go"}, []marks.LeftOut{{Path: file}})
		require.Len(t, warnings, wantWarnings, file)
	}
}

// Another lab's files are reported as missing files, and not as code that doesn't compile.
func TestFilesOfAnotherLab(t *testing.T) {
	course := toyCourse(t)
	for _, folder := range []string{".", "lab1-till", "lab0-toy"} {
		dir := t.TempDir()
		intaketest.Write(t, dir, map[string]string{filepath.Join(folder, "till.go"): "package till"})
		_, err := course.Read(intake.At(dir), &course.Labs[0])
		var rejection *marks.Rejection
		require.ErrorAs(t, err, &rejection)
		require.Equal(t, marks.Mistake, rejection.Kind)
		require.Contains(t, rejection.Lines[0], "lab1-till")

		intaketest.Write(t, dir, map[string]string{filepath.Join(folder, "greet.go"): "package toy"})
		_, err = course.Read(intake.At(dir), &course.Labs[0])
		require.NoError(t, err)
	}
}
