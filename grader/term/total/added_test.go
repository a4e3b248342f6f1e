package total

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestAddedCellsFollowTheirStudents(t *testing.T) {
	const old = "\ufeffstudent,percent,lab1,style,lab1 max,notes,sid,email,oral,oral max,notes\r\n" +
		"Ben Li,50,5,b,10,,7,,2,8\r\n" + // a spreadsheet has sorted the rows, and shortened the numbers
		"Ben Li,60,6,c,10,,8,,3,8,\"ill, twice\",late\r\n" +
		"Ada Old,90,9,a,10,,,ada@example.org\r\n" +
		"Cleo,70,7,d,10,,9\r\n" +
		"Dan,70,7,,10\r\n"
	added, err := AddedColumns([]byte(old), []string{"lab1"})
	require.NoError(t, err)
	var table [][]string
	for _, line := range []string{"student,notes,sid,email", "Ada New,,,ada@example.org", "Ben Li,,008,", "Ben Li,,007,", "Cleo,,10,"} {
		table = append(table, strings.Split(line, ","))
	}
	var lines []string
	for _, row := range added.appendTo(table) {
		lines = append(lines, strings.Join(row, "|"))
	}
	require.Equal(t, []string{
		"student|notes|sid|email|style|oral|oral max|notes|",
		"Ada New|||ada@example.org|a||||",
		"Ben Li||008||c|3|8|ill, twice|late",
		"Ben Li||007||b|2|8||",
		"Cleo||10||||||",
	}, lines[:5])
	require.Len(t, lines, 6)
	require.Regexp(t, `^Cleo\|.+\|9\|\|d\|`, lines[5], "another Cleo's points")
}
