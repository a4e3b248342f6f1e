package people

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// A cell below any known heading changes what is read, or the list reports that it has no effect. This holds in a plain
// list, in a grading worksheet, and next to another column of the same meaning.
func TestEachHeadingHasAnEffect(t *testing.T) {
	lists := [][2]string{
		{"Student", "Ada"},
		{"Name,First name,Last name,Email,Deadline", "Ada Ny,Ada,Ny,ada@example.org,2 days"},
		{"Identifier,Grade,Last modified (grade)", "Participant 7,,-"},
	}
	for heading, meaning := range headings {
		value := "42"
		if meaning == role {
			value = "Teacher"
		}
		for _, base := range lists {
			read := func(cell string) *List {
				l, err := Read(write(t, fmt.Sprintf("%s,%s\n%s,%s\n", base[0], heading, base[1], cell)))
				require.NoError(t, err)
				return l
			}
			with, without := read(value), read("")
			changed := !slices.Equal(with.Rows, without.Rows)
			if sheet := with.Worksheet; sheet != nil {
				changed = changed || sheet.Scale || sheet.Max != without.Worksheet.Max
			}
			reported := strings.Contains(strings.Join(with.Unused, "\n"), fmt.Sprintf("%q", heading))
			require.NotEqual(t, changed, reported, "%s after %s: %v", heading, base[0], with.Unused)
		}
	}
}

func TestNoHeadingHasTwoMeanings(t *testing.T) {
	require.Len(t, headings, len(strings.Fields(strings.Join(headingsOf[:], " "))))
}

func TestListsOfRegistrars(t *testing.T) {
	want := Person{Name: "Ada Ny", Number: "0091"}
	for _, text := range []string{
		"OrgDefinedId,Last Name,First Name,End-of-Line Indicator\r\n#0091,Ny,Ada,#\r\n",
		"Matrikelnummer;Nachname;Vorname\n0091;Ny;Ada\n",
		"\"Matr.-Nr.\";\"Name\";\"Vorname\"\n\"0091\";\"Ny\";\"Ada\"\n",
		"mtknr\tnachname\tvorname\n0091\tNy\tAda\n",
		"N° étudiant;Nom;Prenom\n0091;Ny;Ada\n",
		"Número de aluno;Nome;Apelido\n0091;Ada;Ny\n",
		"Номер студенческого билета;Фамилия;Имя\n0091;Ny;Ada\n",
		"Nome,Cognome,Matricola\nAda,Ny,0091\n",
		"Name,Last name,SID\nAda Ny,Ny,0091\n",
	} {
		list, err := Read(write(t, text))
		require.NoError(t, err, text)
		require.Equal(t, []Row{{Person: want, Line: 2}}, list.Rows, text)
		require.Empty(t, list.Unused, text)
	}
}

// An error is that of the file's own separator.
func TestErrorsOfOtherSeparators(t *testing.T) {
	for text, want := range map[string]string{
		"\"CODE\";\"CALLED\"\n\"1\";\"Ada\"\n":           "cannot find a header row with a column",
		"\"CODE\"\t\"CALLED\"\n\"1\"\t\"Ada\"\n":         "cannot find a header row with a column",
		"\"SID\";\"Name\"\n\"1\";\"Ada\"\n\"2\";B\"en\n": "line 3",
	} {
		_, err := Read(write(t, text))
		require.ErrorContains(t, err, want, text)
	}
}

func TestTimesOfMoodle(t *testing.T) {
	want := time.Date(2026, 12, 4, 19, 5, 0, 0, time.UTC)
	for _, text := range []string{
		"Friday, 4 December 2026, 7:05 PM",
		"Friday, December 4, 2026, 7:05\u202fPM",
		"Friday, 04 December 2026, 07:05 pm",
		"Freitag, 4. Dezember 2026, 19:05 Uhr",
		"viernes, 4 de diciembre de 2026, 7:05 p.\u00a0m.",
		"vendredi 4 décembre 2026, 19 h 05",
		"Verlängerung bis Freitag, 4. Dezember 2026, 19:05 gewährt",
		"sexta, 4 dez. 2026, 19:05",
		"sexta-feira, 4 de dezembro de 2026 às 19:05",
		"пятница, 4 декабря 2026 г., 19:05",
	} {
		require.Equal(t, want, Row{Modified: text}.Submitted(time.UTC), text)
	}
	for _, text := range []string{"-", "Friday, 31 November 2026, 7:05 PM", "4 December 2026, 7:05 ip.", "4/12/26"} {
		require.Zero(t, Row{Modified: text}.Submitted(time.UTC), text)
	}
}

