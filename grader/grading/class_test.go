package grading

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake/deadline"
	"distlabs/grader/intake/intaketest"
	"distlabs/grader/runner/runnertest"
	"distlabs/grader/sandbox"
)

// The dry run writes a copy of the roster with the proposed submissions. The staff can use it as the roster, and a
// new proposal does not replace it.
func TestProposedRoster(t *testing.T) {
	course := runnertest.Toy(t)
	dir := t.TempDir()
	intaketest.Write(t, dir, map[string]string{
		"class/Ada Ny/counter.go":     "package toy",
		"class/Miller_Bob/counter.go": "package toy",
		"class/Cy/counter.go":         "package toy",
		"roster.csv":                  "name,sid\nAda Maria Ny,17\nBob Miller,18\nCy,19\n",
	})
	find := func(roster string) (c *Grading, text string) {
		options := Options{
			Lab:    "lab0-toy",
			Out:    filepath.Join(dir, "out"),
			Roster: roster,
			DryRun: true,
			Jobs:   1,
			Paths:  []string{filepath.Join(dir, "class")},
		}
		c, err := Find(t.Context(), course, &course.Labs[0], options,
			func(context.Context) (sandbox.Sandbox, error) { return nil, nil })
		require.NoError(t, err)
		var out strings.Builder
		require.NoError(t, c.Preview.Write(&out))
		return c, out.String()
	}
	c, text := find(filepath.Join(dir, "roster.csv"))
	require.ErrorContains(t, c.Preview.Err(), "2 uncertain cases")
	agreed := filepath.Join(dir, "out", "roster.csv")
	require.Contains(t, text, "use the copy as your roster: -roster "+agreed)
	require.Equal(t, "\ufeffname,sid,hand_in\nAda Maria Ny,17,Ada Ny\nBob Miller,18,Miller_Bob\nCy,19\n",
		runnertest.ReadText(t, agreed))

	c, text = find(agreed)
	require.NoError(t, c.Preview.Err())
	require.NotContains(t, text, "hand_in")

	require.NoError(t, os.WriteFile(agreed,
		[]byte("name,sid,hand_in\nAda Maria Ny,17,Ada Ny\nBob Miller,18,\nCy,19,\n"), 0o644))
	c, text = find(agreed)
	require.ErrorContains(t, c.Preview.Err(), "1 uncertain case")
	require.Contains(t, text, "roster-2.csv")
	require.NotContains(t, runnertest.ReadText(t, agreed), "Miller_Bob")

	// Repeating the first command keeps whatever the staff have typed into the copy.
	saved := filepath.Join(dir, "out", "earlier-roster.csv")
	find(filepath.Join(dir, "roster.csv"))
	require.NoFileExists(t, saved)
	const edited = "name,sid,hand_in\nBob Miller,18,none\n"
	require.NoError(t, os.WriteFile(agreed, []byte(edited), 0o644))
	_, text = find(filepath.Join(dir, "roster.csv"))
	require.Contains(t, text, saved)
	require.Equal(t, edited, runnertest.ReadText(t, saved))
}

// The preview lists the extensions that Moodle has granted.
func TestPreviewOfExtensionsInMoodle(t *testing.T) {
	course := runnertest.Toy(t)
	dir := t.TempDir()
	intaketest.Write(t, dir, map[string]string{"Ada_81_assignsubmission_file/counter.go": "package toy"})
	roster := filepath.Join(t.TempDir(), "sheet.csv")
	const worksheet = "Identifier,Full name,Status,Grade,Maximum grade," +
		"Last modified (submission),Last modified (grade)\n" +
		`Participant 81,Ada,"Submitted - Extension granted until: Friday, 25 December 2026, 7:23 PM",,100,` +
		`"Friday, 25 December 2026, 7:20 PM",-` + "\n"
	require.NoError(t, os.WriteFile(roster, []byte(worksheet), 0o644))
	options := Options{
		Lab:    "lab0-toy",
		Roster: roster,
		DryRun: true,
		Jobs:   1,
		Paths:  []string{dir},
		Dates:  deadline.Dates{Deadline: "2026-12-18T23:59", Zone: "Europe/Berlin"},
	}
	c, err := Find(t.Context(), course, &course.Labs[0], options,
		func(context.Context) (sandbox.Sandbox, error) { return nil, nil })
	require.NoError(t, err)
	var out strings.Builder
	require.NoError(t, c.Preview.Write(&out))
	require.Contains(t, out.String(), "(1): Ada until 2026-12-25 19:23 CET")
	require.Contains(t, out.String(), "1 submission, 0 late;")
}
