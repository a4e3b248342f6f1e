package settings

import (
	"encoding/json"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"

	"distlabs/grader/marks"
	"distlabs/grader/marks/markstest"
)

const sample = `name: Systèmes répartis
contact: The staff <staff@example.edu>
zone: Europe/Berlin
late: {per_day: 10%, most: 50%, grace: 1h}
students_see: later
labs:
  lab0-toy:
    weight: 3
    deadline: 2027-03-12 23:59
    parts:
      0A: {points: 70}
      0B: {points: 5, bonus: true}
    tests:
      TestCountsForTwo0A: dropped
      TestOwn0A: 2
  lab1-till:
    weight: 1
    late: {per_day: 1}
    parts: [1B]
`

func parse(text string) (*Course, error) {
	return Parse([]byte(text), markstest.Toys(), func(lab *marks.Lab) ([]string, error) {
		names := []string{"TestOwn0A", "TestWithoutAPart"}
		for test := range lab.Tests() {
			names = append(names, test.Name)
		}
		return names, nil
	})
}

func TestSettingsWinOverTheTable(t *testing.T) {
	c, err := parse(sample)
	require.NoError(t, err)
	table := markstest.Toys()
	labs := c.Apply(table, nil)
	require.Equal(t, markstest.Toys(), table, "the table is not changed")

	toy, till := labs[0], labs[1]
	require.Equal(t, 70, toy.Points())
	require.Equal(t, []marks.Test{{Name: "TestCountsUp0A", Points: 4}, {Name: "TestOwn0A", Points: 2}},
		toy.Parts[0].Tests)
	require.Equal(t, marks.Late{PerDay: 10, Most: 50, Grace: time.Hour, PercentOf: 70}, toy.Late)
	require.Equal(t, marks.Late{PerDay: 1}, till.Late)
	require.Equal(t, marks.TellLater, till.Tells)
	require.Equal(t, 3, till.Points(), "1B has the sum of its tests")
	require.Equal(t, 8, c.Apply(table, []string{"1A"})[1].Points(), "a flag names another part")
	require.InDelta(t, 75, c.Share("lab0-toy"), 1e-9)
	require.Equal(t, "2027-03-12T22:59:59Z", c.Labs[0].Deadline.UTC().Format(time.RFC3339))
	require.Equal(t, []string{"1B is required, but builds on the bonus part 0B"}, Gaps(&till, labs))

	text, err := json.Marshal(c)
	require.NoError(t, err)
	kept := new(Course)
	require.NoError(t, json.Unmarshal(text, kept))
	require.Equal(t, labs, kept.Apply(table, nil), "as a report keeps them")
}

// A file without keys changes nothing. That of init changes no points, and its comments are valid lines.
func TestDefaults(t *testing.T) {
	table := markstest.Toys()
	empty, err := parse("# nothing\n")
	require.NoError(t, err)
	require.Equal(t, table[0].Parts[1], empty.Apply(table, nil)[0].Parts[1])
	require.Equal(t, table, (*Course)(nil).Apply(table, nil))

	text, err := Template(table)
	require.NoError(t, err)
	c, err := parse(string(text))
	require.NoError(t, err)
	for i, lab := range c.Apply(table, nil) {
		for j, part := range lab.Parts {
			require.Equal(t, table[i].Parts[j].Points(), part.Worth)
		}
	}
	all := string(text)
	for _, key := range []string{"contact:", "zone:", "late:", "students_see:", "deadline:", "TestOfYourOwn"} {
		require.Contains(t, all, "# "+key)
		all = strings.ReplaceAll(all, "# "+key, key)
	}
	_, err = Parse([]byte(all), table, nil)
	require.NoError(t, err)
}

func TestFileAsEditorsSaveIt(t *testing.T) {
	want, err := parse(sample)
	require.NoError(t, err)
	in := func(e encoding.Encoding) string {
		text, err := e.NewEncoder().String(strings.ReplaceAll(sample, "\n", "\r\n"))
		require.NoError(t, err)
		return text
	}
	texts := []string{
		in(unicode.UTF8BOM),
		in(unicode.UTF16(unicode.LittleEndian, unicode.UseBOM)),
		in(unicode.UTF16(unicode.BigEndian, unicode.UseBOM)),
		in(charmap.Windows1252),
		"---\n" + sample + "\t\n\t# the end\n---\n",
	}
	for _, pair := range [][2]string{
		{"\n", "\r"}, {"\n", " \t\n"}, {"weight: ", "weight:\t"}, {"weight: ", "weight:\u00a0"}, {"10%", "10 %"},
		{"{points: 70}", "70"}, {"points: 70", `points: "70.0"`}, {"true", "Yes"}, {"1h", "60 minutes"},
		{"2027-03-12 23:59", "2027-03-12"}, {"2027-03-12 23:59", "12.3.2027 23:59"},
		{"2027-03-12 23:59", "March 12, 2027 11:59 pm"}, {"2027-03-12 23:59", "2027-03-12T22:59Z"},
	} {
		texts = append(texts, strings.ReplaceAll(sample, pair[0], pair[1]))
	}
	for _, text := range texts {
		got, err := parse(text)
		require.NoError(t, err, "%q", text)
		got.Labs[0].Due = want.Labs[0].Due
		require.Equal(t, want, got, "%q", text)
	}
}

