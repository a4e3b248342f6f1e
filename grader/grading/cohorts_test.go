package grading

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

var threeTeams = []string{"team1/greet.go", "team2/greet.go", "team3/greet.go"}

const (
	autumnClass = "login,hand_in\ndan,team1\nfay,team2\ngil,team3\n"
	springClass = "login,hand_in\nada,team1\nben,team2\ngil,team3\nhal,team3\n" // Gil stays, and gets a partner
	byAddress   = "student,hand_in\nd@example.org,team1\nf@example.org,team2\ng@example.org,team3\n"
)

func TestWhatBecomesOfDecisions(t *testing.T) {
	const first, sooner, eightWeeks = "2021-03-01", "2021-04-25", "2021-04-26" // summer time begins in between
	for name, tc := range map[string]struct {
		roster, deadline string
		points           []int
		isSetAside       bool
	}{
		"same students, another term": {autumnClass, eightWeeks, []int{8, 10, 8}, false},
		"replaced, another term":      {springClass, eightWeeks, []int{10, 10, 10, 10}, true},
		"replaced, an earlier term":   {springClass, "2020-03-01", []int{10, 10, 10, 10}, true},
		"replaced, the same term":     {springClass, sooner, []int{held, 10, 8, 8}, false},
		"replaced, no deadline":       {springClass, "", []int{held, 10, 8, 8}, false},
		"incomparable, another term":  {byAddress, eightWeeks, []int{held, 10, held}, true},
		"no roster, another term":     {"", eightWeeks, []int{held, 10, held}, true},
		"incomparable, the same term": {byAddress, sooner, []int{8, 10, 8}, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			o := newOffice(t, threeTeams...)
			o.gradeClass(autumnClass, first)
			o.deduct("dan")
			o.deduct("gil")
			require.Equal(t, tc.isSetAside, o.gradeClass(tc.roster, tc.deadline).Aside != "")
			require.Equal(t, tc.points, o.finalPoints())
			require.Empty(t, o.gradeClass(tc.roster, tc.deadline).Aside)
			require.Equal(t, tc.points, o.finalPoints(), "grading again answers no question")
			if tc.points[0] == held {
				o.confirm(o.standings()[0].Student)
				o.gradeClass(tc.roster, tc.deadline)
				require.Equal(t, append([]int{8}, tc.points[1:]...), o.finalPoints())
			}
		})
	}
}

func TestADecisionIsHeldOnlyForOtherStudents(t *testing.T) {
	o := newOffice(t, threeTeams...)
	o.gradeClass(autumnClass, "")
	o.deduct("dan")
	o.gradeClass(springClass, "")
	o.deduct("ben")
	require.Equal(t, []int{held, 8, 10, 10}, o.finalPoints())
	o.gradeClass(autumnClass, "")
	require.Equal(t, []int{8, held, 10}, o.finalPoints())
}

func TestAConfirmationSurvivesANewFormat(t *testing.T) {
	o := newOffice(t, threeTeams...)
	o.extensions = "team1,,2021-04-01 10:00\n"
	o.gradeClass(autumnClass, "2021-03-01")
	require.Equal(t, []int{held, 10, 10}, o.finalPoints())
	o.confirm("dan")
	o.gradeClass(byAddress, "2021-03-01")
	require.Equal(t, []int{0, 10, 10}, o.finalPoints())
}

// rosterFormats describe one class. Gil has no submission.
var rosterFormats = []string{
	"",
	"login,hand_in\ndan,team1\nfay,team2\ngil,\n",
	"student,hand_in\nd@example.org,team1\nf@example.org,team2\ng@example.org,\n",
	"student,hand_in\ndd1,team1\nff2,team2\ngg3,\n",
	"name,hand_in\nDan Dunn,team1\nFay Ford,team2\nGil Gray,\n",
	"name,hand_in\nDaniel,team1\nFaye,team2\nGilbert,\n",
	"student ID,hand_in\n091,team1\n092,team2\n093,\n",
	"Student,ID,SIS User ID,SIS Login ID,hand_in\n\"Dunn, Dan\",1,91,dan,team1\n\"Ford, Fay\",2,92,fay,team2\n\"Gray, Gil\",3,93,gil,\n",
	"Identifier,Grade,Maximum grade,hand_in\nParticipant 811,,10,team1\nParticipant 812,,10,team2\nParticipant 813,,10,\n",
}

// For the same class, no sequence of new roster formats, deadlines and folder names loses a decision. Each decision still
// counts, or else its grade is held.
func TestTheSameClassNeverLosesADecision(t *testing.T) {
	for seed := range uint64(6) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			random := rand.New(rand.NewPCG(seed, 1))
			o := newOffice(t, threeTeams[:2]...)
			roster, deadline := rosterFormats[1+random.IntN(len(rosterFormats)-1)], semesterBegin
			o.gradeClass(roster, deadline.Format(time.DateOnly))
			o.deduct("team1")
			o.setPoints(o.standings()[2].Student, 2)
			hasJumped := false
			for step := range 8 {
				if random.IntN(3) > 0 {
					roster = rosterFormats[random.IntN(len(rosterFormats))]
				}
				days := []int{0, 0, 1, -3, 55, 56, -200}[random.IntN(7)]
				deadline = deadline.AddDate(0, 0, days)
				hasJumped = hasJumped || max(days, -days) >= 56
				if random.IntN(3) == 0 {
					renamed := filepath.Join(o.dir, fmt.Sprint("out-", step))
					require.NoError(t, os.Rename(o.out, renamed))
					o.out = renamed
				}
				t.Logf("%s, %+d days, %q", filepath.Base(o.out), days, roster)
				o.gradeClass(roster, deadline.Format(time.DateOnly))

				points := o.finalPoints()
				require.Equal(t, 8.0, o.standings()[0].Points)
				require.True(t, hasJumped || points[0] != held, "a needless hold")
				require.Equal(t, 10, points[1])
				if roster != "" {
					require.Contains(t, []int{2, held}, points[2])
				}
			}
		})
	}
}
