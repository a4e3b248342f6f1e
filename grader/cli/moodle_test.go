package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/grading"
	"distlabs/grader/intake/intaketest"
	"distlabs/grader/report/reporttest"
	"distlabs/grader/runner/runnertest"
)

// The grades of a class go to Moodle, where the staff change one. Commands that change others, with a new worksheet,
// leave it as it is until the staff deletes it in the worksheet.
func TestCorrectionsForMoodle(t *testing.T) {
	runnertest.Slow(t)
	course := runnertest.Toy(t)
	dir := t.TempDir()
	t.Chdir(dir)
	reference, err := course.Reference(&course.Labs[0])
	require.NoError(t, err)
	moodle := reporttest.NewMoodle(100, 81, 82, 83)
	for number, student := range map[int]string{81: "Ada Ny", 82: "Ben Li", 83: "Cy Absent"} {
		moodle.Students[number].Name = student
	}
	wrong := "package toy\n\nfunc Greet(name string) string { return name }\n"
	intaketest.Write(t, dir, map[string]string{
		"class/Ada Ny_81_assignsubmission_file/counter.go": string(reference["counter.go"]),
		"class/Ada Ny_81_assignsubmission_file/greet.go":   string(reference["greet.go"]),
		"class/Ben Li_82_assignsubmission_file/counter.go": string(reference["counter.go"]),
		"class/Ben Li_82_assignsubmission_file/greet.go":   wrong,
		"fixed/greet.go": string(reference["greet.go"]),
	})
	const out = "out"
	save := func(name, worksheet string) {
		require.NoError(t, os.WriteFile(name, []byte(worksheet), 0o644))
	}
	grade := func(roster string) {
		t.Helper()
		mustRunGrader(t, course, "grade", "-unsafe", "-lab", "lab0-toy", "-runs", "1", "-db", commandResults(),
			"-roster", roster, "class")
	}
	correct := func(roster string) error {
		return runGrader(t.Context(), course, "correct", "-unsafe", "Ben Li", "fixed/greet.go",
			"-deduct", "1", "-reason", "a typing error", "-roster", roster)
	}
	upload := func(want map[int]float64) {
		t.Helper()
		text := runnertest.ReadText(t, out, "moodle.csv")
		reporttest.MoodleTakes(t, text)
		moodle.Upload(t, text, true)
		require.Equal(t, want, moodle.Shown())
	}
	save("first.csv", moodle.Worksheet(t))
	grade("first.csv")
	upload(map[int]float64{81: 100, 82: 80, 83: 0})

	ada := moodle.Students[81]
	ada.Points = 95
	ada.Changed = time.Now().Add(time.Hour)
	ada.Comment = "by hand"
	save("second.csv", moodle.Worksheet(t))
	mustRunGrader(t, course, "override", "Ben Li", "TestGreets0B", "1", "-reason", "nearly", "-roster", "second.csv")
	upload(map[int]float64{81: 95, 82: 90, 83: 0})
	require.Equal(t, "by hand", ada.Comment)
	kept, err := grading.Read(out)
	require.NoError(t, err)
	require.Equal(t, filepath.Join(dir, "second.csv"), kept.Roster)

	mustRunGrader(t, course, "override", "Ben Li", "TestGreets0B", "-undo")
	save("third.csv", moodle.Worksheet(t))
	require.NoError(t, correct("third.csv"))
	upload(map[int]float64{81: 95, 82: 90, 83: 0})
	kept, err = grading.Read(out)
	require.NoError(t, err)
	require.Equal(t, filepath.Join(dir, "third.csv"), kept.Roster)

	decided := strings.Replace(moodle.Worksheet(t), "95.00", "", 1)
	save("fourth.csv", decided)
	mustRunGrader(t, course, "regrade", "-unsafe", out, "again")
	require.NotContains(t, runnertest.ReadText(t, "again/moodle.csv"), "Participant 81", "the new report keeps it, too")
	grade("fourth.csv")
	upload(map[int]float64{81: 100, 82: 90, 83: 0})

	// The worksheet of another assignment has other participant numbers.
	save("other.csv", strings.ReplaceAll(decided, "Participant 8", "Participant 9"))
	require.ErrorContains(t, correct("other.csv"), "participant numbers from a different assignment")
}