func TestMistakesHaveALineAndARemedy(t *testing.T) {
	for _, tc := range []struct {
		old, wrong string
		line       int
		says       string
	}{
		{sample, "\n", 1, "empty"},
		{"contact:", "contakt:", 2, "did you mean contact?"},
		{"zone:", "timezone:", 3, "did you mean zone?"},
		{"Europe/Berlin", "Europe/Berln", 3, "did you mean Europe/Berlin?"},
		{"Europe/Berlin", "EST", 3, "America/New_York"},
		{"zone: Europe/Berlin", "", 9, "needs a time zone"},
		{"Systèmes répartis", "CS 1: Systems", 1, "double quotes"},
		{"Systèmes répartis", "Course #7", 1, "read as a comment"},
		{"The staff <staff@example.edu>", "[staff](mailto:staff@example.edu)", 2, "double quotes"},
		{"50%", "50", 4, "both"},
		{"1h", "1", 4, "duration"},
		{"later", "latter", 5, "did you mean later?"},
		{"later", "never again", 5, "for students_see. Choose from: all, rule, later"},
		{"lab0-toy:", "lab0:", 7, "did you mean lab0-toy?"},
		{"    weight: 3", "\tweight: 3", 8, "tab"},
		{"    weight: 3", "\u00a0\u00a0  weight: 3", 8, "non-breaking"},
		{"weight: 3", "points: 3", 8, "belongs to a part"},
		{"weight: 3", "weight: -3", 8, "must be a number"},
		{"    weight: 1\n", "", 16, "has no weight"},
		{"    deadline", "   deadline", 9, "indentation"},
		{"2027-03-12", "3/12/2027", 9, "3 December 2027 or 12 March 2027"},
		{"2027-03-12", "2027-02-30", 9, "is not a valid time"},
		{"points: 70", "points: 7.5", 11, "whole number"},
		{"points: 70", "points: 1,000", 11, "000"},
		{"points: 70", "points: 0", 11, "from 1"},
		{"points: 70", "points:70", 11, "space"},
		{"0B:", "0b:", 12, "did you mean 0B?"},
		{"0B:", "0A:", 12, "already appears on line 11"},
		{"true", "ture", 12, "did you mean true?"},
		{"TestCountsForTwo0A", "TestCountForTwo0A", 14, "did you mean TestCountsForTwo0A?"},
		{"TestCountsForTwo0A", "TestGreets0B", 13, "all tests in 0B"},
		{"dropped", "drop", 14, "the word dropped"},
		{"TestOwn0A: 2", "TestOwn0A:", 15, "must have a weight"},
		{"TestOwn0A", "TestWithoutAPart", 15, "must end with the name of its part"},
		{"labs:", "---\nlabs:", 6, "second document"},
	} {
		_, err := parse(strings.Replace(sample, tc.old, tc.wrong, 1))
		mistake := new(Error)
		require.ErrorAs(t, err, &mistake, tc.wrong)
		require.Equal(t, tc.line, mistake.Line, mistake.Text)
		require.Contains(t, mistake.Text, tc.says)
	}
}

func TestClosingTime(t *testing.T) {
	c, err := parse("late: {per_day: 0, until: 1 week}")
	require.NoError(t, err)
	require.Equal(t, marks.Late{Until: 7 * 24 * time.Hour}, c.Apply(markstest.Toys(), nil)[0].Late)
	for _, until := range []string{"7", "0 days", "-1h", "2027-03-12", "1h, grace: 2h"} {
		_, err := parse("late: {per_day: 1, until: " + until + "}")
		require.ErrorContains(t, err, "until", until)
	}
}

// Either edit that the error suggests is accepted, and does what it says.
func TestALabsLateRuleMustStateWhatItDrops(t *testing.T) {
	const whole = "{per_day: 10%, most: 50%, grace: 15m, until: 7 days}"
	for _, c := range []struct{ course, lab, dropped string }{
		{whole, "{per_day: 20%}", "most: 50%, grace: 15 min, until: 7 days"},
		{whole, "{per_day: 2, most: 9, grace: 0}", "until: 7 days"},
		{"{per_day: 1, most: 5}", "{per_day: 2, until: 36h}", "most: 5"},
		{whole, "{per_day: 2, most: 9, grace: 15 min, until: 1 day 12 h}", ""},
		{whole, "", ""},
		{"{per_day: 1}", "{per_day: 2}", ""},
		{"", "{per_day: 2}", ""},
	} {
		withRule := func(rule string) *Lab {
			course, err := parse("late: " + c.course + "\nlabs:\n  lab0-toy:\n    late: " + rule + "\n  lab1-till:\n")
			require.NoError(t, err)
			require.NoError(t, course.Lab("lab1-till").CheckLate())
			return course.Lab("lab0-toy")
		}
		err := withRule(c.lab).CheckLate()
		if c.dropped == "" {
			require.NoError(t, err, c)
			continue
		}
		quoted := strings.Split(err.Error(), `"`)
		require.Equal(t, c.dropped, quoted[1])
		keeping, dropping := withRule(c.lab[:len(c.lab)-1]+", "+quoted[1]+"}"), withRule(c.lab[:len(c.lab)-1]+", "+quoted[3]+"}")
		require.NoError(t, errors.Join(keeping.CheckLate(), dropping.CheckLate()))
		require.Equal(t, withRule(c.lab).Late, dropping.Late)
		require.NotEqual(t, dropping.Late, keeping.Late)
	}
}
