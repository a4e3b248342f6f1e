package cli

import (
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"distlabs/grader/internal/disk"
	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/grader/runner/runnertest"
	"distlabs/labrpc/course"
)

// coursesIn creates a folder with a checkout, an installed course and other folders.
func coursesIn(t *testing.T) string {
	t.Helper()
	top, err := filepath.EvalSymlinks(t.TempDir())
	require.NoError(t, err)
	for _, dir := range []string{
		"checkout/grader/docs",
		"checkout/lab1-clocks",
		"prefix/bin",
		"prefix/share/distlabs/grader",
		"release/lab1-clocks",
		"another/grader",
		"empty",
	} {
		require.NoError(t, os.MkdirAll(filepath.Join(top, dir), 0o755))
	}
	for name, text := range map[string]string{
		"checkout/go.mod":              "module distlabs\n",
		"prefix/share/distlabs/go.mod": "// the course\nmodule distlabs\n",
		"prefix/bin/grader":            "",
		"release/go.mod":               "module distlabs\n",
		"another/go.mod":               "module example.org/another\n",
	} {
		require.NoError(t, os.WriteFile(filepath.Join(top, name), []byte(text), 0o644))
	}
	return top
}

func TestWhereTheCourseIs(t *testing.T) {
	top := coursesIn(t)
	for _, tc := range []struct {
		name, named, dir, program string
		want                      string // "" for none
	}{
		{"the checkout", "", "checkout", "prefix/bin/grader", "checkout"},
		{"from a folder in it", "", "checkout/grader/docs", "prefix/bin/grader", "checkout"},
		{"the installed one", "", "empty", "prefix/bin/grader", "prefix/share/distlabs"},
		{"a release is no course", "", "release/lab1-clocks", "prefix/bin/grader", "prefix/share/distlabs"},
		{"nor is another module", "", "another", "prefix/bin/grader", "prefix/share/distlabs"},
		{"none is installed", "", "empty", "checkout/grader/main", ""},
		{"a named one comes first", "prefix/share/distlabs", "checkout", "prefix/bin/grader", "prefix/share/distlabs"},
		{"and nothing comes in its place", "empty", "checkout", "prefix/bin/grader", ""},
	} {
		t.Run(tc.name, func(t *testing.T) {
			if tc.named != "" {
				tc.named = filepath.Join(top, tc.named)
			}
			got, err := locateCourse(tc.named, filepath.Join(top, tc.dir), filepath.Join(top, tc.program))
			if tc.want == "" {
				require.Error(t, err)
				return
			}
			require.NoError(t, err)
			require.Equal(t, filepath.Join(top, tc.want), got)
		})
	}
}

// A program recognizes a course with another table of labs.
func TestAnotherTableOfLabs(t *testing.T) {
	top := coursesIn(t)
	root := filepath.Join(top, "checkout")
	built := fstest.MapFS{"labs.go": {Data: []byte("ours")}, "lab6-own.go": {Data: []byte("theirs")}}
	program := &Program{TableFiles: built}
	require.Empty(t, program.changedTableFile(root), "an autograder's course has no table")
	write := func(name, text string) string {
		file := filepath.Join(root, "grader", name)
		require.NoError(t, os.WriteFile(file, []byte(text), 0o644))
		return file
	}
	write("labs.go", "ours")
	require.Equal(t, filepath.Join(root, "grader", "lab6-own.go"), program.changedTableFile(root), "removed")
	write("lab6-own.go", "theirs")
	write("labs_test.go", "not in the table")
	require.Empty(t, program.changedTableFile(root))
	for _, name := range []string{"labs.go", "lab7-new.go", "lab6-own.go"} {
		file := write(name, "edited")
		require.Equal(t, file, program.changedTableFile(root))
	}
}

// Temporary files are in out only if the command runs in the course's folder.
func TestWhereWorkingFilesAre(t *testing.T) {
	top := coursesIn(t)
	t.Setenv("XDG_CACHE_HOME", filepath.Join(top, "cache"))
	t.Setenv("HOME", top)
	t.Chdir(filepath.Join(top, "checkout", "grader"))
	work, err := workFolder(&runner.Course{Root: filepath.Join(top, "checkout")})
	require.NoError(t, err)
	require.Equal(t, "out", work)
	work, err = workFolder(&runner.Course{Root: filepath.Join(top, "prefix", "share", "distlabs")})
	require.NoError(t, err)
	require.True(t, filepath.IsAbs(work), work)
}

func TestUnknownNamesSayWhatThereIs(t *testing.T) {
	table := runnertest.Toy(t).Labs
	_, err := marks.FindLab(table, "lab9")
	require.EqualError(t, err, `"lab9" is not a lab; choose from: lab0-toy, lab1-till`)
	_, err = table[0].Test("TestX")
	require.ErrorContains(t, err, "choose from: TestCountsUp0A, TestCountsForTwo0A, TestGreets0B")
	_, err = locateCourse("", t.TempDir(), "")
	require.ErrorContains(t, err, course.Variable)
}

// The submissions of a class may be in the course's folder, and can be large.
func TestOnlyTheCourseIsRead(t *testing.T) {
	course := toyCourseIn(t.TempDir())
	files := map[string][]byte{
		"go.mod":                          []byte("module distlabs\n"),
		"lab0-toy/greet.go":               []byte("package toy\n"),
		"lab0-toy-submissions/ada/ada.go": []byte("package toy\n"),
		"submissions/ben/ben.go":          []byte("package toy\n"),
	}
	require.NoError(t, disk.WriteAll(course.Root, files))
	source, err := courseNow(course)
	require.NoError(t, err)
	require.Equal(t, []string{"go.mod", "lab0-toy/greet.go"}, slices.Sorted(maps.Keys(source.Tree)))
}
