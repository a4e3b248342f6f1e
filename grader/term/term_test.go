package term

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/grading"
	"distlabs/grader/runner"
)

// open opens a term, and releases it at once.
func open(t *testing.T, course *runner.Course, folders ...string) (term *Term, remarks []string, err error) {
	term, err = Open(t.Context(), course, Options{
		Folders: folders,
		Remark:  func(line string) { remarks = append(remarks, filepath.ToSlash(line)) },
	})
	if err == nil {
		term.Close()
	}
	return term, remarks, err
}

func dirsOf(reports []*Report) (dirs []string) {
	for _, r := range reports {
		dirs = append(dirs, filepath.ToSlash(r.Dir))
	}
	return dirs
}

func TestWhichReportsCount(t *testing.T) {
	course := newCourse(t, "labs: {lab0-toy: {weight: 3}, lab1-till: {weight: 1}}")
	writeReport(t, course, stateOf("out/a", "lab1-till", day(3)))
	writeReport(t, course, stateOf("out/b", "lab0-toy", day(2)))
	writeReport(t, course, stateOf("out/lab0-toy-2020-03-01-1200", "lab0-toy", day(1)))
	sample := stateOf("out/sample", "lab0-toy", day(4))
	sample.Sample = true
	writeReport(t, course, sample)

	term, remarks, err := open(t, course)
	require.NoError(t, err)
	require.Equal(t, []string{"out/a", "out/b"}, dirsOf(term.Reports))
	require.Equal(t, []string{"out/b"}, dirsOf(term.Labs[0].Reports))
	require.Equal(t, 75.0, term.Labs[0].Share)
	require.Len(t, remarks, 2)
	require.Contains(t, remarks[0], "left out: out/sample")
	require.Contains(t, remarks[1], "left out: out/lab0-toy-2020-03-01-1200, because out/b is a newer report")

	students := Students(term.Labs)
	require.Len(t, students, 1)
	for _, r := range term.Reports {
		standing, isFound := students[0].In(r)
		require.True(t, isFound)
		require.Equal(t, float64(r.Lab.Points()), standing.Points)
	}

	term, _, err = open(t, course, "out/sample", "out/a", "./out/a")
	require.NoError(t, err)
	require.Equal(t, []string{"out/sample", "out/a"}, dirsOf(term.Reports), "a named report counts, and only once")
}

func TestEachPartIsCoveredOnce(t *testing.T) {
	course := newCourse(t, "labs: {lab1-till: {weight: 1}}")
	writeReport(t, course, stateOf("out/a", "lab1-till", day(1), "1A"))
	_, _, err := open(t, course)
	require.ErrorContains(t, err, "no report covers 1B")

	writeReport(t, course, stateOf("out/b", "lab1-till", day(2), "1B"))
	term, _, err := open(t, course)
	require.NoError(t, err)
	require.Equal(t, 8, term.Labs[0].Max())

	writeReport(t, course, stateOf("out/c", "lab1-till", day(3)))
	_, _, err = open(t, course)
	require.ErrorContains(t, err, "both cover part 1A")
}

func TestADamagedReportIsNotOverlooked(t *testing.T) {
	course := newCourse(t, "labs: {lab0-toy: {weight: 1}}")
	writeReport(t, course, stateOf("out/a", "lab0-toy", day(1)))
	require.NoError(t, os.Mkdir("out/b", 0o777))
	_, _, err := open(t, course)
	require.NoError(t, err)

	require.NoError(t, os.WriteFile(filepath.Join("out/b", grading.StateFile), []byte("{"), 0o666))
	_, _, err = open(t, course)
	require.ErrorContains(t, err, grading.StateFile)
	_, err = OnLab(t.Context(), "lab0-toy")
	require.ErrorContains(t, err, grading.StateFile)
}

func TestChangedPointsHoldTheGrade(t *testing.T) {
	course := newCourse(t, "labs: {lab1-till: {weight: 1}}")
	writeReport(t, course, stateOf("out/a", "lab1-till", day(1)))

	configure(t, course, "labs: {lab1-till: {weight: 2}}")
	term, _, err := open(t, course)
	require.NoError(t, err)
	require.Empty(t, term.Reports[0].Students[0].Open)
	require.Empty(t, term.Reports[0].Renewal)

	configure(t, course, "labs: {lab1-till: {weight: 2, parts: {1A: {points: 50}, 1B: {}}}}")
	term, _, err = open(t, course)
	require.NoError(t, err)
	require.Contains(t, term.Reports[0].Students[0].Open, "(part 1A)")
	require.Contains(t, term.Reports[0].Renewal, " regrade ")
}

func TestAMidtermTotalLeavesOutWhatIsNotDue(t *testing.T) {
	course := newCourse(t, `marked: {final: {points: 80, weight: 5, deadline: 2999-01-01}}
labs:
  lab0-toy: {weight: 1}
  lab1-till: {weight: 4, parts: {1A: {points: 25, deadline: 2020-01-01}, 1B: {points: 75, deadline: 2999-01-01}}}`)
	writeReport(t, course, stateOf("out/a", "lab0-toy", day(1)))
	_, _, err := open(t, course)
	require.ErrorContains(t, err, "no report covers 1A of")

	writeReport(t, course, stateOf("out/b", "lab1-till", day(1), "1A"))
	writeReport(t, course, stateOf("out/trial", "lab1-till", day(1), "1B"))
	term, remarks, err := open(t, course)
	require.NoError(t, err)
	require.Equal(t, []string{"out/a", "out/b"}, dirsOf(term.Reports))
	require.InDelta(t, 50, term.Labs[0].Share, 1e-9)
	require.InDelta(t, 50, term.Labs[1].Share, 1e-9)
	require.Empty(t, term.Marked)
	require.Len(t, remarks, 3)
	require.True(t, isMidterm(course, day(1)))
}
