package review_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/intake"
	"distlabs/grader/intake/deadline"
	"distlabs/grader/intake/intaketest"
	"distlabs/grader/intake/matching"
	"distlabs/grader/report/reporttest"
	"distlabs/grader/review/record"
)

// A list of extensions can name students by everything that the roster knows about them. The submissions are from
// Moodle, which names only the student or the group.
func TestExtensionsByTheRoster(t *testing.T) {
	const head = "Identifier,Full name,ID number,Email address,Status,Group,Grade,Maximum Grade," +
		"Last modified (submission),Last modified (grade)\n"
	alone := head + "Participant 17,Søren Ny,0501,soren@example.org,,,,100,-,-\n" +
		"Participant 18,Kim Lee,502,kim@example.org,,,,100,-,-\n" +
		"Participant 19,Kim Lee,503,lee@example.org,,,,100,-,-\n" +
		"Participant 20,Idle,504,idle@example.org,,,,100,-,-\n"
	groups := head + "Participant 17,Søren Ny,0501,soren@example.org,,Team 1,,100,-,-\n" +
		"Participant 18,Kim Lee,502,kim@example.org,,Team 1,,100,-,-\n" +
		"Participant 19,Ben,503,ben@example.org,,Team 2,,100,-,-\n"
	folders := []string{"Søren Ny_17", "Kim Lee_18"}
	teams := []string{"Team 1_19", "Team 2_17"} // the ids are participant numbers of other students
	for name, tc := range map[string]struct {
		roster, list string
		folders      []string
		days         []int // until which day the students of the folders have time
		unknown      string
		uncertain    string
	}{
		"an address": {
			roster:  alone,
			list:    "soren@example.org,2 days,",
			folders: folders,
			days:    []int{20, 18},
		},
		"an ID number": {
			roster:  alone,
			list:    "501,2 days,",
			folders: folders,
			days:    []int{20, 18},
		},
		"a name": {
			roster:  alone,
			list:    "Søren Ny,2 days,",
			folders: folders,
			days:    []int{20, 18},
		},
		"a participant number": {
			roster:  alone,
			list:    "17,2 days,",
			folders: folders,
			days:    []int{20, 18},
		},
		"one of the same name": {
			roster:  alone,
			list:    "kim@example.org,2 days,",
			folders: folders,
			days:    []int{18, 20},
		},
		"the other one": {
			roster:  alone,
			list:    "lee@example.org,2 days,",
			folders: folders,
			days:    []int{18, 18},
			unknown: "lee@example.org has not submitted anything",
		},
		"two of the same name": {
			roster:    alone,
			list:      "Kim Lee,2 days,",
			folders:   folders,
			days:      []int{18, 18},
			uncertain: "Kim Lee matches several students",
		},
		"without a submission": {
			roster:  alone,
			list:    "idle@example.org,2 days,",
			folders: folders,
			days:    []int{18, 18},
			unknown: "idle@example.org has not submitted anything",
		},
		"nobody": {
			roster:  alone,
			list:    "nobody@example.org,2 days,",
			folders: folders,
			days:    []int{18, 18},
			unknown: "nobody@example.org does not match any submission",
		},
		"without a roster": {
			list:    "Kim Lee,2 days,",
			folders: folders,
			days:    []int{18, 20},
		},
		"an address in a group": {
			roster:  groups,
			list:    "soren@example.org,2 days,",
			folders: teams,
			days:    []int{20, 18},
		},
		"a number in a group": {
			roster:  groups,
			list:    "502,2 days,",
			folders: teams,
			days:    []int{20, 18},
		},
		"a name in a group": {
			roster:  groups,
			list:    "Kim Lee,2 days,",
			folders: teams,
			days:    []int{20, 18},
		},
		"a participant's group": {
			roster:  groups,
			list:    "17,2 days,",
			folders: teams,
			days:    []int{20, 18},
		},
		"a group": {
			roster:  groups,
			list:    "Team 2,2 days,",
			folders: teams,
			days:    []int{18, 20},
		},
		"two members": {
			roster:  groups,
			list:    "soren@example.org,3 days,\nkim@example.org,1 day,",
			folders: teams,
			days:    []int{21, 18},
		},
		"an unclear submission": {
			roster:    "name,SID\nKim Lee,502\nKim Lee,503\n",
			list:      "502,2 days,",
			folders:   folders,
			days:      []int{18, 18},
			uncertain: "502 has no extension yet: several students",
		},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			for _, folder := range tc.folders {
				intaketest.Write(t, dir, map[string]string{folder + "_assignsubmission_file/counter.go": "package toy"})
			}
			found, _, err := intake.Discover([]string{dir}, nil)
			require.NoError(t, err)
			roster := new(record.Roster)
			if roster, err = record.ReadRoster(""); tc.roster != "" {
				roster = readRoster(t, tc.roster)
			}
			require.NoError(t, err)
			list := filepath.Join(t.TempDir(), "extensions.csv")
			require.NoError(t, os.WriteFile(list, []byte("student,deadline,handed in\n"+tc.list+"\n"), 0o644))
			dates := &deadline.Dates{Deadline: "2026-12-18T23:59", Zone: "UTC", Extensions: list}
			applied, err := dates.Apply(found, matching.New(roster.List().Rows, nil, intake.Teams(found)).Students(), "the roster")
			require.NoError(t, err)
			unknown, uncertain := applied.Unknown, applied.Uncertain
			got := make(map[string]int)
			for _, h := range found {
				got[h.ID] = h.Deadline.In(time.UTC).Day()
			}
			for i, folder := range tc.folders {
				require.Equal(t, tc.days[i], got[folder+"_assignsubmission_file"], folder)
			}
			for want, lines := range map[*string][]string{&tc.unknown: unknown, &tc.uncertain: uncertain} {
				if *want == "" {
					require.Empty(t, lines)
					continue
				}
				require.Len(t, lines, 1)
				require.Contains(t, lines[0], *want)
			}
		})
	}
}

