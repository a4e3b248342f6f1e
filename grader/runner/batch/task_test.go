package batch

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/intake/intaketest"
	"distlabs/grader/marks"
	"distlabs/grader/runner/runnertest"
	"distlabs/grader/runner/store"
)

// taskOf is a task of a lab with two parts, of which the second needs the first.
func taskOf(runs int) *Task {
	lab := marks.Lab{Dir: "lab0-toy", Mix: marks.Mix{Race: 1, Of: 4}, Parts: []marks.Part{
		{Name: "0A", Tests: []marks.Test{{Name: "TestX", Points: 1}, {Name: "TestY", Points: 1}}},
		{Name: "0B", Needs: []string{"0A"}, Tests: []marks.Test{{Name: "TestZ", Points: 1}}},
	}}
	return &Task{Key: "t", Suite: "s", Labs: []marks.Lab{lab}, Runs: runs, Salt: "x", All: true}
}

// known makes results: the word for each run of each test, "" for none.
func known(t *Task, words map[string][]string) map[string]store.Result {
	all := make(map[string]store.Result)
	for test := range t.lab().Tests() {
		for run, word := range words[test.Name] {
			r := store.Result{Key: t.runKey(test, run), Test: test.Name, Run: run, Verdict: word}
			switch word {
			case "":
				continue
			case "stalled":
				r.Verdict = "fail"
				r.Cause = string(marks.CauseStalled)
			case "fail":
				r.Cause = string(marks.CauseAssert)
			}
			all[r.Key] = r
		}
	}
	return all
}

// The missing runs depend only on the recorded ones.
func TestStanding(t *testing.T) {
	pass := []string{"pass", "pass", "pass"}
	for _, tc := range []struct {
		name   string
		words  map[string][]string
		left   int
		chunks []store.Chunk
		made   map[string]int // results that count
	}{
		{"nothing is made: the first run of each test comes first", nil, 6 + 3,
			[]store.Chunk{{Task: "t", Tests: 2, Runs: 1}}, map[string]int{}},
		{"the first runs are made", map[string][]string{"TestX": {"pass"}, "TestY": {"fail"}}, 4 + 3,
			[]store.Chunk{{Task: "t", Tests: 2, Run: 1, Runs: 2}}, map[string]int{"TestX": 1, "TestY": 1}},
		{"one test has no run: none has a second", map[string][]string{"TestX": {"pass"}}, 5 + 3,
			[]store.Chunk{{Task: "t", Tests: 2, Runs: 1}}, map[string]int{"TestX": 1}},
		{
			name:   "a run in between is missing: what comes after it does not count yet",
			words:  map[string][]string{"TestX": {"pass", "", "pass"}, "TestY": pass},
			left:   1 + 3,
			chunks: []store.Chunk{{Task: "t", Tests: 2, Run: 1, Runs: 2}},
			made:   map[string]int{"TestX": 1, "TestY": 3},
		},
		{"a part is done, and the next one may begin", map[string][]string{"TestX": pass, "TestY": pass}, 3,
			[]store.Chunk{{Task: "t", Part: "0B", Test: 2, Tests: 1, Runs: 1}}, map[string]int{"TestX": 3, "TestY": 3}},
		{
			name:  "a part has failed, and the next one is left out",
			words: map[string][]string{"TestX": pass, "TestY": {"pass", "fail", "pass"}},
			left:  0,
			made:  map[string]int{"TestX": 3, "TestY": 3},
		},
		{
			name:  "and its earlier results do not count",
			words: map[string][]string{"TestX": pass, "TestY": {"pass", "fail", "pass"}, "TestZ": pass},
			left:  0,
			made:  map[string]int{"TestX": 3, "TestY": 3},
		},
		{"two runs that stalled are enough", map[string][]string{"TestX": {"stalled", "stalled"}, "TestY": pass}, 0,
			nil, map[string]int{"TestX": 2, "TestY": 3}},
		{
			name:  "a third, made at the same time, does not count",
			words: map[string][]string{"TestX": {"stalled", "stalled", "stalled"}, "TestY": pass},
			left:  0,
			made:  map[string]int{"TestX": 2, "TestY": 3},
		},
		{"all is made", map[string][]string{"TestX": pass, "TestY": pass, "TestZ": pass}, 0,
			nil, map[string]int{"TestX": 3, "TestY": 3, "TestZ": 3}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			task := taskOf(3)
			now, err := task.standingOf(known(task, tc.words))
			require.NoError(t, err)
			require.Equal(t, tc.left, now.Left)
			require.Equal(t, tc.chunks, now.Chunks)
			made := make(map[string]int)
			for test, outcomes := range now.Results {
				if len(outcomes) > 0 {
					made[test] = len(outcomes)
				}
			}
			require.Equal(t, tc.made, made)
		})
	}
}

// Each test is run once before any test is run again.
func TestFirstRunsComeFirst(t *testing.T) {
	task := taskOf(3)
	task.Labs[0].Parts[1].Needs = nil // both parts share their chunks
	now, err := task.standingOf(known(task, map[string][]string{"TestX": {"pass"}, "TestY": {"pass"}}))
	require.NoError(t, err)
	require.Equal(t, []store.Chunk{{Task: "t", Tests: 3, Runs: 1}}, now.Chunks)
	tests, err := task.testsOf(now.Chunks[0])
	require.NoError(t, err)
	require.Equal(t, "TestZ", tests[2].Name)
	now, err = task.standingOf(known(task, map[string][]string{
		"TestX": {"pass"},
		"TestY": {"pass"},
		"TestZ": {"pass"},
	}))
	require.NoError(t, err)
	require.Equal(t, []store.Chunk{{Task: "t", Tests: 3, Run: 1, Runs: 2}}, now.Chunks)
}

