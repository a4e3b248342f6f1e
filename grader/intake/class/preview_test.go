package class

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/intake/deadline"
	"distlabs/grader/intake/intaketest"
	"distlabs/grader/marks/markstest"
	"distlabs/grader/people"
)

// previewOf returns the preview of submissions whose contents and times are already known. file names the roster, or is "".
func previewOf(t *testing.T, file string, sources []intake.Source) *Preview {
	roster := new(people.List)
	if file != "" {
		var err error
		roster, err = people.Read(file)
		require.NoError(t, err)
	}
	c := New(Inputs{Lab: markstest.Toy(), Dates: &deadline.Dates{Zone: "Europe/Berlin", Now: time.Now()}, Roster: roster}, sources, nil)
	for _, e := range c.Entries {
		e.contents = e.Source
	}
	return c.Preview(nil)
}

// The preview has a line for each student, and lists everything that is late, missing, left
// out or uncertain.
func TestPreview(t *testing.T) {
	file := filepath.Join(t.TempDir(), "roster.csv")
	require.NoError(t, os.WriteFile(file, []byte("Name,SID\nAda,1001\nCy,1003\nKim Lee,\nProf,\n,x\n"), 0o644))
	due := time.Date(2026, 11, 30, 23, 59, 59, 0, time.UTC)
	sources := []intake.Source{
		{
			Student:  "Ada",
			Path:     "class/ada",
			At:       due.Add(time.Hour),
			Deadline: due,
			People:   []people.Person{{Name: "Ada", Number: "1001", Email: "ada@example.org"}},
		},
		{Student: "Kim Lee (a)", Path: "class/kim", People: []people.Person{{Name: "Kim Lee", Number: "17"}}},
		{Student: "Kim Lee (b)", Path: "class/kim2", People: []people.Person{{Name: "Kim Lee", Number: "18"}}},
		{
			Student:  "Zoë",
			Path:     "class/zoe",
			At:       due,
			Deadline: due,
			Faulty:   "it holds no .go file",
			Notes:    []string{"commit 1a2b"},
		},
	}
	p := previewOf(t, file, sources)
	p.LeftOut = []string{"essay.pdf is no submission"}
	var out strings.Builder
	require.NoError(t, p.Write(&out))
	var lines []string
	for line := range strings.Lines(out.String()) {
		lines = append(lines, strings.Join(strings.Fields(line), " "))
	}
	const uncertain = 11
	require.Regexp(t, `^uncertain: Kim Lee .*\(17\).*\(18\); add student numbers or e-mail addresses to the roster$`,
		lines[uncertain])
	require.Equal(t, []string{
		"student identifiers submission submitted deadline late",
		"Ada 1001, ada@example.org class/ada 2026-12-01 01:59 CET none 1 h late",
		"Cy 1003 none none",
		"Kim Lee uncertain none",
		"Prof none none",
		"x x none none",
		"Zoë class/zoe 2026-12-01 00:59 CET none",
		"",
		"Zoë: commit 1a2b",
		"left out: essay.pdf is no submission",
		"cannot be graded: Zoë: it holds no .go file",
		"on the roster, without a submission (3): Cy, Prof, x",
		"not on the roster (1): Zoë",
		"lab0-toy: 4 submissions, 1 late; times are in CET, UTC+01:00",
	}, slices.Delete(lines, uncertain, uncertain+1))
	require.ErrorContains(t, p.Err(), "1 uncertain case")

	for i := range sources {
		sources[i].Deadline = time.Time{}
	}
	out.Reset()
	require.NoError(t, previewOf(t, file, sources).Summary(&out))
	require.Contains(t, out.String(), "4 submissions, 0 late (there is no deadline: set it with -deadline); times")
}

// If a roster is not sufficient for an export of Moodle, the preview says what is missing.
func TestPreviewOfMoodle(t *testing.T) {
	const head = "Identifier,Full name,Group,Grade,Maximum grade,Last modified (grade)\n"
	groups := []string{"Team 1_17_assignsubmission_file", "Default group_assignsubmission_file"}
	for name, tc := range map[string]struct {
		roster  string
		folders []string
		warning string // the beginning, or "" if everything is known
	}{
		"no roster":               {"", groups, "these are group submissions"},
		"a roster without groups": {"Name\nAda\n", groups, "these are group submissions"},
		"a roster with hand_in":   {"Name,hand_in\nAda,Team 1\nBen,Default group\n", groups, ""},
		"the worksheet": {
			roster:  head + "Participant 17,Ben,Default group,,100,-\nParticipant 18,Ada,Team 1,,100,-\n",
			folders: groups,
		},
		"an older worksheet": {
			roster:  head + "Participant 17,Ada,,,100,-\n",
			folders: []string{"Ada_81_assignsubmission_file"},
			warning: "the roster's participant numbers are from a different assignment",
		},
		"the worksheet of a class": {
			roster:  head + "Participant 81,Ada,,,100,-\n",
			folders: []string{"Ada_81_assignsubmission_file"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			for _, folder := range tc.folders {
				intaketest.Write(t, dir, map[string]string{folder + "/counter.go": "package toy"})
			}
			lab := markstest.Toy()
			found, _, err := intake.Discover([]string{dir}, lab.Dirs())
			require.NoError(t, err)
			require.Len(t, found, len(tc.folders))
			file := ""
			if tc.roster != "" {
				file = filepath.Join(t.TempDir(), "roster.csv")
				require.NoError(t, os.WriteFile(file, []byte(tc.roster), 0o644))
			}
			p := previewOf(t, file, found)
			if tc.warning == "" {
				require.Empty(t, p.Warnings)
				require.Empty(t, p.others())
				return
			}
			require.Len(t, p.Warnings, 1)
			require.True(t, strings.HasPrefix(p.Warnings[0].Text(), tc.warning), p.Warnings[0])
		})
	}
}

// A submission that fits nobody on the roster may be that of a group.
func TestNamesOfGroups(t *testing.T) {
	for name, want := range map[string]bool{
		"team7":           true,
		"Group 12":        true,
		"lab1-team-3":     true,
		"ada-and-grace":   true,
		"ada+grace":       true,
		"Gruppe_B2":       true,
		"anderson":        false,
		"lab1-clocks-ada": false,
		"teamer":          false,
		"wei-en-chen":     false,
	} {
		require.Equal(t, want, groupName.MatchString(name), name)
	}
}
