package intake

import (
	"archive/tar"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/intaketest"
	"distlabs/grader/marks"
)

const gradescopeYML = `---
submission_11:
  :submitters:
  - :name: Ada Lovelace
    :sid: '1001'
    :email: ada@example.org
  :created_at: 2026-11-20 21:30:00.123456789 Z
  :score: 3.0
submission_12:
  :submitters:
  - :name: Ben Bit
    :sid: '1002'
    :email: ben@example.org
  - :name: Cleo Cap
    :sid: '1003'
    :email: cleo@example.org
  :created_at: !ruby/object:ActiveSupport::TimeWithZone
    utc: 2026-11-21 08:00:00.000000000 Z
    zone: !ruby/object:ActiveSupport::TimeZone
      name: Etc/UTC
    time: 2026-11-21 08:00:00.000000000 Z
  :history:
  - :id: 10
submission_13:
  :submitters:
  - :name: Ada Lovelace
    :sid: '1001'
  :created_at: 2026-11-22 00:00:00.000000000 Z
submission_14:
  :submitters:
  - :name: Gone
    :sid: '1004'
  :created_at: nonsense
`

// An export of Gradescope, as a folder and as an archive, contains the submissions in its list, with
// their times.
func TestGradescopeExport(t *testing.T) {
	files := map[string]string{
		"submission_metadata.yml":    gradescopeYML,
		"submission_11/counter.go":   "package toy // old\n",
		"submission_12/counter.go":   "package toy // two\n",
		"submission_12/notes.txt":    "n",
		"submission_13/lab/count.go": "package toy // new\n",
		"submission_99/counter.go":   "package toy // whose\n",
	}
	folder := filepath.Join(t.TempDir(), "assignment_7_export")
	intaketest.Write(t, folder, files)
	var entries []intaketest.Entry
	for name, text := range files {
		entries = append(entries, intaketest.Entry{Name: "assignment_7_export/" + name, Text: text})
	}
	climbs := intaketest.Entry{Name: "assignment_7_export/submission_12/../../x.go"}
	archive := intaketest.Zip(t, filepath.Join(t.TempDir(), "submissions.zip"), append(entries, climbs)...)

	for _, export := range []string{folder, archive} {
		found, leftOut, err := Discover([]string{export}, toy)
		require.NoError(t, err)
		require.Equal(t, []string{"Ada Lovelace", "Ben Bit and Cleo Cap", "Gone", "submission_99"}, students(found))
		require.Equal(t, time.Date(2026, 11, 22, 0, 0, 0, 0, time.UTC), found[0].At.UTC(), "the newer of two")
		require.Equal(t, time.Date(2026, 11, 21, 8, 0, 0, 0, time.UTC), found[1].At.UTC())
		require.Contains(t, found[1].Keys, "cleo@example.org")
		require.Equal(t, []string{"Ben Bit", "Cleo Cap"}, found[1].Group)
		require.Len(t, leftOut, 1)
		require.Contains(t, leftOut[0], "Ada Lovelace has a newer submission")

		_, _, err = found[2].Read(nil)
		require.ErrorContains(t, err, "its folder is missing")
		require.False(t, IsMistake(err))
		_, _, err = found[3].Read(nil)
		require.Equal(t, export == archive, err != nil, "work that the staff have added is read only from a folder")

		tree, _, err := found[0].Read(nil)
		require.NoError(t, err)
		require.Equal(t, map[string][]byte{"lab/count.go": []byte("package toy // new\n")}, tree.Go)
		tree, _, err = found[1].Read(nil)
		require.NoError(t, err)
		require.Equal(t, []marks.LeftOut{{Path: "notes.txt", Why: "not a .go file"}}, tree.LeftOut)
		require.Equal(t, export == archive, tree.Go["x.go"] != nil, "it belongs to this submission only")
	}

	intaketest.Write(t, folder, map[string]string{"submission_metadata.yml": "- no map"})
	_, _, err := Discover([]string{folder}, toy)
	require.ErrorContains(t, err, "submission_metadata.yml")
}

