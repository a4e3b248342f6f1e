package grading

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/intaketest"
)

// move renames a file or folder in the class. As with mv, the files keep their times.
func (o *office) move(from, to string) {
	class := filepath.Join(o.dir, "export")
	require.NoError(o, os.MkdirAll(filepath.Dir(filepath.Join(class, to)), 0o755))
	require.NoError(o, os.Rename(filepath.Join(class, from), filepath.Join(class, to)))
}

// The staff often repair a submission by moving its files, which changes neither their contents nor their times.
func TestMovedFilesAreReadAgain(t *testing.T) {
	for _, other := range []string{"greet_test.go", "greet.go.txt", "backup/greet.go"} {
		for _, hours := range []int{1, 5} { // with 5, the class was downloaded again before the repair
			o := newOffice(t, "final/greet.go", "cleo/greet.go")
			for _, at := range []int{1, hours} {
				o.upload("ada", "TestGreets0B", at)
				const better = "package toy\n\nfunc Greet() string { return \"equally long\" }\n"
				o.write("export/ada/"+other, better, semesterBegin.Add(time.Duration(at)*time.Hour))
				require.NotEqual(t, 10, o.gradeCells("", "")[0], other)
			}
			o.move("ada/greet.go", "aside")
			o.move("ada/"+other, "ada/greet.go")
			o.move("aside", "ada/"+other)
			for range 2 {
				require.Equal(t, 10, o.gradeCells("", "")[0], other)
			}
		}
	}
}

// Another program may unpack the new download into a further folder.
func TestANewDownloadWithOtherPathsDoesNotLowerAGrade(t *testing.T) {
	o := newOffice(t, "final/greet.go", "cleo/greet.go")
	better := intaketest.Packed(t, "x.zip", plainFile("greet.go", "package toy\n\nfunc Greet() {}\n"))
	o.upload("ada", "TestGreets0B", 1)
	o.write("export/ada/fixed.zip", better, semesterBegin.Add(2*time.Hour))
	require.Equal(t, held, o.gradeCells("", "")[0])

	require.NoError(t, os.RemoveAll(filepath.Join(o.dir, "export/ada")))
	o.write("export/ada/ada/fixed.zip", better, semesterBegin.Add(3*time.Hour))
	o.upload("ada/ada", "TestGreets0B", 4)
	for range 2 {
		require.Equal(t, held, o.gradeCells("", "")[0])
	}
}

// In the new download, the old file seems to be newer than the archive that Ada has added since.
func TestANewDownloadDoesNotHideANewArchive(t *testing.T) {
	o := newOffice(t, "final/greet.go", "cleo/greet.go")
	o.upload("ada", "TestGreets0B", 1)
	require.Equal(t, 8, o.gradeCells("", "")[0])
	fixed := intaketest.Packed(t, "x.zip", plainFile("greet.go", "package toy\n\nfunc Greet() {}\n"))
	o.write("export/ada/fixed.zip", fixed, semesterBegin.Add(2*time.Hour))
	o.upload("ada", "TestGreets0B", 3)
	for range 2 {
		require.Equal(t, held, o.gradeCells("", "")[0])
	}
	o.move("ada/fixed.zip", "ada/second.zip")
	require.Equal(t, held, o.gradeCells("", "")[0], "after renaming the archive")
}

// twoVersions gives Ada a version with 8 points and one with 10, with the given times.
func (o *office) twoVersions(worse, better int) {
	o.upload("ada", "TestGreets0B", worse)
	o.write("export/ada/greet (1).go", "package toy\n\nfunc Greet() {}\n", semesterBegin.Add(time.Duration(better)*time.Hour))
}

func TestTimesOnDiskChooseNoVersion(t *testing.T) {
	o := newOffice(t, "final/greet.go", "cleo/greet.go")
	for _, hours := range [][2]int{{2, 1}, {3, 3}, {3, 4}, {6, 5}} {
		o.twoVersions(hours[0], hours[1])
		o.write("export/ada/notes.txt", time.Now().String(), time.Now())
		require.Equal(t, 10, o.gradeCells("", "")[0])
	}
}
