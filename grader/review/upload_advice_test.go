package review_test

import (
	"encoding/csv"
	"fmt"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/intaketest"
	"distlabs/grader/people"
	"distlabs/grader/report/reporttest"
	"distlabs/grader/review/record"
)

// A canvasCourse has the students of a course, and imports a gradebook by the rules of Canvas.
type canvasCourse struct {
	students map[string]string // the id by the SIS user id, the login and the name
	possible map[string]float64
	scores   map[string]map[string]float64 // by assignment and id
}

var pureNumber = regexp.MustCompile(`^-?[0-9.,]+%?$`)

func (c *canvasCourse) upload(t *testing.T, text string) {
	t.Helper()
	rows, err := csv.NewReader(strings.NewReader(text)).ReadAll()
	require.NoError(t, err)
	head := rows[0]
	require.Contains(t, head[0], "Student")
	require.Contains(t, head[1], "ID")
	require.Equal(t, []string{"SIS User ID", "SIS Login ID", "Section"}, head[2:5],
		"the columns before the assignments")
	for _, row := range rows[1:] {
		if strings.Contains(row[0], "Points Possible") {
			for i, title := range head[5:] {
				if c.possible[title] == 0 { // a new assignment
					c.possible[title], err = strconv.ParseFloat(row[5+i], 64)
					require.NoError(t, err)
				}
			}
			continue
		}
		id := row[1]
		for _, key := range []string{row[2], row[3], row[0]} {
			if id == "" && key != "" {
				id = c.students[key]
			}
		}
		require.Contains(t, c.students, "id "+id, "Canvas does not know the student %q", row)
		for i, title := range head[5:] {
			require.Regexp(t, pureNumber, row[5+i], "an empty cell removes the grade")
			if c.scores[title] == nil {
				c.scores[title] = make(map[string]float64)
			}
			c.scores[title][id], err = strconv.ParseFloat(strings.ReplaceAll(row[5+i], ",", "."), 64)
			require.NoError(t, err)
		}
	}
}

// Moodle imports all grades of a class with groups, also after an override. The ids of the groups are participant
// numbers of other students, the assignment has the usual 100 points, and the teacher uses Moodle in German.
func TestMoodleImportsAllGrades(t *testing.T) {
	file := func(folder string) intaketest.Entry {
		return intaketest.Entry{Name: folder + "/counter.go", Text: "package toy", Kind: intaketest.File("").Kind}
	}
	export := intaketest.Zip(t, filepath.Join(t.TempDir(), "export.zip"),
		file("Team 1_17_assignsubmission_file"), file("late team_18_assignsubmission_file"))
	worksheet := "\ufeff" + `ID,"Vollständiger Name",E-Mail-Adresse,Status,Gruppe,Bewertung,Bestwertung,` +
		`"Bewertung kann geändert werden","Zuletzt geändert (Abgabe)","Zuletzt geändert (Bewertung)",` +
		`"Feedback als Kommentar"` + "\n"
	for i, student := range []string{
		"Ada Lovelace,late_team", "Ben Bit,late_team", "Cleo Cap,Team 1",
		"Dan O'Dash,Team 1", "Eve Eck,Standard-Gruppe",
	} {
		name, group, _ := strings.Cut(student, ",")
		const row = `Teilnehmer/in%d,"%s",,"Zur Bewertung abgegeben","%s",,"100,00",Ja,` +
			`"Montag, 30. November 2026, 15:04",-,` + "\n"
		worksheet += fmt.Sprintf(row, 17+i, name, group)
	}
	eve := regexp.MustCompile(`Zur Bewertung abgegeben(","Standard.*,Ja,)".*"`)
	worksheet = eve.ReplaceAllString(worksheet, "Keine Abgabe$1-")
	r := newFolder(t, readRoster(t, worksheet))
	grades := graded(t, r, export, map[string][]string{
		"Team 1":    {"TestCounts0A", "TestTwice0A", "TestGreets0B"},
		"late team": {"TestCounts0A"},
	})
	require.Equal(t, []int{66, 35}, []int{int(grades[0].Points), int(grades[1].Points)})

	moodle := reporttest.NewMoodle(100, 17, 18, 19, 20, 21)
	moodle.Identifier = "ID"
	moodle.Grade = "Bewertung"
	moodle.Modified = "Zuletzt geändert (Bewertung)"
	moodle.Feedback = "Feedback als Kommentar"
	require.Equal(t, 5, moodle.Upload(t, readFile(t, r.Out, "moodle.csv"), false))
	require.Equal(t, map[int]float64{17: 58.33, 18: 58.33, 19: 100, 20: 100, 21: 0}, moodle.Shown())

	r.When = time.Now().Add(-24 * time.Hour) // the report is of yesterday
	require.NoError(t, record.WriteOverrides(r.Out, []record.Override{{
		Student: "late team",
		ID:      grades[1].ID,
		Test:    "TestTwice0A",
		Points:  13,
		Reason:  "a typing error",
	}}))
	r.write(t, grades)
	require.Equal(t, 2, moodle.Upload(t, readFile(t, r.Out, "moodle.csv"), false),
		"only the grades of this group have changed")
	require.Equal(t, map[int]float64{17: 80, 18: 80, 19: 100, 20: 100, 21: 0}, moodle.Shown())
	require.Equal(t, []string{
		r.Outcome.AboutOldGradebook()[0],
		"moodle.csv: 60 points are converted to 100, the assignment's maximum grade in Moodle",
		`moodle.csv: when you upload it, tick "Allow updating records that have been modified ` +
			`more recently in Moodle than in the spreadsheet"`,
		"moodle.csv: these grades already include late penalties. " +
			`In Moodle 5, set "Grade penalties" to "No" in the assignment's settings`,
		"feedback-moodle.zip has no page for Team 1: Cleo Cap; Dan O'Dash: Moodle can't find them, or might mistake " +
			"their group's number for another student's. Send them their reports from the students folder yourself",
	}, r.Imports())
}

