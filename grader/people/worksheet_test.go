package people

import (
	"encoding/csv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// Moodle's grading worksheet is read in the most frequent languages. Its headings and the word before the participant
// numbers are kept as they are, because Moodle expects the same again.
func TestWorksheets(t *testing.T) {
	worksheets := readArchive(t, "testdata/worksheets.txtar")
	require.NotEmpty(t, worksheets)
	for language, text := range worksheets {
		list, err := Read(write(t, "\ufeff"+text))
		require.NoError(t, err, language)

		reader := csv.NewReader(strings.NewReader(text))
		reader.FieldsPerRecord = -1
		lines, err := reader.ReadAll()
		require.NoError(t, err, language)
		headings, cells := lines[0], lines[1]
		require.Equal(t, &Worksheet{
			Identifier:  headings[0],
			Name:        headings[1],
			Email:       headings[2],
			Grade:       headings[5],
			Maximum:     headings[6],
			Modified:    headings[8],
			Feedback:    headings[9],
			Participant: strings.TrimSuffix(cells[0], "81"),
			Max:         112.5,
		}, list.Worksheet, language)
		require.Equal(t, []Row{{
			Line:     2,
			Group:    "Team 1",
			Modified: cells[7],
			Status:   cells[3],
			GradedAt: "-",
			Person:   Person{Name: "Zoë Šmíd", Email: "zoe@example.org", Moodle: "81"},
		}}, list.Rows, language)
		require.Equal(t, time.Date(2026, 11, 30, 23, 10, 0, 0, time.UTC), list.Rows[0].Submitted(time.UTC), language)
		until, err := list.Rows[0].Extended(time.UTC)
		require.NoError(t, err, language)
		require.Equal(t, "23:10:59", until.Format(time.TimeOnly), language)
	}
	list, err := Read(write(t, "Name,Group,ID\nAda,3,17\n"))
	require.NoError(t, err)
	require.Nil(t, list.Worksheet)
	require.Equal(t, []Row{{Line: 2, Who: "17", Person: Person{Name: "Ada"}}}, list.Rows,
		"groups of other lists are no groups of Moodle")
}

func TestMarkersAreNotDates(t *testing.T) {
	for between, want := range map[string]string{
		"Marker 1,Marker 2,Marker 3":       "",
		"Ryhmä,Arvioija 1,Arvioija 2":      "",
		"Alkaa,Määräaika,Päättyy,Marker 1": "b",
	} {
		cells := "a,b,c,d"[:2*strings.Count(between, ",")+1]
		list, err := Read(write(t, "Identifier,Full name,Status,"+between+",Grade,Last modified (grade)\n"+
			"Participant 81,Ada,No submission,"+cells+",,-\n"))
		require.NoError(t, err)
		require.Equal(t, want, list.Rows[0].Due, between)
	}
}

// An extension in the status of a worksheet is read in the course's time zone. A date that cannot be read is an
// error, and other statuses contain no date.
func TestExtensionsInAWorksheet(t *testing.T) {
	berlin, err := time.LoadLocation("Europe/Berlin")
	require.NoError(t, err)
	until := func(status string) (string, error) {
		at, err := Row{Status: status}.Extended(berlin)
		if at.IsZero() {
			return "", err
		}
		return at.Format(time.RFC3339), err
	}
	for _, tc := range []struct{ status, want string }{
		{
			status: "Submitted for grading - Graded - Extension granted until: Friday, 25 December 2026, 7:23 PM",
			want:   "2026-12-25T19:23:59+01:00",
		},
		{
			status: "No submission - Assignment is overdue by: 14 days 2 hours - " +
				"Extension granted until: Wednesday, 1 July 2026, 12:05 AM",
			want: "2026-07-01T00:05:59+02:00",
		},
		{
			status: "Zur Bewertung abgegeben - 1 Stunde 3 Minuten später - " +
				"Verlängertes Abgabeende bis: Freitag, 25. Dezember 2026, 19:23",
			want: "2026-12-25T19:23:59+01:00",
		},
		{status: ""},
		{status: "-"},
		{status: "Submitted for grading"},
		{status: "Submitted for grading - 23 days 14 hours late - Graded"},
		{status: "No submission - Assignment is overdue by: 365 days"},
	} {
		got, err := until(tc.status)
		require.NoError(t, err, tc.status)
		require.Equal(t, tc.want, got, tc.status)
	}
	for _, status := range []string{
		"Extension granted until: tomorrow", "Graded - Được gia hạn đến: Thứ sáu, 25 tháng 12 2026, 7:23 PM",
		"Verlängert bis: 25.12.26, 19:23", "Extension granted until: Friday, 25 Xember 2026, 7:23 PM",
	} {
		_, err := until(status)
		require.ErrorContains(t, err, status)
	}
}
