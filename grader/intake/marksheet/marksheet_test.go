package marksheet

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding/unicode"

	"distlabs/grader/marks"
	"distlabs/grader/people"
)

// class has Ada, and Ben and Cleo as a pair.
var class = []people.Team{
	{People: []people.Person{{Name: "Ada", Login: "ada"}}},
	{People: []people.Person{{Name: "Ben", Login: "ben"}, {Name: "Cleo", Login: "cleo"}}},
}

// read returns the column style1, which is out of 10.
func read(t *testing.T, text string) (*Column, error) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "marks.csv")
	require.NoError(t, os.WriteFile(file, []byte(text), 0o666))
	sheets, err := Open([]string{file})
	require.NoError(t, err, text)
	return sheets.Column("style1", 10, class)
}

func TestSheetsAsPeopleSaveThem(t *testing.T) {
	const clean = "login,style1,style1 comment,notes\nada,8,Clear but long.,private\nben,0,,\n"
	utf16, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(strings.ReplaceAll(clean, ",", "\t"))
	require.NoError(t, err)
	for _, text := range []string{
		clean,
		utf16,
		"\ufeffMarks, autumn term;;;\r\n" + strings.NewReplacer(",", ";", "\n", "\r\n").Replace(clean),
		strings.Replace(clean, "style1,style1 comment", "Style 1 (/10),Style 1 Comments", 1),
		strings.Replace(clean, "8,Clear but long.", "8 / 10,\"Clear   but long.\"", 1),
		strings.Replace(clean, "8,", "8.0,", 1) + "cleo,,,\n",
	} {
		c, err := read(t, text)
		require.NoError(t, err, text)
		require.Empty(t, c.Unmatched, text)
		c.Marks[0].Where, c.Marks[1].Where = "", ""
		require.Equal(t, []Mark{{IsGiven: true, Points: 8, Comment: "Clear but long."}, {IsGiven: true}}, c.Marks, text)
	}
}

func TestACommentKeepsItsLineBreaks(t *testing.T) {
	c, err := read(t, "login,style1,style1 comment\r\nada,8,\"Two  things: \r\n\r\n- names\r- locks\n\"\r\n")
	require.NoError(t, err)
	require.Equal(t, "Two things:\n\n- names\n- locks", c.Marks[0].Comment)
}

func TestAnUnclearMarkIsNeverANumber(t *testing.T) {
	for rows, problem := range map[string]string{
		"ada,,":               "",
		"ben,8,":              "",
		"ada,85,":             "not a number from 0 to 10",
		"ada,-1,":             "not a number",
		"ada,8/12,":           "not a number",
		"ada,10. Aug,":        "not a number",
		"ada,NaN,":            "not a number",
		"ada,7,5,":            "a comma seems to have split a cell",
		"ada,\"7,5\",":        "must be a whole number, got 7.5",
		"ada,EX,":             "can't be excused",
		"ada,8,\nada,9,again": "give different marks",
	} {
		c, err := read(t, "login,style1,style1 comment\n"+rows+"\n")
		require.NoError(t, err, rows)
		got := c.Marks[0].For(marks.MarkedPart("style1", 10, false))
		require.True(t, got.IsPending, rows)
		require.Zero(t, got.Points, rows)
		require.Contains(t, got.Problem, problem, rows)
		require.Equal(t, problem == "", got.Problem == "", rows)
	}
}

func TestPartnersNeedTheSameMark(t *testing.T) {
	c, err := read(t, "login,style1\nben,9\ncleo,7\n")
	require.NoError(t, err)
	require.False(t, c.Marks[1].IsGiven)
	require.Contains(t, c.Marks[1].Problem, "line 2 and marks.csv, line 3")
}

func TestARowThatMatchesNobodyIsNamed(t *testing.T) {
	c, err := read(t, "login,style1\nadda,9\nben,7\nzoe,\n")
	require.NoError(t, err)
	require.Equal(t, []string{`marks.csv, line 2: the mark for style1, because "adda" matches nobody`}, c.Unmatched)
	require.Zero(t, c.Marks[0])
}

func TestHeadingsThatLeaveADoubtStopTheCommand(t *testing.T) {
	for headings, want := range map[string]string{
		"style1,Style 1 (/10)": "several columns match",
		"style1 (/20),notes":   "isn't out of 10",
		"style1 (%),notes":     "isn't out of 10",
	} {
		_, err := read(t, "login,"+headings+"\nada,8,9\n")
		require.ErrorContains(t, err, want, headings)
	}
}
