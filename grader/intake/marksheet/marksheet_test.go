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
	{People: []people.Person{{Name: "Ada Adler", Login: "ada"}}},
	{People: []people.Person{{Name: "Ben", Login: "ben"}, {Name: "Cleo", Login: "cleo"}}},
}

// read returns the column style1, which is out of 10.
func read(t *testing.T, text string) (*Column, error) {
	t.Helper()
	sheets, err := Open([]string{write(t, text)})
	require.NoError(t, err, text)
	return sheets.Column("style1", 10, class)
}

func write(t *testing.T, text string) string {
	file := filepath.Join(t.TempDir(), "marks.csv")
	require.NoError(t, os.WriteFile(file, []byte(text), 0o666))
	return file
}

// rows joins lines that are separated by bars.
func rows(text string) string { return strings.ReplaceAll(text, "|", "\n") + "\n" }

const canvas = "Student,ID,SIS User ID,SIS Login ID,Section,"

func TestSheetsAsPeopleSaveThem(t *testing.T) {
	const clean = "login,style1,style1 comment,notes\nada,8,Clear but long.,private\nben,0,,\n"
	utf16, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(strings.ReplaceAll(clean, ",", "\t"))
	require.NoError(t, err)
	for _, text := range []string{
		clean,
		utf16,
		"\ufeffMarks, autumn term;;;\r\n" + strings.NewReplacer(",", ";", "\n", "\r\n").Replace(clean),
		strings.Replace(clean, "style1,style1 comment", "Style 1 (/10),Style 1 Comments", 1),
		strings.Replace(clean, "8,Clear but long.", "8 / 10,\"Clear  but long.\n\"", 1),
		strings.Replace(clean, "8,", "8.0,", 1) + "cleo,,,\n",
	} {
		c, err := read(t, text)
		require.NoError(t, err, text)
		require.Empty(t, c.Unmatched, text)
		for i := range c.Marks {
			c.Marks[i].Where, c.Marks[i].author = "", 0
		}
		require.Equal(t, []Mark{{IsGiven: true, Points: 8, Comment: "Clear but long."}, {IsGiven: true}}, c.Marks, text)
	}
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

func TestAMarkHasTwoDecimals(t *testing.T) {
	for cell, want := range map[string]float64{`"7,5"`: 7.5, "7.25/10": 7.25, "6.6666667": 6.67} {
		c, err := read(t, rows("login,style1|ada,"+cell))
		require.NoError(t, err)
		require.Equal(t, marks.Mark{Name: "style1", Points: want, Max: 10}, c.Marks[0].For(marks.MarkedPart("style1", 10, false)))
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

func TestSeveralColumnsStopTheCommand(t *testing.T) {
	_, err := read(t, rows("login,style1,Style 1 (/10)|ada,8,9"))
	require.ErrorContains(t, err, "several columns match")
}

func TestAnotherMaximumStopsTheCommand(t *testing.T) {
	for _, text := range []string{
		"login,style1 (/20)|ada,8",
		"login,style1 (20)|ada,8",
		"login,Style 1 [20 Punkte]|ada,8",
		"login,style1 (10%) (20 marks)|ada,8",
		"login,style1 (10.5 pts)|ada,8",
		"login,style1 (%)|ada,8",
		"login,style1 (in %)|ada,8",
		"login,style1 (0-100%)|ada,8",
		"login,style1,style1 - Max Points|ada,8,20.0",
		"login,max style1,style1|ada,20,8",
		"login,style1,Out of|ada,8,20",
		"login,style1,style1 Höchstpunktzahl|ada,8,20|ben,7,20",
		"login,style1|Max points,20|ada,8",
		"login,style1|ada,8|Points possible,9",
		"login,style1|ada,8|Max,20",
		"login,style1|,20|ada,8",
		"login,style1|,/20|ada,8",
		"login,style1|Höchstpunktzahl,20|ada,8",
		"Out of,20|login,style1|ada,8",
		"login,style1|ada,8||login,style1 (20)|ben,7",
		canvas + "Style 1 (503)|    Points Possible,,,,,20.00|Ada,1,1,ada,A,8",
		canvas + "Lab 1 (501),style1 (20)|    Points Possible,,,,,20.00,|Ada,1,1,ada,A,,8",
	} {
		_, err := read(t, rows(text))
		require.ErrorContains(t, err, "isn't out of 10", text)
	}
}

// In each of these sheets, Ada has 8 and Ben has 7.
func TestWorkingFilesAreReadAsTheyAreMeant(t *testing.T) {
	for _, text := range []string{
		"login,style1 (10.0 pts)|ada,8|ben,7",
		"login,style1 (20%)|ada,8|ben,7",
		"login,style1 (0-10) [5 %]|ada,8|ben,7",
		"login,style1 (Oct 12)|ada,8|ben,7",
		"login,style1 (48213)|ada,8|ben,7",
		"login,style1,style1 max,quiz,quiz max|ada,8,10,3,5|ben,7,10,4,5",
		"login,style1,quiz,Max Points|ada,8,3,5|ben,7,4,5",
		"login,style1,style10,style10 max,style1 weight|ada,8,30,40,20|ben,7,30,40,20",
		"login,style1|Max points,10|ada,8|ben,7|Average: 7.5",
		"login,style1,notes|ada,8,|ben,7,late",
		"login,style1,quiz|ada,8,5|ben,7,absent",
		"login,style1,quiz|ada,8,5|ben,7,",
		"login,style1,quiz|ada,8,4|ben,7",
		"login,style1,quiz|ada,8,5|ben,7|cleo,7,3",
		"login;style1;style1 comment|ada;8;0|ben;7;#N/A",
		"login,style1,style1 comment|ada,8,0|ben,7,#NV",
		"login,style1,quiz|ada,8,3||Section B|login,quiz,style1|ben,4,7",
		"login,style1,quiz|ada,8,3||name,login,quiz,style1|Ben,ben,4,7",
		"login,style1,quiz|ada,8,3|Section B,quiz,style1|ben,4,7",
		"login,style1|ada,8|ben,7||login,quiz|ada,3|ben,4",
		"login,quiz|ada,3|ben,4||,,login,style1|,,ada,8|,,ben,7",
		"login,quiz,,login,style1|ada,3,,ben,7|ben,4,,ada,8",
		"login,quiz,,name,style1|ada,3,,Ben,7|ben,4,,Ada Adler,8",
		"login,style1,login,style1|ada,8,ben,7",
		"name,role,style1,notes|Ada Adler,Student,8,|Zoe,Student,,gone|Ben,Student,7,",
		canvas + "Style 1 (503)|    Points Possible,,,,,10.00|Ada,1,,ada,A,8.00|Ben,2,,ben,A,7.00|\"Student, Test\",3,,,A,5.00",
	} {
		c, err := read(t, rows(text))
		require.NoError(t, err, text)
		require.Empty(t, c.Unmatched, text)
		for i, points := range []float64{8, 7} {
			require.Equal(t, []any{true, points, ""}, []any{c.Marks[i].IsGiven, c.Marks[i].Points, c.Marks[i].Comment}, text)
		}
		require.Equal(t, strings.HasPrefix(text, canvas), c.Assignment != "", text)
	}
	_, err := read(t, rows("login,style1|ada,8|ben,7|Average,7.5|Max,8|Sum,15"))
	require.NoError(t, err, "the highest mark is not a maximum")
}

func TestDoubtfulRowsHoldTheirStudents(t *testing.T) {
	for text, problems := range map[string][2]string{
		"login,style1,notes|ada,7,5|ben,7,":                       {"split a cell", ""},
		"login,style1,|ada,7,5|ben,7,":                            {"split a cell", ""},
		"login,style1,marker|ada,7,5|ben,7,Tom":                   {"split a cell", ""},
		"login,quiz,style1,notes|ada,3,5,8|ben,3,7,":              {"split a cell", ""},
		"login,style1,quiz|ada,7,5|ben,7":                         {"decimal comma", ""},
		"login,quiz,style1|ada,3,5|ben,3":                         {"decimal comma", ""},
		"login,name,style1|ada,Ben,8":                             {"different students", "different students"},
		"login,quiz,,Section B,style1|ada,3,,ben,7":               {"different students", "different students"},
		"login,style1|ada,8||Section B,quiz|ben,4":                {"", "second table"},
		"login,style1,style1 comment|ben,7,Good.|cleo,7,Poor.":    {"", "different comments"},
		"login,style1,style1 comment|ben,7,Good.|cleo,7,Good.":    {"", ""},
		"login,style1,style1 comment|ada,8,\"Good.|ben,7,Poor.\"": {"a quotation mark", ""},
	} {
		c, err := read(t, rows(text))
		require.NoError(t, err, text)
		for i, want := range problems {
			got := c.Marks[i].For(marks.MarkedPart("style1", 10, false)).Problem
			require.Contains(t, got, want, text)
			require.Equal(t, want == "", got == "", text)
		}
	}
}

func TestACommentMayAddressStudents(t *testing.T) {
	const comment = "Good work.\n\nada, please split Receive.\nben, who helped you, agrees."
	c, err := read(t, "login,style1,style1 comment\nada,8,\""+comment+"\"\n")
	require.NoError(t, err)
	require.Equal(t, comment, c.Marks[0].Comment)
}

func TestErasingAStudentLeavesTheOthersMarks(t *testing.T) {
	ben, shares := class[1].People[0], []Share{{Part: "style1", Partner: class[1].People[1]}}
	for before, after := range map[string]string{
		"login,style1,style1 comment,exam|ben,6,\"Long, too.\",50|cleo,,,70": "login,style1,style1 comment,exam|cleo,6,\"Long, too.\",70",
		"name;login;style1;exam\r|Ben;ben;6;50\r|Ada;ada;8;60\r":             "name;login;style1;exam\r|Cleo;cleo;6;\r|Ada;ada;8;60\r",
		"login,style1|ben,6|cleo,7":                                          "login,style1|cleo,7",
		"login,quiz,,login,exam|ben,3,,ada,60|ada,4,,ben,40":                 "login,quiz,,login,exam|,,,ada,60|ada,4,,,",
	} {
		text, line, err := Without(write(t, rows(before)), "ben", ben, shares)
		require.NoError(t, err)
		require.Equal(t, 2, line)
		require.Equal(t, rows(after), string(text))
	}
}
