package people

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/internal/disk"
)

func TestJoinedLists(t *testing.T) {
	const first = "name,login,role\r\nSid,sid,Student\r\n"
	for second, email := range map[string]string{
		"name,login,role\nBen Brook,ben,Student\n":                   "",
		"\ufeff\"Name\",\"Login\",\"Role\"\r\nBen Brook,ben,Student": "",
		"Username,E-mail,Full name\nben,ben@example.org,Ben Brook\n": "ben@example.org",
	} {
		list, err := Read(write(t, first+second))
		require.NoError(t, err)
		require.Equal(t, []Row{
			{Line: 2, Name: "Sid", Login: "sid"},
			{Line: 4, Name: "Ben Brook", Login: "ben", Email: email},
		}, list.Rows, second)
		require.Empty(t, list.Skipped)
	}
	list, err := Read(write(t, "student\nwho\nstudent\nsid\n"))
	require.NoError(t, err)
	require.Equal(t, []Row{{Line: 2, Who: "who"}, {Line: 4, Who: "sid"}}, list.Rows)
}

func TestACopyInUTF16NeedsNoMark(t *testing.T) {
	text := inUTF16("name\nZoë\nBen\n", 0, 8)
	_, err := Read(write(t, text))
	require.Error(t, err)

	path := filepath.Join(t.TempDir(), disk.ListCopies, "roster.csv")
	require.NoError(t, disk.Create(path, disk.Text([]byte(text))))
	list, err := Read(path)
	require.NoError(t, err)
	rest, err := Without(path, list.Rows[1:])
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(path, rest, 0o600))
	list, err = Read(path)
	require.NoError(t, err)
	require.Equal(t, []Row{{Line: 2, Name: "Zoë"}}, list.Rows)
}
