package review_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/internal/disk"
	"distlabs/grader/marks"
	"distlabs/grader/people"
	"distlabs/grader/report/reporttest"
	"distlabs/grader/review"
	"distlabs/grader/review/record"
)

// A moodleClass has the grades of three students in the report and in Moodle.
type moodleClass struct {
	*testing.T
	out    string
	sheet  string // the grading worksheet that is the roster
	moodle *reporttest.Moodle
	points map[int]int // in the report, by participant number
}

func newMoodleClass(t *testing.T, most float64) *moodleClass {
	c := &moodleClass{
		T:      t,
		out:    t.TempDir(),
		moodle: reporttest.NewMoodle(most, 81, 82, 83),
		points: map[int]int{81: 60, 82: 30, 83: 0},
	}
	for number, name := range map[int]string{81: "Ada", 82: "Ben", 83: "Cy"} {
		c.moodle.Students[number].Name = name
	}
	c.sheet = c.moodle.Worksheet(t)
	return c
}

// write writes the report again, as each command does, and returns the line about students who are left out.
func (c *moodleClass) write() string {
	r := &folder{Out: c.out, Lab: importedLab(), roster: readRoster(c.T, c.sheet)}
	var grades []*marks.Grade
	for number, points := range c.points {
		name := c.moodle.Students[number].Name
		rejection := &marks.Rejection{Cause: marks.CauseIngest, Text: "no file"}
		g := marks.Score(r.Lab, marks.Submitted{Student: name}, marks.Plan{Runs: 1}, nil, nil, rejection)
		g.Parts[0].Tests[0].Points = points
		g.People = []people.Person{{Name: name}}
		grades = append(grades, g)
	}
	r.write(c.T, grades)
	require.NoError(c, os.Remove(filepath.Join(c.out, record.File))) // only the upload history must decide
	reporttest.MoodleTakes(c.T, readFile(c.T, c.out, "moodle.csv"))
	return strings.Join(r.Outcome.OmissionLines(), "\n")
}

func (c *moodleClass) upload() {
	c.moodle.Upload(c.T, readFile(c.T, c.out, "moodle.csv"), true)
}

// change changes a grade by hand, an hour after the last change.
func (c *moodleClass) change(number int, points float64) {
	s := c.moodle.Students[number]
	s.Points = points
	s.Changed = s.Changed.Add(time.Hour)
	s.Comment = "by hand"
}

func (c *moodleClass) download() { c.sheet = c.moodle.Worksheet(c.T) }

// Grades that somebody has changed in Moodle stay there until the staff decides. Other grades are replaced, whether
// the last moodle.csv was uploaded or not.
func TestGradesChangedInMoodle(t *testing.T) {
	for _, most := range []float64{60, 100, 7.5} {
		t.Run(fmt.Sprint(most), func(t *testing.T) {
			c := newMoodleClass(t, most)
			grade := func(points float64) float64 { return float64(int(points*most/60*100+0.5)) / 100 }
			shown := func(ada, ben, cy float64) {
				t.Helper()
				require.InDeltaMapValues(t, map[int]float64{81: grade(ada), 82: grade(ben), 83: grade(cy)},
					c.moodle.Shown(), 0.006)
			}
			first := c.sheet
			require.Empty(t, c.write())
			c.upload()
			shown(60, 30, 0)

			// Ada's grade is changed by hand, then Ben's in the report.
			c.change(81, grade(54))
			c.download()
			c.points[82] = 45
			require.Contains(t, c.write(), fmt.Sprintf("Ada (%s in Moodle, %s here): the grade was entered by hand",
				review.Decimal(grade(54)), review.Decimal(most)))
			require.Contains(t, c.write(), "Ada", "the same worksheet again")

			// This file is not uploaded. The next one has Cy's points, too.
			c.download()
			c.points[83] = 15
			require.NotContains(t, c.write(), "Ben")
			c.upload()
			shown(54, 45, 15)
			require.Equal(t, "by hand", c.moodle.Students[81].Comment)

			// A grade that is set back to an earlier one stays because of its comment.
			c.download()
			require.NotContains(t, c.write(), "Ben")
			c.change(82, grade(30))
			c.download()
			require.Contains(t, c.write(), "2 final grades")

			// An older worksheet does not change this.
			newest := c.sheet
			c.sheet = first
			require.Contains(t, c.write(), "2 final grades")
			c.sheet = newest

			// The staff delete Ada's grade in the worksheet, and Ben's comment in Moodle. His points in the report
			// become the same as there.
			c.moodle.Students[82].Comment = ""
			c.download()
			c.sheet = regexp.MustCompile(`(Participant 81,.*?,,,,)[0-9.]+`).ReplaceAllString(c.sheet, "$1")
			c.points[82] = 30
			require.Empty(t, c.write())
			c.upload()
			shown(60, 30, 15)
			c.download()
			require.Empty(t, c.write())
		})
	}
}

// A grade that was overridden in the gradebook stays, and the command says what to do, unless it is right.
func TestGradesThatMoodleDoesNotChange(t *testing.T) {
	c := newMoodleClass(t, 100)
	require.Empty(t, c.write())
	c.upload()
	c.moodle.Students[83].Overridden = true
	c.download()
	require.Empty(t, c.write())
	c.points[83] = 60
	require.Contains(t, c.write(), "cannot change Cy's grade ")
	c.upload()
	require.Zero(t, c.moodle.Shown()[83])
	c.moodle.Students[83].Overridden = false
	c.download()
	require.Empty(t, c.write())
	c.upload()
	require.InDelta(t, 100, c.moodle.Shown()[83], 0.001)
}

// Valid JSON without any contents must not pass for a report without decisions.
func TestHollowFilesAreDamaged(t *testing.T) {
	for _, text := range []string{"null", "{}"} {
		out := t.TempDir()
		for _, name := range []string{review.UploadsFile, record.File} {
			require.NoError(t, os.WriteFile(filepath.Join(out, name), []byte(text), 0o644))
		}
		_, err := review.ReadUploads(out)
		require.True(t, disk.IsDamaged(err), err)
		_, err = record.Read(out)
		require.True(t, disk.IsDamaged(err), err)
	}
}
