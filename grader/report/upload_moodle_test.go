package report

import (
	"fmt"
	"html"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/people"
	"distlabs/grader/report/reporttest"
)

// Quotation marks and backslashes in comments and names leave the rows of moodle.csv as they are.
func TestMoodleReadsEveryRow(t *testing.T) {
	awkward := []string{`main.go:3: undefined: "\"`, `\"`, `"\", \`, `C:\`, `a, \\`, `"`}
	r := &Report{Lab: importedLab()}
	var grades []*marks.Grade
	for i, text := range awkward {
		rejection := &marks.Rejection{Cause: marks.CauseCompile, Text: "the code does not compile", Lines: []string{text}}
		g := marks.Score(r.Lab, marks.Submitted{Student: text}, marks.Plan{Runs: 1}, nil, nil, rejection)
		g.Slug = strconv.Itoa(i)
		g.People = []people.Person{{Name: text, Email: text, Moodle: strconv.Itoa(80 + i)}}
		grades = append(grades, g)
	}
	var file strings.Builder
	require.NoError(t, writeMoodle(&file, withResults(r, nil, grades)))
	reporttest.MoodleTakes(t, file.String())
	rows := reporttest.ReadPHP(file.String())
	require.Len(t, rows, 1+len(awkward), file.String())
	for i, text := range awkward {
		row := rows[1+i]
		require.Len(t, row, 7)
		require.Equal(t, fmt.Sprint("Participant ", 80+i), row[0])
		require.Equal(t, "The code does not compile: "+text+".", html.UnescapeString(row[6]))
	}
}

// A grade that falls to 0 replaces the old one, whatever the maximum of the assignment is, and a later one replaces
// it again. Only a grade that the teacher has overridden in the gradebook stays.
func TestMoodleTakesZeros(t *testing.T) {
	for _, most := range []float64{0.1, 1, 60, 100} {
		worksheet := fmt.Sprintf("Identifier,Full name,Grade,Maximum grade,Last modified (grade)\n"+
			"Participant 81,Ada,,%v,-\nParticipant 82,Ben,,%[1]v,-\n", most)
		r, roster := &Report{Lab: importedLab()}, readRoster(t, worksheet)
		moodle := reporttest.NewMoodle(most, 81, 82)
		for n, points := range []int{60, 0, 30, 0, 60} {
			var grades []*marks.Grade
			for i, name := range []string{"Ada", "Ben"} {
				rejection := &marks.Rejection{Cause: marks.CauseIngest, Text: "no file"}
				g := marks.Score(r.Lab, marks.Submitted{Student: name}, marks.Plan{Runs: 1}, nil, nil, rejection)
				g.Parts[0].Tests[0].Points = points
				g.People = []people.Person{{Name: name, Moodle: strconv.Itoa(81 + i)}}
				grades = append(grades, g)
			}
			var file strings.Builder
			require.NoError(t, writeMoodle(&file, withResults(r, roster, grades)))
			reporttest.MoodleTakes(t, file.String())
			moodle.Students[82].Overridden = n > 0
			moodle.Upload(t, file.String(), true)
			require.InDelta(t, float64(points)/60*most, moodle.Shown()[81], 0.005)
			require.InDelta(t, most, moodle.Shown()[82], 0.005)
		}
	}
	require.Equal(t, []string{"0.001", "0.001", "0.01", "0.5", "100"}, []string{
		moodleGrade(0), moodleGrade(0.0049), moodleGrade(0.005), moodleGrade(0.5), moodleGrade(100),
	})
}
