package reporttest

import (
	"encoding/csv"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// A Moodle simulates a Moodle assignment that exports and imports grading worksheets. These are the rules by which
// Moodle reads a worksheet:
//
//   - It reads CSV with PHP's escape character, and refuses the whole file if a row has another number of cells.
//   - It finds a student by the participant number alone, and ignores rows with other numbers.
//   - It ignores a grade that is 0, empty, negative, or above the maximum of the assignment.
//   - It ignores a grade if its own was changed after the time in the row, unless the teacher has selected "Allow
//     updating records that have been modified more recently in Moodle than in the spreadsheet".
//   - It ignores a grade if its own was overridden in the gradebook, for example in "Single view".
//   - It replaces the comment, even if it ignores the grade, but not if the row is too old.
type Moodle struct {
	Identifier, Grade, Modified, Feedback string // the headings in the teacher's language
	Max                                   float64
	Students                              map[int]*MoodleStudent // by participant number
}

// A MoodleStudent holds what Moodle stores about a student's assignment.
type MoodleStudent struct {
	Name, Group, Status string
	Submitted           string  // the time, as in a worksheet
	Points              float64 // NoGrade if there is none
	Changed             time.Time
	Overridden          bool // in the gradebook
	Comment             string
}

// NoGrade is the grade of a student without one.
const NoGrade = -1

// NewMoodle returns an assignment in English without grades.
func NewMoodle(most float64, students ...int) *Moodle {
	m := &Moodle{
		Identifier: "Identifier",
		Grade:      "Grade",
		Modified:   "Last modified (grade)",
		Feedback:   "Feedback comments",
		Max:        most,
		Students:   make(map[int]*MoodleStudent),
	}
	for _, number := range students {
		m.Students[number] = &MoodleStudent{Points: NoGrade}
	}
	return m
}

// moodleTime is the layout of times in a worksheet.
const moodleTime = "Monday, 2 January 2006, 3:04 PM"

// Upload imports a worksheet and returns the number of changed grades. overwrite is the checkbox for records that were
// modified more recently.
func (m *Moodle) Upload(t *testing.T, text string, overwrite bool) (changed int) {
	t.Helper()
	rows := ReadPHP(text)
	at := make(map[string]int)
	for i, heading := range rows[0] {
		at[heading] = i
	}
	for _, row := range rows {
		require.Len(t, row, len(rows[0]), "Moodle refuses the whole file")
	}
	for _, heading := range []string{m.Identifier, m.Grade, m.Modified} {
		require.Contains(t, at, heading, "Moodle refuses the whole file")
	}
	for _, row := range rows[1:] {
		number, _ := strconv.Atoi(digits(row[at[m.Identifier]]))
		s := m.Students[number]
		if s == nil {
			continue
		}
		written, err := time.ParseInLocation(moodleTime, row[at[m.Modified]], time.Local)
		require.NoError(t, err)
		if !overwrite && s.Changed.After(written.Add(time.Minute)) { // a worksheet has no seconds
			continue
		}
		points, err := strconv.ParseFloat(row[at[m.Grade]], 64)
		if err == nil && points > 0 && points <= m.Max && points != s.Points && !s.Overridden {
			s.Points = points
			s.Changed = time.Now()
			changed++
		}
		if comment, is := at[m.Feedback]; is {
			s.Comment = row[comment]
		}
	}
	return changed
}

// digits returns the number at the end of an identifier, whatever the word before it is.
func digits(identifier string) string {
	return identifier[strings.LastIndexFunc(identifier, func(r rune) bool { return r < '0' || r > '9' })+1:]
}

// Shown returns the grades as students see them, with two decimals.
func (m *Moodle) Shown() map[int]float64 {
	all := make(map[int]float64)
	for number, s := range m.Students {
		all[number] = math.Round(100*s.Points) / 100
	}
	return all
}

// Worksheet exports a worksheet in English.
func (m *Moodle) Worksheet(t *testing.T) string {
	t.Helper()
	rows := [][]string{{
		"Identifier", "Full name", "Email address", "Status", "Group", "Grade", "Maximum grade",
		"Grade can be changed", "Last modified (submission)", "Last modified (grade)", "Feedback comments",
	}}
	for _, number := range slices.Sorted(maps.Keys(m.Students)) {
		s := m.Students[number]
		grade := ""
		changed := "-"
		free := "Yes"
		if s.Points != NoGrade {
			grade = fmt.Sprintf("%.2f", s.Points)
			changed = s.Changed.Format(moodleTime)
		}
		if s.Overridden {
			free = "No"
		}
		submitted := s.Submitted
		if submitted == "" {
			submitted = "-"
		}
		rows = append(rows, []string{
			fmt.Sprint("Participant ", number), s.Name, "", s.Status, s.Group, grade,
			fmt.Sprintf("%.2f", m.Max), free, submitted, changed, s.Comment,
		})
	}
	var text strings.Builder
	require.NoError(t, csv.NewWriter(&text).WriteAll(rows))
	return "\ufeff" + text.String()
}

// MoodleTakes requires that Moodle stores the grade of each row of a moodle.csv, whatever grade the student had
// before. It returns the grades as students then see them.
func MoodleTakes(t *testing.T, text string) (shown map[int]float64) {
	t.Helper()
	rows := ReadPHP(text)
	want := make(map[int]float64)
	most := 0.0
	for _, row := range rows[1:] {
		number, err := strconv.Atoi(digits(row[0]))
		require.NoError(t, err)
		require.NotContains(t, want, number, "two rows of one student")
		points, err := strconv.ParseFloat(row[3], 64)
		require.NoError(t, err)
		want[number] = math.Round(100*points) / 100
		most, err = strconv.ParseFloat(row[4], 64)
		require.NoError(t, err)
	}
	for _, before := range []float64{NoGrade, 0, most / 3, most} {
		m := NewMoodle(most, slices.Collect(maps.Keys(want))...)
		m.Identifier = rows[0][0]
		m.Grade = rows[0][3]
		m.Modified = rows[0][5]
		for _, s := range m.Students {
			s.Points = before
		}
		m.Upload(t, text, true)
		shown = m.Shown()
		require.Equal(t, want, shown, "Moodle ignores a grade if the student had %v", before)
	}
	return shown
}

// ReadPHP reads CSV like fgetcsv of PHP: in quotation marks, the character after a backslash has no meaning.
func ReadPHP(text string) (rows [][]string) {
	row := []string{}
	field := ""
	quoted, escaped := false, false
	for i, c := range text {
		switch {
		case escaped:
			escaped = false
			field += string(c)
		case c == '"' && quoted && strings.HasPrefix(text[i+1:], `"`):
			escaped = true // the next one
		case c == '"':
			quoted = !quoted
		case quoted:
			escaped = c == '\\'
			field += string(c)
		case c == ',' || c == '\n':
			row = append(row, field)
			field = ""
			if c == '\n' {
				rows = append(rows, row)
				row = nil
			}
		default:
			field += string(c)
		}
	}
	if quoted || field != "" {
		rows = append(rows, append(row, field))
	}
	return rows
}
