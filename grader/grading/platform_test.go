package grading

import (
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/report/reporttest"
	"distlabs/grader/runner/runnertest"
)

// A platform is a model of Moodle or Canvas. Students are numbered from 0.
type platform interface {
	// file returns the path of a student's file in an export.
	file(student int, name string) string
	// roster returns the worksheet or the gradebook. With groups, the staff add the column hand_in.
	roster(students []*pupil, groups bool) string
	// upload imports the file for this platform in a report.
	upload(out string, now time.Time)
	// entry returns a student's grade in points of the lab, and the comment. The grade is "" if there is none.
	entry(student int) (grade, comment string)
	// enter changes them by hand, and returns false if the platform has no such field.
	enter(student int, grade, comment string, now time.Time) bool
}

// pupilNames holds the first names, which never change.
var pupilNames = []string{"Ada", "Ben", "Cleo", "Dan"}

const moodleLayout = "Monday, 2 January 2006, 3:04 PM"

// A moodleModel has an assignment with 25 points, so that 1 point of the lab is 2.5 there.
type moodleModel struct {
	t *testing.T
	*reporttest.Moodle
	decimals string // the separator, or "" if the gradebook shows none
}

func newMoodleModel(t *testing.T, decimals string) *moodleModel {
	return &moodleModel{t: t, Moodle: reporttest.NewMoodle(25, 80, 81, 82, 83), decimals: decimals}
}

func (m *moodleModel) file(student int, name string) string {
	return fmt.Sprintf("%s_%d_assignsubmission_file/greet.go", name, 80+student)
}

func (m *moodleModel) roster(students []*pupil, _ bool) string {
	for i, p := range students {
		s := m.Students[80+i]
		s.Name = p.name
		s.Status = "No submission"
		if !p.submitted.IsZero() {
			s.Status = "Submitted for grading"
			s.Submitted = p.submitted.Format(moodleLayout)
		}
		if p.reopened {
			s.Status = "Reopened"
		}
		if p.submitted.After(semesterDue) && !p.extended {
			s.Status += " - 2 days 3 hours late"
		}
		if p.extended {
			s.Status += " - Extension granted until: Wednesday, 30 December 2099, 9:05 AM"
		}
	}
	return regexp.MustCompile(`\b\d+\.\d\d\b`).ReplaceAllStringFunc(m.Worksheet(m.t), func(number string) string {
		if m.decimals != "" {
			return strconv.Quote(strings.Replace(number, ".", m.decimals, 1))
		}
		exact, err := strconv.ParseFloat(number, 64)
		require.NoError(m.t, err)
		return fmt.Sprint(math.Round(exact))
	})
}

func (m *moodleModel) upload(out string, now time.Time) {
	m.Upload(m.t, runnertest.ReadText(m.t, out, "moodle.csv"), true)
	for _, s := range m.Students {
		if s.Changed.After(now) { // by the real clock
			s.Changed = now
		}
	}
}

func (m *moodleModel) entry(student int) (grade, comment string) {
	s := m.Students[80+student]
	if s.Points == reporttest.NoGrade {
		return "", s.Comment
	}
	return fmt.Sprint(math.Round(100*s.Points/2.5) / 100), s.Comment
}

func (m *moodleModel) enter(student int, grade, comment string, now time.Time) bool {
	points, err := strconv.ParseFloat(grade, 64)
	if grade != "" && err != nil {
		return false
	}
	s := m.Students[80+student]
	s.Points = 2.5 * points
	s.Comment = comment
	s.Changed = now
	if grade == "" {
		s.Points = reporttest.NoGrade
	}
	return true
}

// A canvasModel has the cells of an assignment in Canvas's gradebook. An import replaces those of its rows.
type canvasModel struct {
	t      *testing.T
	grades [4]string
}

func (c *canvasModel) file(student int, name string) string {
	first, last, _ := strings.Cut(strings.ToLower(name), " ")
	return fmt.Sprintf("%s%s_%d_%d_greet.go", last, first, 500+student, 9000+student)
}

func (c *canvasModel) roster(students []*pupil, groups bool) string {
	heading := "note"
	if groups {
		heading = "hand_in"
	}
	text := "Student,ID,SIS User ID,SIS Login ID,Section,Quiz (6),Lab 0: a toy (7)," + heading + "\n" +
		"    Points Possible,,,,,5.00,10.00,\n"
	for i, grade := range c.grades {
		if points, err := strconv.ParseFloat(grade, 64); err == nil {
			grade = fmt.Sprintf("%.2f", points)
		}
		p := students[i]
		text += fmt.Sprintf("%s,%d,%d,%s,DS,3.25,%s,%d\n", p.name, 500+i, p.number, p.address, grade, 500+p.partner)
	}
	return text
}

func (c *canvasModel) upload(out string, _ time.Time) {
	for _, row := range reporttest.ReadPHP(runnertest.ReadText(c.t, out, "canvas.csv"))[2:] {
		id, err := strconv.Atoi(row[1])
		require.NoError(c.t, err)
		c.grades[id-500] = row[5]
	}
}

func (c *canvasModel) entry(student int) (grade, comment string) { return c.grades[student], "" }

func (c *canvasModel) enter(student int, grade, comment string, _ time.Time) bool {
	if comment == "" {
		c.grades[student] = grade
	}
	return comment == ""
}
