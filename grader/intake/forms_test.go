package intake

import (
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/intaketest"
)

// goFile returns a .go file that contains the name of its student.
func goFile(name, student string) intaketest.Entry {
	return intaketest.Entry{Name: name, Text: "package toy // " + student + "\n", Kind: intaketest.File("").Kind}
}

// A large class is listed quickly, although its archive is read again for each student.
func BenchmarkLargeExport(b *testing.B) {
	var files []intaketest.Entry
	for i := range 500 {
		for j := range 12 {
			name := fmt.Sprintf("Ada Lovelace %d_%d_assignsubmission_file/lab0-toy/file%d.go", i, i, j)
			files = append(files, goFile(name, strings.Repeat("x", 2000)))
		}
	}
	at := intaketest.Zip(b, filepath.Join(b.TempDir(), "export.zip"), files...)
	for b.Loop() {
		found, _, err := Discover([]string{at}, toy)
		require.NoError(b, err)
		require.Len(b, found, 500)
		for _, h := range found {
			require.Empty(b, dated(h).Faulty)
		}
	}
}

// The exports of all platforms are read in all layouts. Each archive in testdata/exports has the files of an export,
// and in want the submissions that are found in it.
func TestFormsOfExports(t *testing.T) {
	eachExample(t, "exports", func(t *testing.T, e example) {
		for layout, at := range intaketest.Layouts(t, e.files...) {
			found, leftOut, err := Discover([]string{at}, toy)
			require.NoError(t, err, layout)
			slices.SortFunc(found, func(a, b Source) int {
				return strings.Compare(a.People[0].Name+a.ID, b.People[0].Name+b.ID)
			})
			var have []string
			for _, h := range found {
				have = append(have, describe(t, h))
			}
			if len(leftOut) > 0 {
				have = append(have, fmt.Sprintf("left out: %d", len(leftOut)))
			}
			require.Equal(t, e.want, strings.Join(have, "\n\n"), layout)
		}
	})
}

// describe returns what is known about a submission, one fact in each line.
func describe(t *testing.T, h Source) string {
	const minute = "2006-01-02 15:04"
	lines := []string{"student: " + h.Student, "id: " + h.ID}
	for _, p := range h.People {
		text, err := json.Marshal(p)
		require.NoError(t, err)
		lines = append(lines, "person: "+string(text))
	}
	if !h.At.IsZero() {
		lines = append(lines, "at: "+h.At.UTC().Format(minute))
	}
	if !h.Due.IsZero() {
		lines = append(lines, "due: "+h.Due.UTC().Format(minute))
	}
	if h.Marked {
		lines = append(lines, "marked as late")
	}
	tree, _, err := h.Read(nil)
	if err != nil {
		firstClause := strings.FieldsFunc(dated(h).Faulty, func(r rune) bool { return r == ',' || r == ';' })[0]
		return strings.Join(append(lines, "refused: "+firstClause), "\n")
	}
	for _, name := range slices.Sorted(maps.Keys(tree.Go)) {
		lines = append(lines, name+": "+strings.TrimSpace(string(tree.Go[name])))
	}
	return strings.Join(lines, "\n")
}

// A class in an unknown form is refused before anything is graded. The error names the folders or files. Each archive
// in testdata/unknown has such a class, and in want a part of the error.
func TestUnknownFormsOfClasses(t *testing.T) {
	eachExample(t, "unknown", func(t *testing.T, e example) {
		require.NotEmpty(t, e.want)
		path := t.TempDir()
		e.write(t, path)
		if len(e.files) == 1 { // an archive, which the staff name
			path = filepath.Join(path, e.files[0].Name)
		}
		_, _, err := Discover([]string{path}, toy)
		require.ErrorContains(t, err, e.want)
	})
}

// The submission of one student is not mistaken for a class. Each archive in testdata/students has such a submission.
func TestOneStudentIsNoClass(t *testing.T) {
	eachExample(t, "students", func(t *testing.T, e example) {
		dir := t.TempDir()
		e.write(t, filepath.Join(dir, "ada"))
		found, _, err := Discover([]string{dir}, toy)
		require.NoError(t, err)
		require.Equal(t, []string{"ada"}, students(found))
		require.NotContains(t, dated(found[0]).Faulty, "several folders")

		_, _, err = Discover([]string{filepath.Join(dir, "ada")}, toy)
		require.NoError(t, err)
		_, _, err = Discover([]string{intaketest.Zip(t, filepath.Join(dir, "ada.zip"), e.files...)}, toy)
		require.NoError(t, err)
	})
}

