package matching

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/people"
)

// The times of a report's two gradings, and of the roster that the staff saved between them.
var (
	firstGrading = time.Date(2026, 10, 12, 9, 0, 0, 0, time.UTC)
	rosterSaved  = firstGrading.Add(time.Hour)
	today        = firstGrading.Add(2 * time.Hour)

	monday  = firstGrading.AddDate(0, 0, -7)
	tuesday = monday.AddDate(0, 0, 1)
)

// An attempt is one of Ada's uploads. Unless it says otherwise, its contents are unique, and today's grading found it.
type attempt struct {
	name string
	Version
	isBlank bool
}

// review returns Ada's place, given her hand_in cell.
func review(cell string, d Decision, attempts ...attempt) *Place {
	var teams []people.Team
	for _, a := range attempts {
		teams = append(teams, people.Team{Names: []string{a.name}, People: []people.Person{{Name: a.name}}})
	}
	row := people.Row{Name: "Ada Quill", Login: "ada", HandIn: cell}
	m := New([]people.Row{row}, []Decision{d}, teams)
	for i, u := range m.Uploads {
		u.Version, u.IsBlank = attempts[i].Version, attempts[i].isBlank
		if u.Contents == "" {
			u.Contents = u.Name()
		}
		if u.ListedAt.IsZero() {
			u.ListedAt = today
		}
	}
	m.Discard()
	m.Review(Times{Now: today, RosterSaved: rosterSaved})
	return m.Places[0]
}

func TestWhichCandidateACellCovers(t *testing.T) {
	seen := Version{ListedAt: firstGrading}
	for name, tc := range map[string]struct {
		origin       Origin
		match, other attempt
		isCovered    bool
	}{
		"no evidence":           {Stored, attempt{name: "ada_a"}, attempt{name: "ada_b"}, false},
		"no work":               {Stored, attempt{name: "ada_a"}, attempt{name: "ada_b", isBlank: true}, true},
		"the same work":         {Stored, attempt{name: "ada_a"}, attempt{name: "ada_b", Contents: "ada_a"}, true},
		"seen before the match": {Stored, attempt{name: "ada_a"}, attempt{name: "ada_b", Version: seen}, true},
		"written earlier": {
			Stored, attempt{name: "ada_a", At: tuesday}, attempt{name: "ada_b", At: monday}, true,
		},
		"written earlier, but seen later": {
			Stored,
			attempt{name: "ada_a", At: tuesday, ListedAt: firstGrading},
			attempt{name: "ada_b", At: monday},
			false,
		},
		"only the candidate has a time":  {Stored, attempt{name: "ada_a"}, attempt{name: "ada_b", At: monday}, false},
		"seen before the cell was typed": {Entered, attempt{name: "ada_a", Version: seen}, attempt{name: "ada_b", Version: seen}, true},
		"seen after the cell was typed":  {Entered, attempt{name: "ada_a", Version: seen}, attempt{name: "ada_b"}, false},
		"a lower number":                 {Entered, attempt{name: "ada_lab (10)"}, attempt{name: "ada_lab (9)"}, true},
		"a higher number":                {Entered, attempt{name: "ada_lab"}, attempt{name: "ada_lab (1)"}, false},
		"another name without a number":  {Entered, attempt{name: "ada_lab1"}, attempt{name: "ada_fixed"}, false},
		"a lower number, written later": {
			Entered, attempt{name: "ada_v2", At: monday}, attempt{name: "ada_v1", At: tuesday}, false,
		},
	} {
		p := review(tc.match.name, Decision{Origin: tc.origin}, tc.match, tc.other)
		require.Len(t, p.Candidates, 1, name)
		require.Equal(t, tc.isCovered, p.Uncovered == nil, name)
	}
}

