package cli

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/review/record"
	"distlabs/grader/runner/runnertest"
)

// An override for one of two students with the same name stays with this student after another
// grading.
func TestOverrideOfNamesakes(t *testing.T) {
	course := runnertest.Toy(t)
	lab := &course.Labs[0]
	first := gradeFor(lab, "Wei", "Wei", "TestGreets0B")
	first.ID = "1"
	second := gradeFor(lab, "Wei-2", "Wei-2", "TestGreets0B")
	second.ID = "2"
	out := reportWithState(t, lab, first, second)
	mustRunGrader(t, course, "override", "-r", out, "Wei-2", "TestGreets0B", "2", "-reason", "it greets")
	decided, err := record.ReadOverrides(out)
	require.NoError(t, err)

	first.Student, second.Student = second.Student, first.Student
	record.ApplyOverrides(first, decided)
	record.ApplyOverrides(second, decided)
	require.Equal(t, []int{8, 10}, []int{int(first.Points), int(second.Points)})
}

// The report does not include results of earlier gradings in the same folder. It cannot be written
// again if the tests have changed.
func TestOverrideInAnOldFolder(t *testing.T) {
	course := runnertest.Toy(t)
	lab := &course.Labs[0]
	ada := gradeFor(lab, "ada", "a")
	out := reportWithState(t, lab, ada, gradeFor(lab, "gone", "g"))
	require.NoError(t, writeClass(reportIn(out, lab), []*marks.Grade{ada}))
	override := func(points string) error {
		return runGrader(t.Context(), course, "override", "-r", out, "ada", "TestGreets0B", points, "-reason", "rude")
	}
	require.NoError(t, override("1"))
	require.NotContains(t, runnertest.ReadText(t, out, "grades.csv"), "gone")
	require.FileExists(t, filepath.Join(out, "staff", "gone", record.GradeFile))

	lab.Parts[0].Tests = lab.Parts[0].Tests[:1]
	before := runnertest.ReadText(t, out, record.OverridesFile)
	require.ErrorContains(t, override("2"), "changed since")
	require.Equal(t, before, runnertest.ReadText(t, out, record.OverridesFile))
}

// A report keeps its maximum if a part becomes a bonus part later.
func TestOverrideInAReportWithoutBonusParts(t *testing.T) {
	course := runnertest.Toy(t)
	lab := &course.Labs[0]
	out := reportWithState(t, lab, gradeFor(lab, "ada", "a", "TestCountsUp0A"))
	lab.Parts[1].Bonus = true
	require.Equal(t, 8, lab.Points())
	mustRunGrader(t, course, "override", "-r", out, "ada", "TestCountsUp0A", "3", "-reason", "unfair")
	require.Contains(t, runnertest.ReadText(t, out, "grades.csv"), "ada,9,10,")
	require.Contains(t, runnertest.ReadText(t, out, "canvas.csv"), `Points Possible",,,,,10`)
	require.Contains(t, runnertest.ReadText(t, out, "staff/ada/report.txt"), "9 of 10 points;")
}

// A person can decide about a test without a verdict.
func TestOverrideOfWhatWasWithheld(t *testing.T) {
	lab := &runnertest.Toy(t).Labs[0]
	grade := gradeFor(lab, "ada", "a")
	grade.BreakAll("the machine burnt")
	require.Equal(t, 10, grade.Withheld)
	record.ApplyOverrides(grade, []record.Override{
		{Student: "ada", Test: "TestGreets0B", Points: 2, Reason: "it greets"},
		{Student: "ben", Test: "TestGreets0B", Points: 1},
	})
	require.Equal(t, []int{2, 8}, []int{int(grade.Points), grade.Withheld})
	ts, err := grade.ScoreOf("TestGreets0B")
	require.NoError(t, err)
	require.Equal(t, marks.Pass, ts.Verdict)
	record.ApplyOverrides(grade, nil)
	require.Equal(t, []int{0, 10}, []int{int(grade.Points), grade.Withheld})
	require.Equal(t, marks.Broken, ts.Verdict)
}

// A late submission also loses points that a person has given, but not more than it has.
func TestOverrideOfALateSubmission(t *testing.T) {
	lab := &runnertest.Toy(t).Labs[0]
	grade := gradeFor(lab, "ada", "a", "TestCountsUp0A", "TestCountsForTwo0A", "TestGreets0B")
	grade.BeLate(&marks.Lateness{Late: true, Cost: 3})
	require.Equal(t, []int{0, 0}, []int{int(grade.Points), int(grade.Lateness.Points)})
	decided := []record.Override{{Student: "ada", Test: "TestCountsUp0A", Points: 4, Reason: "right after all"}}
	for range 2 {
		record.ApplyOverrides(grade, decided)
		require.Equal(t, []int{1, 3}, []int{int(grade.Points), int(grade.Lateness.Points)})
	}
	record.ApplyOverrides(grade, nil)
	require.Equal(t, []int{0, 0}, []int{int(grade.Points), int(grade.Lateness.Points)})
}