// Columns of a worksheet with unknown headings are found by their places.
func TestColumnsOfAWorksheetByTheirPlaces(t *testing.T) {
	const date = `"Freitag, 4. Dezember 2026, 19:05"`
	read := func(limit string) *List {
		list, err := Read(write(t, "ID,a,Status,b,c,d,Bewertung,e,f,g,"+
			"Zuletzt geändert (h),Zuletzt geändert (Bewertung)\n"+
			"Teilnehmer/in7,Ada,Entwurf (nicht abgegeben),,"+date+",,,"+limit+",Unbewertet,Nein,"+date+",-\n"))
		require.NoError(t, err)
		return list
	}
	list := read(`"30,00"`)
	row := list.Rows[0]
	require.Equal(t, "Ada", row.Name)
	require.True(t, row.Frozen && row.IsDraft() && list.Worksheet.Workflow)
	require.InDelta(t, 30, list.Worksheet.Max, 0)
	due, err := row.DueAt(time.UTC)
	require.NoError(t, err)
	require.Equal(t, row.Submitted(time.UTC), due.Truncate(time.Minute))
	require.False(t, list.Worksheet.Scale)
	require.True(t, read("3 2 1").Worksheet.Scale)
}

func TestWorksheetInAnotherLanguage(t *testing.T) {
	const head = "Identificador,Nom complet,Qualificació,Modificació (tramesa),Modificació (qualificació)\n"
	list, err := Read(write(t, head+"Participant7,Ada,50,-,-\n"))
	require.NoError(t, err)
	require.Nil(t, list.Worksheet)
	require.Len(t, list.Unused, 1)
	require.Contains(t, list.Unused[0], "switch Moodle to English")

	list, err = Read(write(t, "Login,Name,Lab (first try),Lab (second try)\nada7,Ada,50,60\n"))
	require.NoError(t, err)
	require.Empty(t, list.Unused)
}

func TestTitleOfTheAssignmentInCanvas(t *testing.T) {
	for headings, want := range map[string]string{
		"Lab 1 quiz (1),Lab 1 (2)":                    "second",
		"Lab 10 (1),Lab 1: Logical time (2)":          "second",
		"Lab1 - Time (1),Lab 1 Current Score":         "first",
		"Lab 1 quiz (1),Lab 1: Logical time (2)":      "",
		"Lab 10 (1),Assignment 1: Logical clocks (2)": "",
	} {
		list, err := Read(write(t, "Student,ID,SIS User ID,"+headings+"\nAda,501,s1,first,second\n"))
		require.NoError(t, err)
		require.Equal(t, want, list.Scores("Lab 1: clocks", "Lab 1")[2], headings)
	}
}

func TestAssignmentOfSomeParts(t *testing.T) {
	for headings, want := range map[string]string{
		"Lab 1: clocks (1C) (1),Lab 2 (2)":       "",
		"Lab 1 quiz (1),Clocks (2)":              "",
		"Lab 1 quiz (1),Lab 1: Logical time (2)": "Lab 1: Logical time (2)",
		"Lab 1C (1),Lab 1D (2)":                  "Lab 1D (2)",
		"Lab 1 (1),Lab1D (2)":                    "Lab1D (2)",
		"Lab 1 part C (1),Lab 1 Part D (2)":      "Lab 1 Part D (2)",
		"Lab 1CD (1),Lab 2D (2)":                 "",
		"Lab 11D (1),Lab 1 (2)":                  "Lab 1 (2)",
	} {
		list, err := Read(write(t, "Student,ID,SIS User ID,"+headings+"\nAda,501,s1,first,second\n"))
		require.NoError(t, err)
		heading, _ := list.Assignment([]string{"1D"}, "Lab 1: clocks", "Lab 1")
		require.Equal(t, want, heading, headings)
	}
	list, err := Read(write(t, "Student,ID,SIS User ID,Lab 1 (1A-1C) (1),Lab 1 (1A-1D) (2)\nAda,501,s1,first,second\n"))
	require.NoError(t, err)
	heading, _ := list.Assignment([]string{"1A", "1B", "1C", "1D"}, "Lab 1")
	require.Equal(t, "Lab 1 (1A-1D) (2)", heading)
}

func TestTitlesWithSeveralParts(t *testing.T) {
	for _, title := range []string{
		"Lab 1C/D", "Lab 1C+D", "Lab 1C & D", "Lab 1c, d", "Lab 1C and D", "Lab 1C/1D", "Lab 1 Parts C and D", "Lab 1, parts C-D",
	} {
		list, err := Read(write(t, "Student,ID,SIS User ID,Lab 1A (1),\""+title+" (2)\"\nAda,501,s1,,\n"))
		require.NoError(t, err)
		heading, _ := list.Assignment([]string{"1C", "1D"}, "Lab 1")
		require.Equal(t, title+" (2)", heading)
		heading, _ = list.Assignment([]string{"1C"}, "Lab 1")
		require.Empty(t, heading, "1C alone must not go into this column")
	}
}