func TestWhenARepositoryHoldsTheGrade(t *testing.T) {
	const covered, draft, holds = "covered", "holds a grade below full points", "holds any grade"
	before, after := monday.Add(-time.Hour), monday.Add(time.Hour)
	held := []string{"ada"}
	for name, tc := range map[string]struct {
		times    Times
		decision Decision
		want     string
	}{
		"work for the previous part":    {Times{Previous: after, PreviousOnLab: after}, Decision{}, covered},
		"work since the previous part":  {Times{Previous: before, PreviousOnLab: before}, Decision{}, holds},
		"work since the previous lab":   {Times{Previous: before}, Decision{}, holds},
		"work before the previous lab":  {Times{Previous: after}, Decision{}, draft},
		"the first assignment":          {Times{}, Decision{}, draft},
		"a lower number means nothing":  {Times{}, Decision{Origin: Entered}, draft},
		"it held the grade before":      {Times{Previous: after, PreviousOnLab: after}, Decision{Uncovered: held}, holds},
		"it held full points before":    {Times{}, Decision{Uncovered: held}, holds},
		"it could be a draft last time": {Times{}, Decision{Uncovered: held, Drafts: held}, draft},
	} {
		own := &Upload{Names: held, Contents: "a", At: monday, IsRepository: true}
		team := &Upload{Names: []string{"ada2"}, Contents: "b", At: tuesday}
		p := &Place{Match: team, Candidates: []*Upload{own}, Decision: tc.decision}
		p.review(tc.times)
		require.Equal(t, tc.want, []string{covered, holds, draft}[len(p.Uncovered)+len(p.Drafts)], name)
	}
}

func TestATimeWithoutAZoneCanBeHoursOff(t *testing.T) {
	windows, mac := Version{At: monday, IsLocal: true}, Version{At: monday.Add(7 * time.Hour)}
	require.False(t, windows.IsOlderThan(mac))
	mac.At = tuesday
	require.True(t, windows.IsOlderThan(mac))
	require.True(t, windows.IsOlderThan(Version{At: monday.Add(time.Hour), IsLocal: true}))
}

func TestWhoseUploadACellTakes(t *testing.T) {
	for _, tc := range []struct {
		classmate, upload string
		isTaken           bool
	}{
		{"Ben Brook", "ada", true},
		{"Ben Brook", "lab1-ada", true},
		{"Ben Brook", "ada-and-ben", true},
		{"Ben Quill", "ada", true},
		{"Ben Brook", "team7", false},
		{"Ada Ross", "lab1-ada", false},
		{"Ada Quill", "Ada Quill", false},
	} {
		rows := []people.Row{
			{Name: "Ada Quill", Login: "ada"},
			{Name: tc.classmate, Login: "ben", HandIn: tc.upload},
		}
		m := New(rows, nil, []people.Team{{Names: []string{tc.upload}, People: []people.Person{{Name: tc.upload}}}})
		require.Nil(t, m.Places[0].Match, tc)
		require.Equal(t, tc.isTaken, m.Places[0].Taken != nil, tc)
	}
}

func TestNoneCoversOnlyWhatTheStaffSaw(t *testing.T) {
	entered := Decision{Origin: Entered}
	require.NotEmpty(t, review("none", entered, attempt{name: "ada_a"}).Uncovered)
	require.Empty(t, review("none", entered, attempt{name: "ada_a", ListedAt: firstGrading}).Uncovered)
}

func TestACoverEndsWithNewContents(t *testing.T) {
	match, other := attempt{name: "ada_a", ListedAt: firstGrading}, attempt{name: "ada_b"}
	confirmed := Decision{Covered: []string{review("ada_a", Decision{}, match, other).Uncovered[0].Key()}}
	require.Empty(t, review("ada_a", confirmed, match, other).Uncovered)
	other.Contents = "new work"
	require.NotEmpty(t, review("ada_a", confirmed, match, other).Uncovered)
}

func TestOnlyAnUploadThatIsKnownToBeNewestIsSuggested(t *testing.T) {
	a, b := attempt{name: "ada_a"}, attempt{name: "ada_b"}
	require.Nil(t, review("", Decision{}, a, b).Suggested)
	a.At, b.At = tuesday, monday
	require.Equal(t, "ada_a", review("", Decision{}, a, b).Suggested.Name())
	a.ListedAt = firstGrading
	require.Equal(t, "ada_b", review("", Decision{}, a, b).Suggested.Name())
	b.isBlank = true
	require.Equal(t, "ada_a", review("", Decision{}, a, b).Suggested.Name())
}
