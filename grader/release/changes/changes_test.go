package changes

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"

	"distlabs/grader/marks/settings"
)

const sample = `
-- grader/labs.go --
package main

const raceCost = 20

var labs = []marks.Lab{{
	Dir: "lab1-a", RaceCost: raceCost,
	Parts: []marks.Part{
		{Name: "1A", Tests: []marks.Test{{Name: "TestOne1A", Points: 1}, {Name: "TestTwo1A", Points: 2}}},
		{Name: "1B", Tests: []marks.Test{{Name: "TestOther1B", Points: 4}}},
	},
}}
-- grader/hidden/lab1-a/a_test.go --
package a_test

import (
	"distlabs/lab1-a/atest"
	"distlabs/lab1-a/btest"
	help "distlabs/grader/hidden/helpers"
)

// The first test.
func TestOne1A(t *testing.T) { atest.Run(t, size()) }
func TestTwo1A(t *testing.T) { atest.Run(t, 2) }
func TestOther1B(t *testing.T) { btest.Run(t, 9) }
func size() int { return servers + help.Spare }
func TestMain(m *testing.M) { setUp(1) }

const servers = 3
-- grader/hidden/helpers/helpers.go --
package helpers

const Spare = 0
-- lab1-a/internal/spec/spec.go --
package spec

const limit = 1000
-- lab1-a/atest/rules.go --
package atest

import "distlabs/lab1-a/internal/spec"

const Quorum = "Quorum"

var AllRules = []trace.Rule{{Name: Quorum, Statement: "A majority votes."}}

func check(votes int) error { return broken(Quorum, votes < 2) }
func Run(t *testing.T, n int) { start(n) }
-- lab1-a/btest/rules.go --
package btest

var AllRules = []trace.Rule{{Name: Other, Statement: "Only in 1B."}}
-- labrpc/network.go --
package labrpc

// The delay.
const delay = 10
`

func commitOf(text string) Commit {
	files := make(map[string][]byte)
	for _, f := range txtar.Parse([]byte(text)).Files {
		files[f.Name] = f.Data
	}
	return Commit{Files: files}
}

func TestWhatHasChanged(t *testing.T) {
	used := &settings.Course{Labs: []settings.Lab{{Dir: "lab1-a", Parts: []settings.Part{{Name: "1A", Points: 50}}}}}
	for _, tc := range []struct{ old, now, want string }{
		{"The first test.", "Another comment.", ""},
		{"{ atest.Run(t, 2) }", "{\n\tatest.Run(t,\n2,\n)\n}", ""},
		{"btest.Run(t, 9)", "btest.Run(t, 8)", ""},
		{"Only in 1B.", "Not in use.", ""},
		{"servers = 3", "servers = 5", "test changed: TestOne1A"},
		{"Points: 2}", "Points: 2, RealTime: true}", "test changed: TestTwo1A"},
		{"Points: 2}", "Points: 3}", "test changed: TestTwo1A, weight only: now 3, was 2"},
		{`"TestTwo1A"`, `"TestNew1A"`, "test added:   TestNew1A, with weight 2\ntest removed: TestTwo1A"},
		{"votes < 2", "votes < 3", "the code that checks a rule has changed: Quorum"},
		{"A majority votes.", "All vote.", "rule changed: Quorum, now: All vote."},
		{`votes."}}`, `votes."}, {Name: New, Statement: "More."}}`, "rule added:   New: More."},
		{"start(n)", "start(n + 1)", "shared test code has changed: atest.Run"},
		{"limit = 1000", "limit = 1", "shared test code has changed: spec.limit"},
		{"Spare = 0", "Spare = 1", "shared test code has changed: helpers.Spare"},
		{"setUp(1)", "setUp(2)", "shared test code has changed: the test setup"},
		{"raceCost = 20", "raceCost = 30", "RaceCost has changed in labs.go"},
	} {
		before := commitOf(sample)
		now := commitOf(strings.Replace(sample, tc.old, tc.now, 1))
		before.Settings, now.Settings = used, used
		found, err := Compare(before, now, used)
		require.NoError(t, err)
		require.Equal(t, tc.want, strings.Join(found.Labs[0].Lines, "\n"), tc.now)
		require.Equal(t, tc.want == "", found.Labs[0].Summary == nil, "the summary misses no change")
		require.Equal(t, [2]int{50, 50}, found.Labs[0].Max)
		require.Empty(t, found.Framework)
	}
}

// An instructor's lab is in its own file, which may use the declarations in labs.go.
func TestOwnLab(t *testing.T) {
	own := sample + `
-- grader/lab6-own.go --
package main

func init() {
	addLab(marks.Lab{
		Dir: "lab6-own", RaceCost: raceCost,
		Parts: []marks.Part{{Name: "6A", Tests: []marks.Test{{Name: "TestOwn6A", Points: 7}}}},
	})
}
-- grader/course.yaml --
labs: {lab1-a: {}, lab6-own: {}}
`
	for _, tc := range []struct{ before, want string }{
		{sample, "the lab was added"},
		{own, ""},
		{strings.Replace(own, "Points: 7", "Points: 5", 1),
			"part 6A: 7 points, before 5 points\ntest changed: TestOwn6A, weight only: now 7, was 5"},
		{strings.Replace(own, "raceCost = 20", "raceCost = 30", 1), "RaceCost has changed in lab6-own.go"},
	} {
		found, err := Compare(commitOf(tc.before), commitOf(own), nil)
		require.NoError(t, err)
		require.Equal(t, "lab6-own", found.Labs[1].Dir)
		require.Equal(t, tc.want, strings.Join(found.Labs[1].Lines, "\n"))
	}
}

