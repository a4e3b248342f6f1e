package intake

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/intaketest"
)

func TestTheVersionBesideTheLabIsRead(t *testing.T) {
	const version = "0123456789ab"
	for _, c := range []struct{ file, text, want string }{
		{"labs/" + versionFile, version + "\r\n", version},
		{"labs/" + versionFile, "", ""},
		{"labs/" + versionFile, "see the README", ""},
		{"labs/old/" + versionFile, version, ""},
	} {
		entries := []intaketest.Entry{intaketest.File("labs/lab0-toy/greet.go"), intaketest.File(c.file)}
		entries[1].Text = c.text
		files := map[string]string{entries[0].Name: entries[0].Text, c.file: c.text}
		folder, work := t.TempDir(), intaketest.NewWork(t)
		intaketest.Write(t, folder, files)
		work.Commit(1, files)
		for _, path := range []string{
			folder,
			work.Bare(),
			intaketest.Zip(t, t.TempDir()+"/ada.zip", entries...),
			intaketest.Tar(t, t.TempDir()+"/ada.tar.gz", entries...),
		} {
			tree, _, err := At(path).For([]string{"lab0-toy"}).Read(nil)
			require.NoError(t, err)
			require.Equal(t, c.want, tree.Harness, "%s: %s", path, c.file)
			require.Empty(t, tree.CourseFiles)
		}
	}
}
