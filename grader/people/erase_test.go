package people

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
)

// A row is removed with all of its lines. The encoding and the other rows stay.
func TestListWithoutRows(t *testing.T) {
	const (
		before = "A title\r\n\r\nname;email;note\r\nJürg;j@example.org;\"two\nlines\"\r\nZoë;z@example.org;\r\n"
		after  = "A title\r\n\r\nname;email;note\r\nZoë;z@example.org;\r\n"
	)
	for name, encode := range map[string]func(string) (string, error){
		"UTF-8":          func(s string) (string, error) { return s, nil },
		"UTF-8 with BOM": unicode.UTF8BOM.NewEncoder().String,
		"UTF-16":         unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String,
		"Windows-1252":   charmap.Windows1252.NewEncoder().String,
	} {
		t.Run(name, func(t *testing.T) {
			path := filepath.Join(t.TempDir(), "class.csv")
			text, err := encode(before)
			require.NoError(t, err)
			require.NoError(t, os.WriteFile(path, []byte(text), 0o644))
			list, err := Read(path)
			require.NoError(t, err)
			rows := list.RowsOf("j@example.org", Person{})
			require.Len(t, rows, 1)
			require.Equal(t, rows, list.RowsOf("somebody", Person{Email: "j@example.org"}))
			got, err := Without(path, rows)
			require.NoError(t, err)
			want, err := encode(after)
			require.NoError(t, err)
			require.Equal(t, want, string(got))
		})
	}
}

func TestDamagedRowsAreRemovedWithoutChangingOtherExtensions(t *testing.T) {
	const clean = "student,deadline\r\nada,1 day\r\n"
	for _, tc := range [][2]string{
		{clean + "ben,1 day\nben;2 days\n", clean},
		{clean + "ben@example.org\t2025-10-12\n", clean},
		{clean + "Ben Brook: 2 days\n", clean},
		{clean + ",ben,2 days\n", clean},
		{"Ben Brook,2 days\n" + clean, clean},
		{"student;deadline\nBrook, Ben,2 days\n", "student;deadline\n"},
		{clean + "ben;cleo;2 days\nben 2,\n", clean + "ben;cleo;2 days\nben 2,\n"},
		{clean + "cleo,\"\r\nben,\"\r\n", clean + "cleo,1 day\r\n"},
		{clean + "ben,3 days\ncleo,\"\ndan,\"", clean + "cleo,3 days\ndan,3 days"},
	} {
		path := write(t, tc[0])
		list, err := Read(path)
		require.NoError(t, err)
		got, err := Without(path, list.RowsOf("ben", Person{Name: "Ben Brook", Email: "ben@example.org"}))
		require.NoError(t, err)
		require.Equal(t, tc[1], string(got))
	}
}

func TestAHugeListIsRefused(t *testing.T) {
	path := filepath.Join(t.TempDir(), "class.csv")
	require.NoError(t, os.WriteFile(path, []byte("student\nada\n"), 0o644))
	require.NoError(t, os.Truncate(path, 65<<20))
	_, err := Read(path)
	require.ErrorContains(t, err, "64 MB")
	_, err = Without(path, nil)
	require.ErrorContains(t, err, "64 MB")
}

func TestRowsOfIncludesRepeatedRows(t *testing.T) {
	list, err := Read(write(t, "student,new deadline\nada,1 day\nben,1 day\nada,2 days\n"))
	require.NoError(t, err)
	require.Len(t, list.RowsOf("ada", Person{}), 2)
}