// In an export of Canvas, all archives and files of a student are one submission. It also marks late
// submissions.
func TestCanvasExport(t *testing.T) {
	inner := func(name string, entries ...intaketest.Entry) string {
		at := filepath.Join(t.TempDir(), name)
		if archiveKind(name) == ".zip" {
			intaketest.Zip(t, at, entries...)
		} else {
			intaketest.Tar(t, at, entries...)
		}
		text, err := os.ReadFile(at)
		require.NoError(t, err)
		return string(text)
	}
	files := []intaketest.Entry{
		{Name: "lovelaceada_17_900_lab_0.zip", Text: inner("x.zip", intaketest.File("counter.go"))},
		{
			Name: "lovelaceada_17_905_lab_0-1.tgz",
			Text: inner("x.tgz", intaketest.File("counter.go"), intaketest.File("greet.go")),
		},
		{Name: "bitben_18_901_counter.go", Text: "package toy // old"},
		{Name: "bitben_18_903_counter-1.go", Text: "package toy // new"},
		{Name: "bitben_18_902_greet.go", Text: "package toy // greet"},
		{Name: "bitben_18_907_part-1.go", Text: "package toy // 1"},
		{Name: "bitben_18_908_part-2.go", Text: "package toy // 2"},
		{
			Name: "malloryeve_LATE_19_904_lovelaceada_17_999_lab.zip",
			Text: inner("x.zip", intaketest.Entry{Name: "../x.go", Kind: tar.TypeReg}),
		},
		{Name: "capcleo_20_906_essay.pdf", Text: "%PDF"},
		{Name: "readme.txt", Text: "?"},
	}
	folder := t.TempDir()
	for _, f := range files {
		intaketest.Write(t, folder, map[string]string{f.Name: f.Text})
	}
	for _, export := range []string{
		intaketest.Zip(t, filepath.Join(t.TempDir(), "submissions.zip"), files...), folder,
	} {
		found, leftOut, err := Discover([]string{export}, toy)
		require.NoError(t, err)
		require.ElementsMatch(t, []string{"lovelaceada", "malloryeve", "bitben", "capcleo"},
			students(found), "no student can submit for another")
		require.Len(t, leftOut, 2)
		by := make(map[string]Source)
		for _, h := range found {
			by[h.Student] = h
		}
		require.False(t, by["lovelaceada"].Marked)
		require.True(t, by["malloryeve"].Marked)
		require.Equal(t, "17", by["lovelaceada"].Canvas)

		tree, _, err := by["lovelaceada"].Read(nil)
		require.NoError(t, err)
		require.Len(t, tree.Go, 2, "the files of both archives")
		tree, _, err = by["bitben"].Read(nil)
		require.NoError(t, err)
		require.Equal(t, map[string][]byte{"counter.go": []byte("package toy // new"),
			"greet.go":  []byte("package toy // greet"),
			"part-1.go": []byte("package toy // 1"), "part-2.go": []byte("package toy // 2")}, tree.Go)
		tree, _, err = by["malloryeve"].Read(nil)
		require.NoError(t, err)
		require.Contains(t, tree.Go, "x.go")
	}
}

// If other submissions are named with it, an archive that looks like an export counts as one student's
// submission.
func TestNoStudentSpeaksForOthers(t *testing.T) {
	dir := t.TempDir()
	intaketest.Write(t, dir, map[string]string{"ada/counter.go": "package toy"})
	mallory := intaketest.Zip(t, filepath.Join(dir, "mallory.zip"),
		intaketest.Entry{Name: "ada_1_99999_lab.zip", Text: "PK"})
	metadata := intaketest.Entry{Name: "submission_metadata.yml", Text: gradescopeYML}
	gradescope := intaketest.Zip(t, filepath.Join(dir, "mallet.zip"),
		metadata, intaketest.File("submission_11/counter.go"))

	found, _, err := Discover([]string{dir}, toy)
	require.NoError(t, err)
	require.ElementsMatch(t, []string{"ada", "mallet", "mallory"}, students(found))
	found, leftOut, err := Discover([]string{filepath.Join(dir, "ada"), mallory, gradescope}, toy)
	require.NoError(t, err)
	require.Equal(t, []string{"ada", "mallory", "mallet"}, students(found))
	require.Len(t, leftOut, 2)
	require.Contains(t, leftOut[0], "looks like an export of Canvas")
}
