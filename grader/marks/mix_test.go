package marks

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// A single run under the race detector is the second one, unless it uses the wall clock. Several are spread evenly from
// the second run to the last one.
func TestMixOfRuns(t *testing.T) {
	usual, marked := Test{}, Test{RealTime: true}
	for _, tc := range []struct {
		mix  Mix
		test Test
		want string // a letter for each run
	}{
		{Mix{}, usual, "r"},
		{Mix{}, usual, ".r."},
		{Mix{}, usual, ".r.................."},
		{Mix{}, usual, ".r..................r"},
		{Mix{}, marked, "r"},
		{Mix{}, marked, "..r"},
		{Mix{}, marked, ".r.......r"},
		{Mix{}, marked, ".r........r........r"},
		{Mix{Race: 5, Of: 20}, usual, ".r....r...r....r...r"},
		{Mix{Race: 2, Of: 5}, marked, ".r..r..r.r"},
		{allRace, usual, "rrr"},
	} {
		runs := len(tc.want)
		got := []byte(strings.Repeat(".", runs))
		for run := range runs {
			if tc.mix.isRace(tc.test, run, runs) {
				got[run] = 'r'
			}
		}
		require.Equal(t, tc.want, string(got))
		require.Equal(t, strings.Count(tc.want, "r"), tc.mix.races(tc.test, runs), "%+v", tc)
	}
}

// Reports describe the number of runs of each kind.
func TestMixInWords(t *testing.T) {
	const usual = "Each test runs up to 20 times, plus once under the race detector"
	lab := &Lab{Parts: []Part{{Tests: []Test{{Name: "TestX"}}}}}
	require.Equal(t, usual, lab.Says(20))
	require.Equal(t, "Each test runs once, plus once under the race detector", lab.Says(1))

	lab.Parts[0].Tests = []Test{{Name: "TestY", RealTime: true}}
	require.Equal(t, usual+". Some tests get 3 race-detector runs, the last of which uses real time", lab.Says(20))

	lab.Parts[0].Tests = []Test{{Name: "TestX", Cases: 5}, {Name: "TestY", RealTime: true}}
	lab.Mix = allRace
	require.Regexp(t, "up to 4 times, plus 4 times under the race detector.* real time. Some slow tests", lab.Says(4))
}

// Runs that are alike share a process. A run in real time and a run of a test that failed
// have a process of their own.
func TestRows(t *testing.T) {
	lab := &Lab{Dir: "lab0-toy", Mix: Mix{Race: 1, Of: 4}}
	plan := Plan{Runs: 12, Salt: "x", All: true}
	x, y, marked := Test{Name: "TestX"}, Test{Name: "TestY"}, Test{Name: "TestR", RealTime: true}
	plain := []int{0, 2, 3, 4, 5, 7, 8, 9, 10} // the runs without the race detector
	half := Test{Name: "TestH", Points: 1, Policy: Threshold(50)}
	made := func(test Test, word Verdict, runs ...int) Made {
		m := Made{test.Name: make(map[int]Outcome)}
		for _, run := range runs {
			o := Outcome{Verdict: word}
			if word == Fail {
				o.Failures = []Failure{{Cause: CauseViolation, Rule: "Counts"}}
			}
			m[test.Name][run] = o
		}
		return m
	}
	for _, tc := range []struct {
		name       string
		tests      []Test
		first, end int
		made       Made
		want       string
	}{
		{"first runs", []Test{x, y}, 0, 12, nil, "X0 Y0"},
		{"then those that are alike", []Test{x}, 0, 12, made(x, Pass, 0), "X2 X3 X4 X5 X7 X8 X9 X10"},
		{"of all tests", []Test{x, y}, 1, 4, nil, "X2 Y2 X3 Y3"},
		{"those under the race detector are last", []Test{x}, 1, 12, made(x, Pass, plain...), "X1 X6 X11"},
		{"one that failed is alone", []Test{half, y}, 1, 6, made(half, Fail, 0), "H1"},
		{"and is left out by the others", []Test{y, half}, 2, 6, made(half, Fail, 0, 1), "Y2 Y3 Y4 Y5"},
		{"unless its points are lost", []Test{x, y}, 2, 6, made(x, Fail, 0, 1), "X2 X3 X4 X5"},
		{"one in real time is alone", []Test{marked}, 11, 12, nil, "R11"},
		{"and left out, too", []Test{marked}, 1, 12, made(marked, Pass, plain...), "R1 R6"},
		{"a test without records", []Test{{Name: "TestP", Plain: true}}, 1, 12, nil, "P2"},
		{"a test that is many", []Test{{Name: "TestC", Cases: 3}, x}, 2, 5, nil, "C2 X2 C3 X3 X4"},
		{"nothing is left", []Test{x}, 0, 1, made(x, Pass, 0), ""},
	} {
		row := plan.Row(lab, tc.tests, tc.first, tc.end, tc.made)
		var got []string
		for _, r := range row {
			got = append(got, fmt.Sprint(strings.TrimPrefix(r.Test.Name, "Test"), r.Number))
			require.Equal(t, plan.Config(lab, r.Test, r.Number), r.RunConfig)
			require.Equal(t, row[0].Race, r.Race, tc.name)
		}
		require.Equal(t, tc.want, strings.Join(got, " "), tc.name)
	}

	plan.All = false
	require.Empty(t, plan.Row(lab, []Test{x}, 1, 12, made(x, Fail, 0)), "the result is settled")

	plan.Runs, plan.All = 500, true
	require.Equal(t, groupSize, len(plan.Row(lab, []Test{x}, 1, 500, nil)))
	require.Equal(t, raceGroupSize, len(plan.Row(lab.UnderRace(), []Test{x, y}, 1, 500, nil)))
}

// It takes seconds to find a loop, and all tests may have the same one. So the first run of each other
// test has a process of its own after one has stalled.
func TestRowsAfterAStall(t *testing.T) {
	tests := []Test{{Name: "TestX"}, {Name: "TestY"}, {Name: "TestZ"}}
	for ended, want := range map[string]int{"p": 2, "f": 2, "s": 1} {
		row := Plan{Runs: 4}.Row(&Lab{}, tests, 0, 4, Made{"TestX": {0: runsThat(ended)[0]}})
		require.Len(t, row, want, ended)
		require.Equal(t, "TestY", row[0].Test.Name)
	}
}

// A test that tries many cases in one run is run less often, but keeps its first two runs unless it has 20 cases.
func TestRunsOfATest(t *testing.T) {
	for _, tc := range []struct{ runs, cases, want int }{
		{20, 0, 20}, {20, 1, 20}, {20, 5, 4}, {21, 5, 5}, {0, 5, 0}, {1, 5, 1}, {2, 5, 2}, {3, 5, 2},
		{20, 19, 2}, {20, 20, 1}, {2, 20, 1}, {21, 20, 2}, {0, 20, 0},
	} {
		require.Equal(t, tc.want, Plan{Runs: tc.runs}.RunsOf(Test{Cases: tc.cases}), "%+v", tc)
	}
}
