package intake

import (
	"archive/zip"
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/intaketest"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
)

// toy is the lab of these tests.
var toy = []string{"lab0-toy"}

// Discover distinguishes a submission from a folder of submissions.
func TestDiscoverTellsOneSubmissionFromABatch(t *testing.T) {
	root := t.TempDir()
	intaketest.Write(t, root, map[string]string{
		"ada/counter.go":               "",
		"ben/lab0-toy/counter.go":      "",
		"class/cleo/counter.go":        "",
		"class/dan/repo/lab0-toy/c.go": "",
		"class/eve.ZIP":                "",
		"class/fay.tar.gz":             "",
		"class/gus.tgz":                "",
		"class/hal.tar.zst":            "",
		"class/ida.git/HEAD":           "",
		"class/ida.git/objects/x":      "",
		"class/ida.git/refs/x":         "",
		"class/.git/config":            "",
		"class/__MACOSX/x":             "",
		"class/readme.txt":             "",
	})
	at := func(name string) string { return filepath.Join(root, name) }
	found, leftOut, err := Discover([]string{at("ada"), at("ben"), at("class")}, toy)
	require.NoError(t, err)
	require.Equal(t, []string{"ada", "ben", "cleo", "dan", "eve", "fay", "gus", "hal", "ida"}, students(found))
	require.Len(t, leftOut, 1)
	require.Contains(t, leftOut[0], "readme.txt")

	_, _, err = Discover([]string{at("nobody")}, toy)
	require.ErrorContains(t, err, "nobody cannot be read")
	_, _, err = Discover([]string{at("class/readme.txt")}, toy)
	require.ErrorContains(t, err,
		"neither a folder nor an archive (.zip, .tar.gz, .tgz, .tar.zst, .tar.bz2, .tar.xz, .tar)")
}

func students(sources []Source) (names []string) {
	for _, h := range sources {
		names = append(names, h.Student)
	}
	return names
}

// If two submissions have the same name, the reports for the staff and the student mention the one that isn't graded.
// Names that differ in case belong to different students.
func TestOneOfTwoSubmissionsWithTheSameNameIsGraded(t *testing.T) {
	root := t.TempDir()
	intaketest.Write(t, root, map[string]string{
		"ada.zip":        "",
		"ada/counter.go": "",
		"Ada.tgz":        "",
		"ben.tar.zst":    "",
		"ben.zip":        "",
	})
	at := func(name string) string { return filepath.Join(root, name) }
	found, leftOut, err := Discover([]string{root}, toy)
	require.NoError(t, err)
	require.Equal(t, []string{"Ada (99a5)", "ada (fdee)", "ben"}, students(found))
	require.Equal(t, at("ada"), found[1].Path)
	require.Equal(t, at("ben.zip"), found[2].Path)
	require.Len(t, leftOut, 2)
	for i, names := range [][]string{{at("ada.zip") + ": ", at("ada")}, {at("ben.tar.zst") + ": ", at("ben.zip")}} {
		require.Contains(t, leftOut[i], names[0])
		require.Contains(t, leftOut[i], names[1])
	}
	require.Len(t, found[1].Notes, 1)
	require.Contains(t, found[1].Notes[0], "not graded: ada.zip")
}

// Long names that differ only at the end remain two students.
func TestLongNamesAreToldApart(t *testing.T) {
	root := t.TempDir()
	title := strings.Repeat("Distributed Systems ", 6)
	intaketest.Write(t, root, map[string]string{title + "ada/counter.go": "", title + "ben/counter.go": ""})
	found, _, err := Discover([]string{root}, toy)
	require.NoError(t, err)
	require.Equal(t, []string{title + "ada", title + "ben"}, students(found))
	require.NotEqual(t, format.Slug(found[0].Student), format.Slug(found[1].Student))
	require.Len(t, format.Slug(found[0].Student), 80)
}

// zipOf creates an archive with these headers, which may be wrong.
func zipOf(t *testing.T, headers ...*zip.FileHeader) string {
	t.Helper()
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	for _, h := range headers {
		f, err := w.CreateHeader(h)
		require.NoError(t, err)
		_, err = f.Write([]byte("package toy\n"))
		require.NoError(t, err)
	}
	require.NoError(t, w.Close())
	path := filepath.Join(t.TempDir(), "student.zip")
	require.NoError(t, os.WriteFile(path, b.Bytes(), 0o644))
	return path
}

func header(name string, mode fs.FileMode) *zip.FileHeader {
	h := &zip.FileHeader{Name: name}
	h.SetMode(mode)
	return h
}