// Without a worksheet, the points stay as they are, and the staff see which maximum the assignment must have. Without
// any roster, a folder can be that of a student or of a group, and Moodle gets no grade.
func TestMoodleWithoutAWorksheet(t *testing.T) {
	export := intaketest.Zip(t, filepath.Join(t.TempDir(), "export.zip"),
		intaketest.File("Ada Lovelace_81_assignsubmission_file/counter.go"))
	passed := map[string][]string{"Ada Lovelace": {"TestCounts0A", "TestTwice0A"}}
	r := newFolder(t, readRoster(t, "Name,SID\nAda Lovelace,1001\n"))
	graded(t, r, export, passed)
	require.Equal(t, map[int]float64{81: 60}, reporttest.MoodleTakes(t, readFile(t, r.Out, "moodle.csv")))
	require.Contains(t, r.Imports()[0], "must be 60")
	require.Contains(t, strings.Join(r.Imports(), "\n"), "may replace grades and comments")

	r = newFolder(t, nil)
	graded(t, r, export, passed)
	require.NotContains(t, readFile(t, r.Out, "moodle.csv"), "81")
	require.Contains(t, strings.Join(r.Imports(), "\n"), "Ada Lovelace: the student's participant number is unknown")
}

// Canvas imports all grades of a class with bonus points, an override, late submissions and a group.
func TestCanvasImportsAllGrades(t *testing.T) {
	var files []intaketest.Entry
	for _, name := range []string{"lovelaceada_501_9001", "latebit_LATE_502_9002", "team_7_503_9003"} {
		files = append(files, intaketest.Entry{
			Name: name + "_counter.go",
			Text: "package toy",
			Kind: intaketest.File("").Kind,
		})
	}
	export := intaketest.Zip(t, filepath.Join(t.TempDir(), "submissions.zip"), files...)
	roster := `Student,ID,SIS User ID,SIS Login ID,Section,hand_in
"Lovelace, Ada",501,s1,ada,DS,
"Late, Bit",502,s2,bit,DS,
"Cap, Cleo",503,s3,cleo,DS,team_7
"Dash, Dan",504,s4,dan,DS,team_7
"Eck, Eve",505,s5,eve,DS,
`
	r := newFolder(t, readRoster(t, roster))
	r.isComplete = true
	grades := graded(t, r, export, map[string][]string{
		"lovelaceada": {"TestCounts0A", "TestTwice0A", "TestGreets0B"},
		"latebit":     {"TestCounts0A"},
		"team_7":      {"TestTwice0A"},
	})
	canvas := &canvasCourse{
		students: make(map[string]string),
		possible: make(map[string]float64),
		scores:   make(map[string]map[string]float64),
	}
	for i := 501; i <= 505; i++ {
		canvas.students[fmt.Sprint("id ", i)] = ""
	}
	canvas.upload(t, readFile(t, r.Out, "canvas.csv"))
	require.Equal(t, map[string]float64{"Lab 0: a toy": 60}, canvas.possible)
	require.Equal(t, map[string]float64{"501": 66, "502": 35, "503": 15, "504": 15, "505": 0},
		canvas.scores["Lab 0: a toy"])

	require.NoError(t, record.WriteOverrides(r.Out, []record.Override{{
		Student: "team_7",
		Test:    "TestCounts0A",
		Points:  40,
		Reason:  "a typing error",
	}}))
	r.write(t, grades)
	canvas.upload(t, readFile(t, r.Out, "canvas.csv"))
	require.Equal(t, map[string]float64{"501": 66, "502": 35, "503": 55, "504": 55, "505": 0},
		canvas.scores["Lab 0: a toy"])
	require.Contains(t, r.Imports()[0], "gradebook has not been read")
	lines := r.Imports()[1:]
	require.Len(t, lines, 3)
	require.Contains(t, lines[0], "60 points")
	require.Contains(t, lines[1], "Late Policies")
	require.Contains(t, lines[2], "excused")

	// Without a roster, Canvas finds the students by the ids in the export, or by the login.
	alone := newFolder(t, nil)
	grades[0].People = []people.Person{{Name: "Ada", Login: "ada"}}
	grades[0].Canvas = ""
	alone.write(t, grades[:2])
	canvas.students["ada"] = "501"
	canvas.upload(t, readFile(t, alone.Out, "canvas.csv"))
}
