package batch

import (
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/runner/runnertest"
)

// lateSubmission returns a submission of the toy course's second lab that is two days late, which costs
// two points. It has runs on its own files, and now runs on the reference.
func lateSubmission(t *testing.T) *submission {
	course := runnertest.CopyOfToy(t)
	lab := course.Labs[1]
	lab.Late = marks.Late{PerDay: 1}
	lab.Counts = marks.Better
	deadline := time.Date(2026, 11, 20, 23, 59, 0, 0, time.UTC)
	g := &Grading{Course: course, Lab: &lab, Plan: marks.Plan{Runs: 1}}
	return &submission{
		Grading:  g,
		from:     intake.Source{Deadline: deadline, At: deadline.Add(30 * time.Hour)},
		ownGrade: &marks.Grade{Base: marks.Own, Points: 7, Max: 8, Parts: []marks.PartScore{{Points: 7, Max: 8}}},
	}
}

// A late submission loses its points once, in every intermediate report and in the last one.
func TestLatePointsAreSubtractedOnce(t *testing.T) {
	s := lateSubmission(t)
	var points [][2]int
	s.SoFar = func(g *marks.Grade) { points = append(points, [2]int{int(g.Points), int(g.Other.Points)}) }
	p := &prepared{on: marks.Reference, sub: &intake.Submission{}}
	results := marks.Results{"TestSells1A": {{Verdict: marks.Pass}}}
	for range 3 {
		s.reportSoFar(p, results)
	}
	last := s.describe(marks.Together(s.Lab.Counts, s.ownGrade, s.score(p, results)))
	points = append(points, [2]int{int(last.Points), int(last.Other.Points)})
	for i, got := range points {
		require.Equal(t, [2]int{7 - 2, 5 - 2}, got,
			"points on the student's own files and on the reference, in report %d of 4", i+1)
	}
}

// If the grader or the course is at fault, the points are withheld and not lost.
func TestFaultsOfTheCourseCostNoPoints(t *testing.T) {
	course := runnertest.CopyOfToy(t)
	lab := &course.Labs[0]
	require.NoError(t, os.RemoveAll(course.Path(lab.Hidden())))
	g := &Grading{
		Course:   course,
		Lab:      lab,
		Plan:     marks.Plan{Runs: 1},
		Jobs:     1,
		Scratch:  t.TempDir(),
		Progress: format.Silent{},
	}
	ada := []intake.Source{{Student: "ada", Path: course.Path(lab.Solution())}}
	grades, err := g.Grade(t.Context(), ada, func(*marks.Grade) error { return nil })
	require.NoError(t, err)
	require.NotEmpty(t, grades[0].Broken)
	require.Equal(t, []int{0, grades[0].Max}, []int{int(grades[0].Points), grades[0].Withheld},
		"points and withheld points without a hidden suite")
}