// Paths that lead outside of an archive are read as an unpacker writes them: below the folder. Of two files
// with the same path, the last one counts.
func TestPathsInArchives(t *testing.T) {
	for name, want := range map[string]string{
		"../lab0-toy/counter.go":          "lab0-toy/counter.go",
		"a/../../counter.go":              "counter.go",
		"/home/ada/lab0-toy/counter.go":   "home/ada/lab0-toy/counter.go",
		`..\lab0-toy\counter.go`:          "lab0-toy/counter.go",
		`C:\Users\ada\lab0-toy\count?.go`: "C:/Users/ada/lab0-toy/count?.go",
		"Lab 0 /lab0-toy./aux.go":         "Lab 0 /lab0-toy./aux.go",
		"lab0-toy//count\x1b[2Jer.go":     "lab0-toy/count\uFFFD[2Jer.go",
		"lab0-toy/count\u202eer.go":       "lab0-toy/count\uFFFDer.go",
	} {
		tree, err := readTree(nil, zipOf(t, header(name, 0o644)))
		require.NoError(t, err, name)
		require.Equal(t, map[string][]byte{want: []byte("package toy\n")}, tree.Go, name)
	}
	at := filepath.Join(t.TempDir(), "twice.zip")
	intaketest.Zip(t, at, intaketest.Entry{Name: "counter.go", Text: "package toy // old\n"},
		intaketest.File("counter.go"))
	tree, err := readTree(nil, at)
	require.NoError(t, err)
	require.Equal(t, "package toy\n", string(tree.Go["counter.go"]))

	notZip := filepath.Join(t.TempDir(), "x.zip")
	require.NoError(t, os.WriteFile(notZip, []byte("counter.go"), 0o644))
	_, err = readTree(nil, notZip)
	require.ErrorContains(t, err, "not a readable .zip")
}

// Archives of Windows may have backslashes between folders and names in the encoding of DOS. Invalid
// names of files that are not used do not matter.
func TestArchivesOfWindows(t *testing.T) {
	tree, err := readTree(nil, zipOf(t,
		header("\x9abung\\lab0-toy\\", 0o644),
		header("\x9abung\\lab0-toy\\z\x84hler.go", 0o644),
		header("at 12:30.png", 0o644)))
	require.NoError(t, err)
	require.Equal(t, map[string][]byte{"Übung/lab0-toy/zähler.go": []byte("package toy\n")}, tree.Go)
	require.Equal(t, []marks.LeftOut{{Path: "at 12:30.png", Why: "not a .go file"}}, tree.LeftOut)
}

// Moodle creates a folder for each student, which contains the archive.
func TestTheOnlyArchiveOfAFolderIsTheSubmission(t *testing.T) {
	dir := t.TempDir()
	intaketest.Write(t, dir, map[string]string{"onlinetext.html": "done"})
	intaketest.Zip(t, filepath.Join(dir, "lab.zip"), intaketest.File("counter.go"))
	tree, err := readTree(nil, dir)
	require.NoError(t, err)
	require.Len(t, tree.Go, 1)
	intaketest.Zip(t, filepath.Join(dir, "lab-old.zip"), intaketest.File("counter.go"))
	tree, err = readTree(nil, dir)
	require.NoError(t, err, "both have the same file")
	require.Len(t, tree.Go, 1)
	intaketest.Zip(t, filepath.Join(dir, "lab-old.zip"),
		intaketest.Entry{Name: "counter.go", Text: "package toy // old\n"})
	tree, err = readTree(nil, dir)
	require.NoError(t, err)
	require.Len(t, tree.Warnings, 1)
}

// Too large files are refused even if their size in the header is wrong.
func TestOversizeIsRefused(t *testing.T) {
	var b bytes.Buffer
	w := zip.NewWriter(&b)
	f, err := w.Create("counter.go")
	require.NoError(t, err)
	_, err = f.Write(bytes.Repeat([]byte("/"), maxFile+1))
	require.NoError(t, err)
	require.NoError(t, w.Close())
	path := filepath.Join(t.TempDir(), "bomb.zip")
	require.NoError(t, os.WriteFile(path, b.Bytes(), 0o644))
	_, err = readTree(nil, path)
	require.ErrorContains(t, err, "larger than 1 MB")

	dir := t.TempDir()
	intaketest.Write(t, dir, map[string]string{"counter.go": strings.Repeat("/", maxFile+1)})
	_, err = readTree(nil, dir)
	require.ErrorContains(t, err, "larger than 1 MB")
}

// Links in a folder are left out, so that no submission can contain files of the grader.
func TestLinksInAFolderAreLeftOut(t *testing.T) {
	dir := t.TempDir()
	secret := filepath.Join(t.TempDir(), "secret.go")
	require.NoError(t, os.WriteFile(secret, []byte("package secret"), 0o644))
	intaketest.Write(t, dir, map[string]string{"counter.go": "package toy"})
	if err := os.Symlink(secret, filepath.Join(dir, "link.go")); err != nil {
		t.Skipf("links cannot be created here: %v", err)
	}
	tree, err := readTree(nil, dir)
	require.NoError(t, err)
	require.Len(t, tree.Go, 1)
	require.Equal(t, []marks.LeftOut{{Path: "link.go", Why: "a link"}}, tree.LeftOut)
}

func readTree(labs []string, from string) (*Tree, error) { return At(from).For(labs).readTree() }