// Extensions that Moodle has granted are in the status of its grading worksheet. The list of extensions has
// priority for the students in it. If a date cannot be read, the student has no deadline yet, and the staff must
// decide.
func TestExtensionsOfMoodle(t *testing.T) {
	const (
		friday = "Graded - Extension granted until: Friday, 25 December 2026, 7:23 PM"
		sunday = "Extension granted until: Sunday, 27 December 2026, 7:23 PM"
		unread = "Extension granted until: 25/12/26, 19:23"
	)
	type status map[int]string
	for name, tc := range map[string]struct {
		status  status // by participant number: 17 and 18 are Ada and Ben, 19 has submitted nothing
		team    string // of Ada and Ben
		list    string
		want    []string // the deadlines of the submissions
		unclear int
		over    string // when the last deadline is over
	}{
		"one": {status: status{17: friday}, want: []string{"25 19:23", "18 23:59"}, over: "25"},
		"before the deadline": {
			status: status{17: "Extension granted until: Friday, 11 December 2026, 7:23 PM"},
			want:   []string{"18 23:59", "18 23:59"},
			over:   "18",
		},
		"nothing submitted": {status: status{19: sunday}, want: []string{"18 23:59", "18 23:59"}, over: "27"},
		"a shorter one in the list": {
			status: status{17: friday, 18: friday},
			list:   "Ada,2026-12-20T12:00",
			want:   []string{"25 19:23", "25 19:23"},
			over:   "25",
		},
		"only a time in the list": {
			status: status{17: friday},
			list:   "Ada,,2026-12-20T12:00",
			want:   []string{"25 19:23", "18 23:59"},
			over:   "25",
		},
		"unread": {status: status{17: unread}, want: []string{"", "18 23:59"}, unclear: 1},
		"unread, but in the list": {
			status: status{17: unread},
			list:   "Ada,2 days",
			want:   []string{"20 23:59", "18 23:59"},
			over:   "20",
		},
		"a team": {
			status: status{17: friday, 18: sunday},
			team:   "Team 1",
			want:   []string{"27 19:23"},
			over:   "27",
		},
		"a team, one in the list": {
			status: status{17: friday, 18: sunday},
			team:   "Team 1",
			list:   "Ben,2026-12-20",
			want:   []string{"27 19:23"},
			over:   "27",
		},
		"a team in the list": {
			status: status{17: friday, 18: sunday},
			team:   "Team 1",
			list:   "Team 1,2026-12-28",
			want:   []string{"28 23:59"},
			over:   "28",
		},
		"a team, one unread": {
			status:  status{17: unread, 18: friday},
			team:    "Team 1",
			want:    []string{""},
			unclear: 1,
		},
	} {
		t.Run(name, func(t *testing.T) {
			moodle := reporttest.NewMoodle(100, 17, 18, 19)
			dir := t.TempDir()
			for i, student := range []string{"Ada", "Ben", "Cy"} {
				s := moodle.Students[17+i]
				if s.Name, s.Status = student, tc.status[17+i]; student == "Cy" {
					continue
				}
				folder := fmt.Sprintf("%s_%d", student, 17+i)
				if s.Group = tc.team; tc.team != "" {
					folder = tc.team + "_4"
				}
				intaketest.Write(t, dir, map[string]string{folder + "_assignsubmission_file/counter.go": "package toy"})
			}
			found, _, err := intake.Discover([]string{dir}, nil)
			require.NoError(t, err)
			dates := &deadline.Dates{Deadline: "2026-12-18T23:59", Zone: "Europe/Berlin", BeforeDeadline: true}
			if tc.list != "" {
				dates.Extensions = filepath.Join(t.TempDir(), "extensions.csv")
				list := []byte("student,deadline,handed in\n" + tc.list + "\n")
				require.NoError(t, os.WriteFile(dates.Extensions, list, 0o644))
			}
			roster := readRoster(t, moodle.Worksheet(t))
			applied, err := dates.Apply(found, matching.New(roster.List().Rows, nil, intake.Teams(found)).Students(), "the roster")
			require.NoError(t, err)
			unknown, uncertain := applied.Unknown, applied.Uncertain
			require.Empty(t, unknown)
			require.Len(t, uncertain, tc.unclear)
			var got []string
			for _, h := range found {
				require.Equal(t, h.Deadline, h.Revision.Before)
				if h.Deadline.IsZero() {
					got = append(got, "")
				} else {
					got = append(got, h.Deadline.Format("2 15:04"))
				}
			}
			require.Equal(t, tc.want, got)
			last := ""
			for day := 18; day < 30 && last == ""; day++ {
				if dates.AllOver(found, time.Date(2026, 12, day+1, 0, 0, 0, 0, found[0].Deadline.Location())) {
					last = strconv.Itoa(day)
				}
			}
			require.Equal(t, tc.over, last)
		})
	}
}
