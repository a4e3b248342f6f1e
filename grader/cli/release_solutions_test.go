package cli

import (
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/deadline"
	"distlabs/grader/intake/intaketest"
	"distlabs/grader/marks/markstest"
	"distlabs/grader/marks/settings"
	"distlabs/grader/release"
	"distlabs/grader/review/record"
	"distlabs/grader/runner/runnertest"
)

func TestSolutionsWaitForTheClosingTime(t *testing.T) {
	course := runnertest.Toy(t)
	t.Chdir(t.TempDir())
	day := func(n int) time.Time { return time.Date(2030, 3, n, 12, 0, 0, 0, time.UTC) }
	check := func(yaml string, isOnBranch bool, today int) (err error) {
		course.Settings, err = settings.Parse([]byte("zone: UTC\n"+yaml), course.Labs, course.SuiteNames)
		require.NoError(t, err)
		return checkClosed(t.Context(), course, "lab0-toy", isOnBranch, day(today))
	}
	const due, closes = "labs: {lab0-toy: {deadline: 2030-03-10}}\n", "late: {per_day: 1, until: 7 days}\n"
	require.NoError(t, check("", false, 1))
	require.ErrorContains(t, check(due, false, 30), "forever")
	require.ErrorContains(t, check(due+closes, false, 17), "2030-03-17")
	require.NoError(t, check(due+closes, false, 18))
	require.NoError(t, check(due, true, 11))
	require.ErrorContains(t, check(due, true, 9), "new term")

	out := filepath.Join("out", "toy")
	require.NoError(t, stateOf(out, markstest.Toy()).Write())
	rec := &record.Record{Lab: "lab0-toy", Students: []*record.Student{
		{Key: "1", Name: "ada", Deadline: deadline.Deadline{At: day(10)}},
		{Key: "2", Name: "ben", Deadline: deadline.Deadline{At: day(14)}},
	}}
	require.NoError(t, rec.Write(out))
	require.ErrorContains(t, check(due+closes, false, 20), "extension for ben")
	require.NoError(t, check(due+closes, false, 22))
	require.ErrorContains(t, check("", false, 13), "extension for ben")
	require.NoError(t, check("", false, 15))

	// An extension counts as soon as it is in the report's file.
	state := stateOf(out, markstest.Toy())
	state.Extensions = "more.csv"
	require.NoError(t, state.Write())
	for rows, want := range map[string]string{"ada,2 weeks": "extension for ada", "zoe,2030-03-24": "for zoe", "ada,soon": "line 2"} {
		intaketest.Write(t, ".", map[string]string{"out/toy/_lists/extensions.csv": "", "more.csv": "student,deadline\n" + rows})
		require.ErrorContains(t, check(due+closes, false, 30), want)
	}
}

// Starter code may be released, but a solution may not, even in a part whose tests are still to come.
func TestCostlySolvedStubsAreNotReleased(t *testing.T) {
	runnertest.Costly(t)
	course := realCourse(t)
	course.Labs[0].Limits = runnertest.Toy(t).Labs[0].Limits
	source, err := courseNow(course)
	require.NoError(t, err)
	const stub = "lab1-clocks/lamport.go"
	check := func(text string) error {
		source.Tree[stub] = []byte(text)
		made, err := source.Release(release.Options{Labs: []string{"lab1-clocks"}, Parts: []string{"1D"}})
		require.NoError(t, err)
		return checkUnsolved(t.Context(), course, made, nil, made.HasTest)
	}
	require.NoError(t, check(string(source.Tree[stub])+"\nfunc increment(n *int) { *n++ }\n"))
	require.ErrorContains(t, check(string(source.Tree["solutions/"+stub])), "1C")
}
