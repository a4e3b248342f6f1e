package runner

import (
	"encoding/json"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/intaketest"
	"distlabs/grader/marks"
)

// An overlay adds the public tests to the hidden suite, unless the suite has a complete copy of the
// file, and removes the files that skip tests. It does not add the students' own tests.
func TestOverlayAddsThePublicTests(t *testing.T) {
	course := &Course{Root: t.TempDir()}
	intaketest.Write(t, course.Root, map[string]string{
		"lab1-x/run_test.go":    "",
		"lab1-x/own_test.go":    "",
		"lab1-x/copied_test.go": "package x\n\nfunc run() {}\n",
		"lab1-x/stubs_test.go":  "",
		"lab0-y/y_test.go":      "",
		"lab0-y/stubs_test.go":  "",

		"grader/hidden/lab1-x/copied_test.go": "package x\n\nfunc run() {}\n\nfunc more() {}\n",
		"grader/hidden/lab1-x/stubs_test.go":  "",
		"grader/hidden/lab1-x/more_test.go":   "",
	})
	o, err := course.Overlay(&marks.Lab{Dir: "lab1-x", On: []string{"lab0-y"}}, nil, nil, nil, t.TempDir())
	require.NoError(t, err)
	text, err := os.ReadFile(o.File)
	require.NoError(t, err)
	var file struct{ Replace map[string]string }
	require.NoError(t, json.Unmarshal(text, &file))
	require.Equal(t, map[string]string{
		course.Path("grader/hidden/lab1-x/run_test.go"):   filepath.Join(course.Root, "lab1-x", "run_test.go"),
		course.Path("grader/hidden/lab1-x/stubs_test.go"): "",
		course.Path("lab1-x/stubs_test.go"):               "",
		course.Path("lab0-y/stubs_test.go"):               "",
	}, file.Replace)
}

// A hidden file that would remove declarations of a public one is an error of the course. Otherwise
// the compiler would report undefined names.
func TestHiddenFileWithThePublicName(t *testing.T) {
	course := &Course{Root: t.TempDir()}
	intaketest.Write(t, course.Root, map[string]string{
		"lab1-x/run_test.go": "package x\n\ntype world struct{}\n\nfunc run() {}\n\nfunc stop() {}\n\n" +
			"func TestOne() {}\n\nfunc TestTwo() {}\n",
		"grader/hidden/lab1-x/run_test.go": "package x\n\nfunc stop() {}\n",
	})
	lab := &marks.Lab{Dir: "lab1-x", Parts: []marks.Part{{Tests: []marks.Test{{Name: "TestTwo"}}}}}
	_, err := course.Overlay(lab, nil, nil, nil, t.TempDir())
	require.EqualError(t, err, "overlay of lab1-x: grader/hidden/lab1-x/run_test.go "+
		"has the same name as the public test file lab1-x/run_test.go and would replace it, "+
		"but does not declare world, run, TestTwo. Rename the hidden file")
}
