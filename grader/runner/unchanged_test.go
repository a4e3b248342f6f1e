package runner

import (
	"bytes"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/intake/intaketest"
)

// The grader finds out which parts a student has not begun, and which public tests the student has changed.
func TestWhatIsUnchanged(t *testing.T) {
	course := toyCourse(t)
	lab := &course.Labs[0]
	stubs, err := course.StubsOf(lab)
	require.NoError(t, err)
	public, err := os.ReadFile(course.Path("lab0-toy/toy_test.go"))
	require.NoError(t, err)
	written := strings.Replace(string(stubs["counter.go"]), "return 0", "return 1", 1)
	for name, tc := range map[string]struct {
		files     map[string]string // in place of the stubs; "" is a missing file
		unwritten []string
		tests     []string
	}{
		"the stubs": {
			unwritten: []string{"0A", "0B"},
		},
		"other comments": {
			files: map[string]string{
				"greet.go": "package toy\n\n// mine\nfunc Greet(name string) string { return \"\" }\n",
			},
			unwritten: []string{"0A", "0B"},
		},
		"one part": {
			files:     map[string]string{"counter.go": written},
			unwritten: []string{"0B"},
		},
		"one part, without stub": {
			files:     map[string]string{"counter.go": written, "greet.go": ""},
			unwritten: []string{"0B"},
		},
		"in another file": {
			files: map[string]string{
				"greet.go": "",
				"mine.go":  "package toy\n\nfunc Greet(name string) string { return name }\n",
			},
			unwritten: []string{"0A"},
		},
		"a syntax error": {
			files: map[string]string{"greet.go": "package toy\n\nfunc {"},
		},
		"the public tests": {
			files: map[string]string{
				"toy_test.go": strings.ReplaceAll(string(public), "\n", "\r\n"),
				"own_test.go": "package toy\n",
			},
			unwritten: []string{"0A", "0B"},
		},
		"changed tests": {
			files:     map[string]string{"toy_test.go": "package toy // mine\n"},
			unwritten: []string{"0A", "0B"},
			tests:     []string{"lab0-toy/toy_test.go"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			files := make(map[string]string)
			for name, text := range stubs {
				files[name] = string(text)
			}
			maps.Copy(files, tc.files)
			dir := t.TempDir()
			for name, text := range files {
				if text != "" {
					intaketest.Write(t, filepath.Join(dir, lab.Dir), map[string]string{name: text})
				}
			}
			sub, err := course.Read(intake.At(dir), lab)
			require.NoError(t, err)
			unwritten, err := course.Unwritten(sub, lab)
			require.NoError(t, err)
			require.Equal(t, tc.unwritten, unwritten)
			tests, err := course.ChangedTests(sub, lab)
			require.NoError(t, err)
			require.Equal(t, tc.tests, tests)
		})
	}
}

// Public tests of an earlier commit of the course come from an older release, whichever hash function git uses.
func TestTestsOfAnOlderRelease(t *testing.T) {
	for _, format := range []string{"sha1", "sha256"} {
		course := toyCourse(t)
		w := intaketest.NewWork(t)
		require.NoError(t, os.RemoveAll(filepath.Join(w.Dir, ".git")))
		w.Git("init", "-q", "-b", "main", "--object-format="+format)
		for day, text := range []string{"package toy // old\n", "package toy // new\n"} {
			w.Commit(day+1, map[string]string{"lab0-toy/toy_test.go": text})
		}
		course.Root = w.Dir
		sub := &intake.Submission{Excluded: map[string][]byte{"toy_test.go": []byte("package toy // old\r\n")}}
		changed, err := course.ChangedTests(sub, &course.Labs[0])
		require.NoError(t, err)
		require.Empty(t, changed, format)
		sub.Excluded["toy_test.go"] = []byte("package toy // mine\n")
		changed, err = course.ChangedTests(sub, &course.Labs[0])
		require.NoError(t, err)
		require.Equal(t, []string{"toy_test.go"}, changed, format)
	}
}

// An earlier release may have worded the comments of a stub differently.
func TestStubsOfAnOlderRelease(t *testing.T) {
	course := toyCourse(t)
	lab := &course.Labs[0]
	files, err := course.StubsOf(lab)
	require.NoError(t, err)
	files["greet.go"] = bytes.ReplaceAll(files["greet.go"], []byte("// "), []byte("// Formerly: "))
	paths, all, err := course.Unchanged(intake.Of("ada", files), lab)
	require.NoError(t, err)
	require.True(t, all)
	require.Contains(t, paths, "greet.go")
}
