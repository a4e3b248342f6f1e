package grading

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/internal/disk"
	"distlabs/grader/people"
	"distlabs/grader/review/record"
	"distlabs/grader/runner/runnertest"
)

// upload writes work with full points, some hours after the semester began. Uploads with the same word are identical.
func (o *office) upload(name, word string, hours int) {
	text := fmt.Sprintf("package toy\n\nfunc Greet() string { return %q }\n", word)
	o.write("export/"+name+"/greet.go", text, semesterBegin.Add(time.Duration(hours)*time.Hour))
}

// gradeCells grades with Ada's and Cleo's hand_in cells, and returns their final points.
func (o *office) gradeCells(ada, cleo string) []int {
	o.uncertain = true
	o.gradeClass(fmt.Sprintf(typedRoster, ada, "", cleo), "2020-12-20")
	final := o.finalColumn()
	return []int{final[0], final[2]}
}

func TestWhichUploadsACellCovers(t *testing.T) {
	for word, want := range map[string]int{"other": held, "chosen": 10} {
		t.Run(word, func(t *testing.T) {
			o := newOffice(t, "final/greet.go", "cleo/greet.go")
			o.upload("ada_lab0", "chosen", 2)
			o.upload("ada_lab0 (1)", word, 1)
			require.Equal(t, want, o.gradeCells("ada_lab0", "")[0])
			require.Equal(t, want, o.gradeCells("", "")[0], "with the stored cell")

			o = newOffice(t, "final/greet.go", "cleo/greet.go")
			o.upload("ada_lab0", "chosen", 2)
			o.gradeCells("ada_lab0", "")
			o.upload("ada_lab0 (1)", word, 1)
			require.Equal(t, want, o.gradeCells("ada_lab0", "")[0], "if it arrives after the first grading")
		})
	}
}

func TestOnlyNewContentsEndAConfirmation(t *testing.T) {
	o := newOffice(t, "final/greet.go", "cleo/greet.go")
	o.upload("ada_lab0", "first", 1)
	o.upload("ada_lab0 (1)", "second", 2)
	require.Equal(t, held, o.gradeCells("ada_lab0", "")[0])
	o.confirm("ada")

	o.upload("ada_lab0 (1)", "second", 3)
	o.write("export/ada_report/report.pdf", "%PDF", time.Now())
	require.Equal(t, 10, o.gradeCells("ada_lab0", "")[0])

	o.upload("ada_lab0 (1)", "third", 4)
	require.Equal(t, held, o.gradeCells("ada_lab0", "")[0])

	o.upload("ada_lab0", "fourth", 5)
	require.Equal(t, 10, o.gradeCells("ada_lab0", "")[0], "overwriting the chosen upload is a resubmission")
}

func TestTimesOnDiskSuggestNoUpload(t *testing.T) {
	o := newOffice(t, "final/greet.go", "cleo_lab0/greet.go")
	o.upload("ada_a", "a", 1)
	o.upload("ada_b", "b", 2)
	o.write("export/ada_c/greet.go", runnertest.ReadText(t, o.course.Path("lab0-toy/greet.go")), time.Now())
	require.Equal(t, held, o.gradeCells("", "")[0])
	copied, err := people.Read(filepath.Join(o.out, "roster.csv"))
	require.NoError(t, err)
	require.Empty(t, copied.Rows[0].HandIn)
}

func TestALaterUploadHoldsBothPartners(t *testing.T) {
	o := newOffice(t, "final/greet.go")
	o.upload("team1", "first", 1)
	o.gradeCells("team1", "team1")
	o.upload("ada_fixed", "second", 2)
	require.Equal(t, []int{held, held}, o.gradeCells("team1", "team1"))
	o.confirm("cleo")
	require.Equal(t, []int{10, 10}, o.gradeCells("team1", "team1"))

	o.upload("team1 (2)", "third", 3)
	o.gradeCells("team1", "team1")
	for range 2 {
		require.Equal(t, []int{10, held}, o.gradeCells("team1 (2)", "team1"))
	}
	require.Equal(t, []int{10, 10}, o.gradeCells("team1 (2)", "team1 (2)"))
}