// The chunks contain each run once. They do not mix parts that need others with the rest.
func TestChunksAreAllRuns(t *testing.T) {
	for _, runs := range []int{1, 2, 3, 5, 6, 20, 31} {
		task := taskOf(runs)
		var parts []marks.Part
		due := make(map[string][]int)
		for i, size := range []int{30, 7, 25, 33} {
			part := marks.Part{Name: fmt.Sprint("0", i), Tests: make([]marks.Test, size)}
			if i == 2 {
				part.Needs = []string{"00"}
			}
			for k := range part.Tests {
				part.Tests[k].Name = fmt.Sprint("Test", k, "of", part.Name)
				for run := range runs {
					due[part.Tests[k].Name] = append(due[part.Tests[k].Name], run)
				}
			}
			parts = append(parts, part)
		}
		task.Labs[0].Parts = parts
		seen := make(map[string]int)
		for _, c := range task.chunks(due) {
			require.LessOrEqual(t, c.Tests*c.Runs, chunkRuns)
			tests, err := task.testsOf(c)
			require.NoError(t, err)
			for _, test := range tests {
				require.Equal(t, c.Part == "02", strings.HasSuffix(test.Name, "of02"))
				for run := c.Run; run < c.Run+c.Runs; run++ {
					seen[fmt.Sprint(test.Name, " ", run)]++
				}
			}
		}
		require.Len(t, seen, 95*runs)
		for run, n := range seen {
			require.Equal(t, 1, n, "%s of %d runs", run, runs)
		}
	}
}

// The key of a run changes with everything that it depends on, but not with points or titles.
func TestKeys(t *testing.T) {
	course := runnertest.CopyOfToy(t)
	lab := &course.Labs[0]
	sub := &intake.Submission{Files: map[string][]byte{"a.go": []byte("package toy")}}
	suite := suiteKey(course, "i", lab, marks.Own, sub)
	for name, other := range map[string]string{
		"a file": suiteKey(course, "i", lab, marks.Own,
			&intake.Submission{Files: map[string][]byte{"a.go": []byte("package toy\n")}}),
		"its name": suiteKey(course, "i", lab, marks.Own,
			&intake.Submission{Files: map[string][]byte{"b.go": []byte("package toy")}}),
		"a deletion": suiteKey(course, "i", lab, marks.Own,
			&intake.Submission{Files: sub.Files, Deleted: []string{"b.go"}}),
		"the harness": suiteKey(course, "j", lab, marks.Own, sub),
		"the ground":  suiteKey(course, "i", lab, marks.Reference, sub),
		"the lab": suiteKey(course, "i",
			&marks.Lab{Dir: lab.Dir, Package: lab.Package, Given: lab.Given}, marks.Own, sub),
	} {
		require.NotEqual(t, suite, other, name)
	}
	dear := *lab
	dear.Title = "another"
	dear.Parts = nil
	require.Equal(t, suite, suiteKey(course, "i", &dear, marks.Own, sub))

	test := marks.Test{Name: "TestX", Points: 1}
	config := marks.RunConfig{Seed: 7, Processors: 1}
	key := runKey(suite, test, config)
	require.Equal(t, key, runKey(suite, marks.Test{Name: "TestX", Points: 5}, config))
	require.NotEqual(t, key, runKey(suite, test, marks.RunConfig{Seed: 8, Processors: 1}))
	require.NotEqual(t, key, runKey(suite, test, marks.RunConfig{Seed: 7, Processors: 1, Race: true}))
	require.NotEqual(t, key, runKey(suite, marks.Test{Name: "TestY", Points: 1}, config))
}

// A comment of the grader's code cannot change the outcome of a run.
func TestCommentsAreNotInTheKey(t *testing.T) {
	const text = "//go:build linux\n\npackage p\n\n// F returns 1.\nfunc F() int { return 1 } // one\n"
	for changed, same := range map[string]bool{
		strings.Replace(text, "F returns 1.", "F returns\n// one.", 1): true,
		strings.Replace(text, " // one", "", 1):                        true,
		strings.Replace(text, "return 1 }", "return 2 }", 1):           false,
		strings.Replace(text, "return 1 }", "return '1' }", 1):         false,
		strings.Replace(text, "build linux", "build windows", 1):       false,
	} {
		require.NotEqual(t, text, changed)
		require.Equal(t, same, codeOf([]byte(text)) == codeOf([]byte(changed)), changed)
	}
}

// The key of a run depends on all files that are compiled with a submission.
func TestIngredients(t *testing.T) {
	skipInMakeTest(t)
	course := runnertest.CopyOfToy(t)
	of := func() string {
		with, err := sourcesOf(t.Context(), course, &course.Labs[0])
		require.NoError(t, err)
		require.Empty(t, with.changed())
		return with.sum
	}
	before, err := sourcesOf(t.Context(), course, &course.Labs[0])
	require.NoError(t, err)
	last := of()
	require.Equal(t, last, of())
	for _, name := range []string{"grader/hidden/lab0-toy/more_test.go", "sim/more.go", "lab0-toy/more.go", "go.mod"} {
		text := "package toy_test\n"
		switch filepath.Dir(name) {
		case "sim":
			text = "package sim\n"
		case "lab0-toy":
			text = "package toy\n"
		case ".":
			text = "module toycourse\n\ngo 1.27.0\n\n// changed\n"
		}
		intaketest.Write(t, course.Root, map[string]string{name: text})
		now := of()
		require.NotEqual(t, last, now, name)
		last = now
	}
	intaketest.Write(t, course.Root, map[string]string{"solutions/lab0-toy/more.go": "package toy\n"})
	require.Equal(t, last, of(), "the reference is a submission")
	require.Equal(t, course.Path("go.mod"), before.changed())
}