// A class may be inside other folders, and several exports may be named together. An export among the
// folders of students is refused.
func TestWhereAClassLies(t *testing.T) {
	dir := t.TempDir()
	intaketest.Write(t, filepath.Join(dir, "downloads/class"), map[string]string{
		"ada/counter.go": "package toy",
		"ben/lab.zip":    intaketest.Packed(t, "x.zip", goFile("counter.go", "2")),
	})
	found, _, err := Discover([]string{filepath.Join(dir, "downloads")}, toy)
	require.NoError(t, err)
	require.Equal(t, []string{"ada", "ben"}, students(found))

	monday := intaketest.Zip(t, filepath.Join(dir, "monday.zip"),
		goFile("bitben_501_9001_counter.go", "1"), goFile("leekim_502_9002_counter.go", "2"))
	tuesday := intaketest.Zip(t, filepath.Join(dir, "tuesday.zip"),
		goFile("capcleo_503_9003_counter.go", "3"), goFile("leekim_504_9004_counter.go", "4"))
	found, _, err = Discover([]string{monday, tuesday}, toy)
	require.NoError(t, err)
	require.Len(t, found, 4)

	// A shell names the files of an export one by one.
	intaketest.Write(t, filepath.Join(dir, "unpacked"), map[string]string{
		"leekim_504_9004_counter.go": "package toy",
		"leekim_504_9005_greet.go":   "package toy",
		"bitben_501_9001_counter.go": "package toy",
	})
	found, leftOut, err := Discover([]string{
		filepath.Join(dir, "unpacked/leekim_504_9004_counter.go"),
		filepath.Join(dir, "unpacked/leekim_504_9005_greet.go"),
	}, toy)
	require.NoError(t, err)
	require.Empty(t, leftOut)
	require.Equal(t, []string{"leekim"}, students(found))

	require.NoError(t, os.Rename(monday, filepath.Join(dir, "downloads/class/cy.zip")))
	found, _, err = Discover([]string{filepath.Join(dir, "downloads/class")}, toy)
	require.NoError(t, err)
	require.Equal(t, []string{"ada", "ben", "cy"}, students(found))
	intaketest.Write(t, filepath.Join(dir, "downloads/class/dan"), map[string]string{
		"old/counter.go": "package toy",
		"new/counter.go": "package toy",
	})
	_, _, err = found[2].Read(nil)
	require.ErrorContains(t, err, "an export of Canvas with the submissions of 2 students")
	found, _, err = Discover([]string{filepath.Join(dir, "downloads/class")}, toy)
	require.NoError(t, err)
	require.Contains(t, dated(found[3]).Faulty, "several folders or archives with the same .go files")
}

func TestTheClassInADownload(t *testing.T) {
	const code = "package toy"
	archive := intaketest.Packed(t, "x.zip", goFile("counter.go", "1"))
	attempts := func(first, second string, students ...string) map[string]string {
		files := make(map[string]string)
		for _, student := range students {
			files["class/"+student+"/"+first+"/counter.go"] = code
			files["class/"+student+"/"+second+"/counter.go"] = code
		}
		return files
	}
	type files = map[string]string
	for name, tc := range map[string]struct {
		files       files
		paths, want string
	}{
		"deep":               {files{"a/b/c/d/e/f/ada.zip": archive, "a/b/c/d/e/f/ben.zip": archive, "a/b/list.csv": ""}, "a", "ada ben"},
		"a deep export":      {files{"a/b/c/d/e/f/ada_1_9001_counter.go": code, "a/b/c/d/e/f/ben_2_9002_counter.go": code}, "a", "ada ben"},
		"unreadable uploads": {files{"a/b/c/ada.7z": "7z", "a/b/c/ben.zip": archive}, "a", "ada ben"},
		"two questions":      {files{"a/b/code/ada.zip": archive, "a/b/code/ben.zip": archive, "a/b/report/ada.pdf": ""}, "a", "ada ben"},
		"further paths":      {files{"a/b/c/ada.zip": archive, "a/b/c/ben.zip": archive, "cy.zip": archive}, "a cy.zip", "ada ben cy"},
		"folders as paths":   {files{"ada/lab0.zip": archive, "ben/lab0.zip": archive, "late/cy.zip": archive}, "ada ben late", "ada ben cy"},
		"in iCloud":          {files{"a/ada.zip": archive, "a/.ben.zip.icloud": "bplist"}, "a", "ada ben"},
		"one student":        {files{"a/ada/lab/src/counter.go": code}, "a", "ada"},
		"one with versions":  {attempts("Lab 0/Version 1", "Lab 0/Version 2", "ada"), "class", "ada"},
		"two with versions":  {attempts("Version 1", "Version 2", "ada", "ben"), "class", "ada ben"},
		"versions as paths":  {attempts("Version 1", "Version 2", "ada", "ben"), "class/ada class/ben", "ada ben"},
		"other attempts":     {attempts("monday", "friday", "ada", "ben", "cy"), "class", "ada ben cy"},
	} {
		dir := t.TempDir()
		intaketest.Write(t, dir, tc.files)
		var paths []string
		for path := range strings.FieldsSeq(tc.paths) {
			paths = append(paths, filepath.Join(dir, path))
		}
		found, _, err := Discover(paths, toy)
		require.NoError(t, err, name)
		require.ElementsMatch(t, strings.Fields(tc.want), students(found), name)
	}
}