func TestChangedPolicies(t *testing.T) {
	course := strings.Replace(sample, "RaceCost:", `On: []string{"lab0"}, Counts: marks.Better, RaceCost:`, 1) +
		"-- grader/course.yaml --\nname: x\n"
	for _, tc := range []struct{ old, now, want string }{
		{"", "race_cost: 20%\ngraded_on: better", ""},
		{"", "race_cost: 0%", "race_cost: 0%, before 20%"},
		{"race_cost: 10%", "", "race_cost: 20%, before 10%"},
		{"", "labs: {lab1-a: {graded_on: own}}", "graded_on: own, before better"},
	} {
		found, err := Compare(commitOf(course+tc.old), commitOf(course+tc.now), nil)
		require.NoError(t, err)
		require.Equal(t, tc.want, strings.Join(found.Labs[0].Lines, "\n"), tc.now)
	}
}

func TestMovedDeadlines(t *testing.T) {
	const course = sample + `-- grader/course.yaml --
zone: UTC
labs: {lab1-a: {deadline: 2030-01-20, parts: {1A: {deadline: 2030-01-10}, 1B: {}}}}
`
	for _, tc := range []struct{ old, now, want string }{
		{"01-20", "01-21", "deadline: 2030-01-21, before 2030-01-20"},
		{"01-10", "01-11", "deadline for 1A: 2030-01-11, before 2030-01-10"},
		{"deadline: 2030-01-10", "", "deadline for 1A: 2030-01-20, before 2030-01-10"},
		{"1B: {}", "1B: {deadline: 2030-01-20}", ""},
	} {
		found, err := Compare(commitOf(course), commitOf(strings.Replace(course, tc.old, tc.now, 1)), nil)
		require.NoError(t, err)
		require.Equal(t, tc.want, strings.Join(found.Labs[0].Summary, "\n"))
	}
}

func TestChangedFreeDaysAndMarkedWork(t *testing.T) {
	const course = sample + `-- grader/course.yaml --
zone: UTC
late: {per_day: 1}
free_days: 3
marked: {exam: {points: 80, weight: 1}}
labs: {lab1-a: {deadline: 2030-01-20, weight: 1, free_days_per_deadline: 2, marked: {style: 10}}}
`
	for _, tc := range []struct{ old, now, want string }{
		{"days: 3", "days: 4", "free_days: 4, before 3"},
		{"deadline: 2,", "deadline: 1,", "free days at each deadline: 1, before 2"},
		{"points: 80", "points: 90", "marked work exam: 90 points with weight 1, before 80 points with weight 1"},
		{"style: 10", "style: 12", "style"},
	} {
		found, err := Compare(commitOf(course), commitOf(strings.Replace(course, tc.old, tc.now, 1)), nil)
		require.NoError(t, err)
		require.Contains(t, strings.Join(append(found.Course, found.Labs[0].Lines...), "\n"), tc.want)
	}
}

func TestSummaryIsShort(t *testing.T) {
	var rows string
	for i := range 40 {
		rows += fmt.Sprintf(`{Name: "TestNew%02d_1B", Points: 0}, `, i)
	}
	const other = `{Name: "TestOther1B"`
	now := strings.NewReplacer(other, rows+other, "atest.Run(t,", "atest.Run(t, 1+", "votes < 2", "votes < 3").Replace(sample)
	found, err := Compare(commitOf(sample), commitOf(now), nil)
	require.NoError(t, err)
	require.Equal(t, []string{
		"tests added: TestNew00_1B, TestNew01_1B, TestNew02_1B, TestNew03_1B, TestNew04_1B and 35 more",
		"changed: 2 tests, 1 rule",
	}, found.Labs[0].Summary)
	require.Len(t, found.Labs[0].Lines, 43)
}

func TestChangesWithoutSettings(t *testing.T) {
	now := strings.NewReplacer("Points: 4", "Points: 2 * 4", "delay = 10", "delay = 11").Replace(sample)
	found, err := Compare(commitOf(sample), commitOf(now), nil)
	require.NoError(t, err)
	require.Equal(t, [2]int{7, 11}, found.Labs[0].Max)
	require.Contains(t, found.Labs[0].Lines, "part 1B: 8 points, before 4 points")
	require.Equal(t, []string{"labrpc"}, found.Framework)

	_, err = Compare(commitOf(sample), commitOf(strings.Replace(sample, "Points: 4", "Points: some()", 1)), nil)
	require.ErrorContains(t, err, "some()")
}

// A test that only moves to the other folder hasn't changed. The points of its part are scaled, and 1B is not in use.
func TestMovedTests(t *testing.T) {
	const moved = "func TestTwo1A(t *testing.T) { atest.Run(t, 2) }\nfunc TestOther1B(t *testing.T) { btest.Run(t, 9) }\n"
	used := &settings.Course{Labs: []settings.Lab{{Dir: "lab1-a", Parts: []settings.Part{{Name: "1A", Points: 50}}}}}
	hidden := commitOf(sample)
	public := commitOf(strings.Replace(sample, moved, "", 1) + "-- lab1-a/two_test.go --\npackage a_test\n" + moved)
	hidden.Settings, public.Settings = used, used

	found, err := Compare(hidden, public, used)
	require.NoError(t, err)
	lab := found.Labs[0]
	require.Equal(t, []string{"TestTwo1A"}, lab.Published)
	require.Equal(t, [2]int{50, 50}, lab.Max)
	require.Regexp(t, `^.*public: TestTwo1A\n.*rises from 0 to 33 points$`, strings.Join(lab.Summary, "\n"))

	found, err = Compare(public, hidden, used)
	require.NoError(t, err)
	lab = found.Labs[0]
	require.Empty(t, lab.Published)
	require.Regexp(t, `^.*hidden: TestTwo1A\n.*falls from 33 to 0 points$`, strings.Join(lab.Lines, "\n"))
}
