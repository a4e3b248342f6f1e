package term

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/grading"
	"distlabs/grader/marks"
	"distlabs/grader/marks/settings"
	"distlabs/grader/report"
	"distlabs/grader/report/reporttest"
	"distlabs/grader/runner"
	"distlabs/grader/runner/runnertest"
)

func day(n int) time.Time { return time.Date(2020, 3, n, 12, 0, 0, 0, time.UTC) }

// newCourse returns the toy course, and changes to an empty folder.
func newCourse(t *testing.T, yaml string) *runner.Course {
	course := runnertest.Toy(t)
	t.Chdir(t.TempDir())
	configure(t, course, yaml)
	return course
}

func configure(t *testing.T, course *runner.Course, yaml string) {
	var err error
	course.Settings, err = settings.Parse([]byte("zone: UTC\n"+yaml), course.Labs, nil)
	require.NoError(t, err)
}

// stateOf returns the state of a grading. Without parts, it covers the whole lab.
func stateOf(out, lab string, when time.Time, parts ...string) grading.State {
	return grading.State{Out: out, Lab: lab, Parts: parts, Runs: 1, When: when}
}

// writeReport writes a report in which ada has passed every test.
func writeReport(t *testing.T, course *runner.Course, state grading.State) {
	state.UseSettings(course)
	lab, err := state.GradedLab(course)
	require.NoError(t, err)
	plan := marks.Plan{Runs: 1}
	results := make(marks.Results)
	for test := range lab.Tests() {
		for run := range plan.RunsOf(test) {
			results[test.Name] = append(results[test.Name], marks.Outcome{Test: test.Name, RunConfig: plan.Config(lab, test, run)})
		}
	}
	grade := marks.Score(lab, marks.Submitted{Student: "ada"}, plan, nil, results, nil)
	pages := &report.Report{Out: state.Out, Lab: lab, Disclosure: &report.Disclosure{Lab: lab}, When: state.When, Plan: plan}
	require.NoError(t, pages.Student(grade))
	_, err = reporttest.Grade(pages, state.Out, lab, nil, []*marks.Grade{grade})
	require.NoError(t, err)
	require.NoError(t, state.Write())
}