// Cleo's folder mentions Ada's login.
func TestAClassmatesCellLiftsTheHold(t *testing.T) {
	o := newOffice(t, "final/greet.go")
	o.upload("first", "first", 1)
	o.gradeCells("first", "")
	o.upload("thanks_ada", "second", 2)
	require.Equal(t, held, o.gradeCells("first", "")[0])
	require.Equal(t, []int{10, 10}, o.gradeCells("first", "thanks_ada"))
}

func TestOneNameMentionsAStudentWhoHasSubmitted(t *testing.T) {
	for name, want := range map[string]int{"lab0_fixed_quill": held, "lab0_zoe_quill": 10} {
		o := newOffice(t, "ada/greet.go", "final/greet.go", "cleo/greet.go")
		o.upload(name, "second", 2)
		require.Equal(t, want, o.gradeCells("", "")[0], name)
	}
}

func TestARefusedUploadCannotBeCorrectedOnceItIsReplaced(t *testing.T) {
	o := newOffice(t, "final/greet.go", "cleo/greet.go")
	refused := o.write("export/ada.7z", sevenZip, semesterBegin)
	o.gradeCells("", "")
	require.NoError(t, os.Remove(refused))
	o.upload("ada", "unseen", 1)

	stored := o.open(false)
	g, err := stored.Find("ada")
	require.NoError(t, err)
	_, err = stored.ownFiles(corrector{course: o.course, lab: stored.Lab, out: stored.Out}, g)
	require.Error(t, err)
}

// Version 0.18 didn't store what a cell covered.
func TestAnOlderCellCoversOnlyWhatIsKnownToBeOlder(t *testing.T) {
	o := newOffice(t, "final/greet.go", "cleo/greet.go")
	o.upload("ada_a", "a", 2)
	o.upload("ada_b", "b", 1)
	o.gradeCells("", "")
	file := filepath.Join(o.out, record.File)
	older := regexp.MustCompile(`"(versions|candidates|unclear)"`).ReplaceAllString(runnertest.ReadText(t, file), `"no_$1"`)
	older = regexp.MustCompile(`"name": "Ada Quill",`).ReplaceAllString(older, `$0 "hand_in": "ada_a", "submission": "ada_a",`)
	require.NoError(t, os.WriteFile(file, []byte(older), 0o644))
	require.Equal(t, held, o.gradeCells("ada_a", "")[0])
}

// asOfOlderGrader makes the report look as if an older grader had read the given upload of Ada's as her work.
func (o *office) asOfOlderGrader(files string) {
	rec, err := record.Read(o.out)
	require.NoError(o, err)
	facts := rec.Submissions["ada"]
	facts.Files = o.course.Inspect(intake.At(files), &o.course.Labs[0]).Digest
	rec.Submissions["ada"] = facts
	rec.Schema = 3
	require.NoError(o, disk.WriteJSON(filepath.Join(o.out, record.File), rec))
}

func TestOnlyAnOlderReportMayHaveGradedAnotherVersion(t *testing.T) {
	o := newOffice(t, "final/greet.go", "cleo/greet.go")
	o.twoVersions(1, 2)
	o.gradeCells("", "")
	o.upload("../first", "TestGreets0B", 1)
	hasGradedFiles := func() bool {
		options := Options{Lab: o.lab.Dir, Jobs: 1, Out: o.out, Paths: []string{filepath.Join(o.dir, "export")}, DryRun: true}
		gr, err := Find(t.Context(), o.course, o.lab, options, withoutSandbox)
		require.NoError(t, err)
		return !gr.Class.Entry("ada").HasChanged()
	}
	o.asOfOlderGrader(filepath.Join(o.dir, "first"))
	require.True(t, hasGradedFiles(), "the other version is still there")

	require.NoError(t, os.Remove(filepath.Join(o.dir, "export/ada/greet.go")))
	require.False(t, hasGradedFiles(), "Ada has replaced it")

	o.gradeCells("", "")
	o.write("export/ada/greet (2).go", "package toy\n\nfunc Greet() int\n", semesterBegin)
	require.False(t, hasGradedFiles(), "this version's report shows which file was graded")
}
