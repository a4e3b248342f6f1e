package runner

import (
	"maps"
	"os"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/intake/intaketest"
)

// The folder of each lab is found by its name. Files in no such folder belong to the graded lab.
func TestFoldersOfSeveralLabs(t *testing.T) {
	course := toyCourse(t)
	for _, tc := range []struct {
		name  string
		files []string // handed in
		taken map[string]string
		says  string
	}{
		{
			name:  "a folder each",
			files: []string{"lab1-till/till.go", "lab0-toy/counter.go"},
			taken: map[string]string{"till.go": "lab1-till/till.go", "lab0-toy/counter.go": "lab0-toy/counter.go"},
		},
		{
			name: "deeper, and again deeper still",
			files: []string{
				"a/b/lab1-till/till.go",
				"a/lab0-toy/counter.go",
				"a/old/lab0-toy/counter.go",
				"a/lab0-toy/sub/x.go",
			},
			taken: map[string]string{
				"till.go":             "a/b/lab1-till/till.go",
				"lab0-toy/counter.go": "a/lab0-toy/counter.go",
			},
		},
		{
			name:  "flat",
			files: []string{"till.go", "counter.go"},
			taken: map[string]string{"till.go": "till.go", "counter.go": "counter.go"},
			says:  "no .go file of lab0-toy was submitted, and lab1-till runs on it",
		},
		{
			name:  "flat and a folder",
			files: []string{"till.go", "lab0-toy/counter.go"},
			taken: map[string]string{"till.go": "till.go", "lab0-toy/counter.go": "lab0-toy/counter.go"},
		},
		{
			name:  "in a folder of any name",
			files: []string{"mine/till.go", "mine/lab0-toy/counter.go", "mine/lab0-toy/deep/x.go"},
			taken: map[string]string{"till.go": "mine/till.go", "lab0-toy/counter.go": "mine/lab0-toy/counter.go"},
		},
		{
			name:  "flat and a folder of the lab's name",
			files: []string{"counter.go", "lab1-till/till.go"},
			taken: map[string]string{"till.go": "lab1-till/till.go"},
			says:  "no .go file of lab0-toy was submitted",
		},
		{
			name:  "the other lab alone",
			files: []string{"lab0-toy/counter.go"},
			taken: map[string]string{"lab0-toy/counter.go": "lab0-toy/counter.go"},
			says:  "no .go file of lab1-till was submitted",
		},
		{
			name: "tests and what is given",
			files: []string{
				"lab1-till/till.go",
				"lab0-toy/counter.go",
				"lab0-toy/toy_test.go",
				"lab0-toy/given.go",
				"lab1-till/given.go",
			},
			taken: map[string]string{
				"till.go":             "lab1-till/till.go",
				"given.go":            "lab1-till/given.go",
				"lab0-toy/counter.go": "lab0-toy/counter.go",
			},
		},
	} {
		t.Run(tc.name, func(t *testing.T) {
			dir := t.TempDir()
			for _, name := range tc.files {
				intaketest.Write(t, dir, map[string]string{name: "package p\n"})
			}
			sub, err := course.Read(intake.Source{Student: "ada", Path: dir}, &course.Labs[1])
			if tc.says == "" {
				require.NoError(t, err)
			} else {
				require.ErrorContains(t, err, tc.says)
			}
			require.Equal(t, tc.taken, sub.Paths)
			require.ElementsMatch(t, slices.Collect(maps.Keys(tc.taken)), slices.Collect(maps.Keys(sub.Files)))
			require.Len(t, sub.LeftOut, len(tc.files)-len(tc.taken))
		})
	}
}

// A declaration in one lab does not replace the stubs of another.
func TestStubsStandInLabByLab(t *testing.T) {
	course := toyCourse(t)
	dir := t.TempDir()
	intaketest.Write(t, dir, map[string]string{
		"lab1-till/mine.go": "package till\n\ntype Till struct{}\n\ntype Counter struct{}\n\nfunc Greet() {}\n",
		"lab0-toy/all.go":   "package toy\n\ntype Counter struct{}\n\nfunc Sign() {}\n",
	})
	sub, err := course.Read(intake.Source{Student: "ada", Path: dir}, &course.Labs[1])
	require.NoError(t, err)
	require.Equal(t, []string{"till.go", "lab0-toy/counter.go"}, sub.Deleted)
	require.Equal(t, []string{"sign.go", "lab0-toy/greet.go"}, sub.StandIns, "and no doc.go, which only tells")
}

// The overlay puts each file into the folder of its lab, and refuses other places.
func TestOverlayOfASet(t *testing.T) {
	course := toyCourse(t)
	dir := t.TempDir()
	files := map[string][]byte{"till.go": nil, "lab0-toy/counter.go": nil}
	deleted := []string{"lab0-toy/greet.go"}
	paths := map[string]string{"lab0-toy/counter.go": "handin/lab0-toy/counter.go"}
	o, err := course.Overlay(&course.Labs[1], files, deleted, paths, dir)
	require.NoError(t, err)
	text, err := os.ReadFile(o.File)
	require.NoError(t, err)
	require.JSONEq(t, `{"Replace": {
		"`+course.Path("lab1-till/till.go")+`": "`+dir+`/till.go",
		"`+course.Path("lab0-toy/counter.go")+`": "`+dir+`/lab0-toy/counter.go",
		"`+course.Path("lab0-toy/greet.go")+`": ""
	}}`, string(text))
	require.Equal(t, "handin/lab0-toy/counter.go:3:1: no",
		o.withStudentPath(dir+"/lab0-toy/counter.go:3:1: no", course.Root))
	require.Equal(t, "\thandin/lab0-toy/counter.go:3:1: other declaration",
		o.withStudentPath("\t"+dir+"/lab0-toy/counter.go:3:1: other declaration", course.Root))

	for _, name := range []string{"lab9-none/x.go", "lab0-toy/deep/x.go", "../lab0-toy/x.go", "sim/sim.go"} {
		_, err := course.Overlay(&course.Labs[1], map[string][]byte{name: nil}, nil, nil, t.TempDir())
		require.ErrorContains(t, err, name)
	}
}

// A race in the code of another lab is the student's only if the submission runs on the student's
// own files.
func TestWhoseFramesOnWhichBase(t *testing.T) {
	course := toyCourse(t)
	counter, given := course.Path("lab0-toy/counter.go"), course.Path("lab0-toy/given.go")
	race := func(file string) string {
		return "WARNING: DATA RACE\n" +
			"Read at 0x00c0 by goroutine 8:\n" +
			raceFrame("m/lab.(*Counter).Add", file, 31) +
			"\nPrevious write at 0x00c0 by main goroutine:\n" +
			raceFrame("m/lab.(*Till).Sell", file, 12) +
			raceBorder
	}
	f, found, mine := course.race(&course.Labs[1], race(counter))
	require.True(t, found && mine)
	require.Contains(t, f.Text,
		"read at lab0-toy/counter.go:31 in (*Counter).Add, write at lab0-toy/counter.go:12 in (*Till).Sell")
	_, found, mine = course.race(course.Labs[1].Alone(), race(counter))
	require.True(t, found && !mine)
	_, found, mine = course.race(&course.Labs[1], race(given))
	require.True(t, found && !mine)
	f, _, mine = course.race(course.Labs[1].Alone(), race(course.Path("lab1-till/till.go")))
	require.True(t, mine)
	require.Contains(t, f.Text, "read at till.go:31")
}
