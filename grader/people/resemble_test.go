package people

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"
)

// Two names resemble each other if one has all words of the other, in any order and form.
func TestNamesThatResembleEachOther(t *testing.T) {
	for _, tc := range []struct {
		a, b string
		want bool
	}{
		{"Ada Maria Lovelace", "Ada Lovelace", true},
		{"Ada M. Lovelace", "Ada Maria Lovelace", true},
		{"A. Lovelace", "Ada Lovelace", true},
		{"Li Wei", "Wei Li", true},
		{"Anna van der Berg", "van der Berg Anna", true},
		{"van der Berg, Anna", "Anna Berg", true},
		{"Anna Vanderberg", "Berg, Anna van der", true},
		{"Miller_Bob", "Bob Miller", true},
		{"Núñez García, María José", "garcia_maria", true},
		{"Jürgen Groß", "gross juergen", true},
		{"lovelaceada", "Ada Maria Lovelace", true},
		{"Lovelace", "Ada Lovelace", true},
		{"Jean-Luc Petit", "Petit Luc Jean", true},
		{"Ada Lovelace (she/her)", "lovelace-ada", true},
		{"Anna Berg", "Anna Maria Bergmann", false},
		{"Anna Maria Berg", "Anna Sophie Berg", false},
		{"A. L.", "Ada Lovelace", false},
		{"Wei Li", "Wei Lin", false},
		{"Hà Nguyễn", "Nguyễn Hạ", false},
		{"Ada", "ada-and-grace", false},
		{"Ada", "ada+grace", false},
		{"Ada", "ada7", false},
		{"", "Ada", false},
	} {
		require.Equal(t, tc.want, resemble(partsOf(tc.a), partsOf(tc.b)), "%s, %s", tc.a, tc.b)
		require.Equal(t, tc.want, resemble(partsOf(tc.b), partsOf(tc.a)), "%s, %s", tc.b, tc.a)
	}
}

// The copy of a list differs only in the column hand_in, which may be new.
func TestListWithHandIns(t *testing.T) {
	for text, want := range map[string]string{
		"Class of 2026\nname;ID number\nAda;=\"0012\"\nBen;7;more\n\"Cy\nCap\";8\n": "Class of 2026\n" +
			"name;ID number;;hand_in\nAda;0012;;ada\nBen;7;more\n\"Cy\nCap\";8;;cy one\n",
		"hand_in\tname\n\tAda\nben\tBen\n\tCy\n": "hand_in\tname\nada\tAda\nben\tBen\ncy one\tCy\n",
	} {
		list, err := Read(write(t, text))
		require.NoError(t, err)
		handIns := map[int]string{list.Rows[0].Line: "ada", list.Rows[2].Line: "cy one"}
		got, err := WithHandIns(write(t, text), handIns)
		require.NoError(t, err)
		require.Equal(t, "\ufeff"+want, string(got))
		require.Len(t, handIns, 2)
		file := write(t, text)
		require.NoError(t, os.WriteFile(file, got, 0o644))
		again, err := Read(file)
		require.NoError(t, err)
		require.Len(t, again.Rows, 3)
		for i, row := range again.Rows {
			before := list.Rows[i]
			before.HandIn = []string{"ada", before.HandIn, "cy one"}[i]
			require.Equal(t, before, row)
		}
	}
}
