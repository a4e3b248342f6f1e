package record

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/marks/markstest"
	"distlabs/grader/people"
)

func readRoster(t *testing.T, text string) *Roster {
	t.Helper()
	file := filepath.Join(t.TempDir(), "roster.csv")
	require.NoError(t, os.WriteFile(file, []byte(text), 0o644))
	r, err := ReadRoster(file)
	require.NoError(t, err)
	return r
}

// Each student has a line with the points of the submission, with 0 points without a submission, or
// with withheld points if it is not clear which submission it is.
func TestRoster(t *testing.T) {
	lab := markstest.Toy()
	all := marks.Results{}
	for test := range lab.Tests() {
		all[test.Name] = []marks.Outcome{{Verdict: marks.Pass}}
	}
	// Each grade has another number of points, so that a mixed-up one shows.
	grade := func(points int, student string, who ...people.Person) *marks.Grade {
		c := marks.Score(lab, marks.Submitted{Student: student}, marks.Plan{Runs: 1}, nil, all, nil)
		c.Points = float64(points)
		c.People = who
		return c
	}
	owned := func(points int, user string) *marks.Grade {
		c := grade(points, "cs-lab-1-"+user, people.Person{Name: "cs-lab-1-" + user})
		c.Keys = []string{user}
		return c
	}
	kim := func(number string) people.Person { return people.Person{Name: "Kim Lee", Number: number} }
	pair := []people.Person{{Name: "Ada", Email: "ada@example.org"}, {Name: "Grace", Email: "grace@example.org"}}
	old := grade(3, "Ada and Grace")
	old.Group = []string{"Ada", "Grace"}
	type line struct {
		student          string
		points, withheld int
	}
	for _, tc := range []struct {
		name, roster string
		grades       []*marks.Grade
		want         []line
	}{
		{
			name:   "pairs that the roster names",
			roster: "student,hand_in\nada,pair-1\ngrace, pair-1\nidle,pair-2\n",
			grades: []*marks.Grade{grade(1, "pair-1"), grade(2, "solo")},
			want: []line{{
				student:  "ada",
				points:   1,
				withheld: 0,
			}, {
				student:  "grace",
				points:   1,
				withheld: 0,
			}, {
				student:  "idle",
				points:   0,
				withheld: 0,
			}, {
				student:  "solo",
				points:   2,
				withheld: 0,
			}},
		},
		{"a pair that the platform names, one of it on the roster", "student,hand_in\nada@example.org,Ada\n",
			[]*marks.Grade{grade(1, "Ada and Grace", pair...)}, []line{{"ada@example.org", 1, 0}, {"Grace", 1, 0}}},
		{
			name:   "a pair in an old report",
			roster: "student,hand_in\nAda,Ada\n",
			grades: []*marks.Grade{old},
			want: []line{{
				student:  "Ada",
				points:   3,
				withheld: 0,
			}, {
				student:  "Grace",
				points:   3,
				withheld: 0,
			}},
		},
		{
			name:   "no column hand_in",
			roster: "Name,SID\nKim Lee,1002\nAda,\nKim Lee,1001\n",
			grades: []*marks.Grade{
				grade(1, "Kim Lee (a)", kim("1001")),
				grade(2, "Kim Lee (b)", kim("1002")),
				grade(3, "Ada and Grace", pair...),
			},
			want: []line{{"Kim Lee", 2, 0}, {"Ada", 3, 0}, {"Kim Lee", 1, 0}, {"Grace", 3, 0}},
		},
		{
			name:   "a name that two students have",
			roster: "student\nKim Lee\nAda\n",
			grades: []*marks.Grade{
				grade(1, "Kim Lee (a)", kim("1001")),
				grade(2, "Kim Lee (b)", kim("1002")), grade(3, "Ada", pair[0]),
			},
			want: []line{{"Kim Lee", 0, 10}, {"Ada", 3, 0}},
		},
		{"two submissions for one student", "student,hand_in\nada,a\nada,b\n",
			[]*marks.Grade{grade(1, "a"), grade(2, "b")}, []line{{"ada", 0, 10}, {"ada", 0, 10}}},
		{"repositories with the names of users", "username,first_name\nmaria-lopez,Maria\nmaria-silva,Maria\n",
			[]*marks.Grade{owned(1, "maria-lopez"), owned(2, "maria-silva")}, []line{{"Maria", 1, 0}, {"Maria", 2, 0}}},
		{
			name:   "a student in two submissions",
			roster: "name,email\nAda,ada@example.org\nGrace,grace@example.org\n",
			grades: []*marks.Grade{grade(1, "Ada and Grace", pair...), grade(2, "Grace", pair[1])},
			want: []line{{
				student:  "Ada",
				points:   1,
				withheld: 0,
			}, {
				student:  "Grace",
				points:   0,
				withheld: 10,
			}},
		},
		{
			name:   "a student in two submissions, without a roster",
			grades: []*marks.Grade{grade(1, "Ada and Grace", pair...), grade(2, "Grace", pair[1])},
			want: []line{{
				student:  "Grace",
				points:   0,
				withheld: 10,
			}, {
				student:  "Ada",
				points:   1,
				withheld: 0,
			}},
		},
		{
			name:   "a student in two submissions, not on the roster",
			roster: "name\nAda\n",
			grades: []*marks.Grade{grade(1, "Ada and Grace", pair...), grade(2, "Grace", pair[1])},
			want: []line{{
				student:  "Ada",
				points:   1,
				withheld: 0,
			}, {
				student:  "Grace",
				points:   0,
				withheld: 10,
			}},
		},
		{
			name:   "a student in two submissions, with a decision",
			roster: "name,hand_in\nAda,\nGrace,Grace\n",
			grades: []*marks.Grade{grade(1, "Ada and Grace", pair...), grade(2, "Grace", pair[1])},
			want: []line{{
				student:  "Ada",
				points:   1,
				withheld: 0,
			}, {
				student:  "Grace",
				points:   2,
				withheld: 0,
			}},
		},
		{
			name:   "a student in two submissions, with the other decision",
			roster: "name,hand_in\nAda,\nGrace,Ada and Grace\n",
			grades: []*marks.Grade{grade(1, "Ada and Grace", pair...), grade(2, "Grace", pair[1])},
			want: []line{{
				student:  "Ada",
				points:   1,
				withheld: 0,
			}, {
				student:  "Grace",
				points:   1,
				withheld: 0,
			}},
		},
		{
			name:   "a member of a group with the name of another student",
			roster: "name,SID\nKim Lee,1001\n",
			grades: []*marks.Grade{grade(1, "Kim Lee", kim("1001")), grade(2, "Kim Lee and Ada", kim("1002"), pair[0])},
			want: []line{{
				student:  "Kim Lee",
				points:   1,
				withheld: 0,
			}, {
				student:  "Kim Lee",
				points:   2,
				withheld: 0,
			}, {
				student:  "Ada",
				points:   2,
				withheld: 0,
			}},
		},
		{
			name:   "no roster",
			grades: []*marks.Grade{grade(1, "a"), grade(2, "Ada and Grace", pair...)},
			want: []line{{
				student:  "a",
				points:   1,
				withheld: 0,
			}, {
				student:  "Ada",
				points:   2,
				withheld: 0,
			}, {
				student:  "Grace",
				points:   2,
				withheld: 0,
			}},
		},
	} {
		t.Run(tc.name, func(t *testing.T) {
			var roster *Roster
			if tc.roster != "" {
				roster = readRoster(t, tc.roster)
			}
			var got []line
			for _, c := range roster.each(lab, tc.grades) {
				got = append(got, line{student: c.Student, points: int(c.Points), withheld: c.Withheld})
			}
			require.Equal(t, tc.want, got)
		})
	}
}

// A roster adds identifiers that the submission does not have.
func TestRosterAddsIdentifiers(t *testing.T) {
	lab := markstest.Toy()
	c := marks.Score(lab, marks.Submitted{Student: "lovelaceada"}, marks.Plan{}, nil, nil, nil)
	c.People = []people.Person{{Name: "lovelaceada", Canvas: "501"}}
	roster := readRoster(t, "First name,Last name,ID number,Email address\nAda,Lovelace,1001,ada@example.org\n")
	each := roster.each(lab, []*marks.Grade{c})
	require.Len(t, each, 1)
	require.Equal(t, []people.Person{{
		Name:   "Ada Lovelace",
		Number: "1001",
		Email:  "ada@example.org",
		Canvas: "501",
	}}, each[0].People)
	require.Equal(t, "lovelaceada", c.Student, "the grade itself stays")
}

// If a name is only similar to that of a submission, the student gets no points until the staff has named the
// submission. A submission that can be that of several students is not proposed for any of them.
func TestSimilarNamesAreOnlyProposed(t *testing.T) {
	lab := markstest.Toy()
	for name, tc := range map[string]struct {
		roster      string
		submissions []people.Person
		unclear     []string // students
		proposed    string   // the rows of the proposed roster that have a submission
	}{
		"other forms": {
			roster: "Ada Maria Lovelace\nLi Wei\nAnna van der Berg\nBob Miller\nEve Absent\n",
			submissions: []people.Person{
				{Name: "Ada Lovelace"},
				{Name: "Wei Li"},
				{Name: "van der Berg Anna"},
				{Name: "Miller_Bob"},
				{Name: "Zoe Guest"},
			},
			unclear: []string{"Ada Maria Lovelace", "Li Wei", "Anna van der Berg", "Bob Miller"},
			proposed: "Ada Maria Lovelace,,Ada Lovelace\n" +
				"Li Wei,,Wei Li\n" +
				"Anna van der Berg,,van der Berg Anna\n" +
				"Bob Miller,,Miller_Bob\n",
		},
		"a name that two others contain": {
			roster:      "Anna Maria Berg\nAnna Sophie Berg\n",
			submissions: []people.Person{{Name: "Anna Berg"}},
			unclear:     []string{"Anna Maria Berg", "Anna Sophie Berg"},
		},
		"a name with two others in it": {
			roster:      "Anna Maria Berg\n",
			submissions: []people.Person{{Name: "Anna Berg"}, {Name: "Maria Berg"}},
			unclear:     []string{"Anna Maria Berg"},
		},
		"one of them is known": {
			roster:      "Anna Berg\nAnna Maria Berg\n",
			submissions: []people.Person{{Name: "Anna Berg"}},
		},
		"both orders are names":    {"Li Wei\nWei Li\n", []people.Person{{Name: "Wei Li"}}, nil, ""},
		"another student number":   {"Li Wei,1001\n", []people.Person{{Name: "Wei Li", Number: "1002"}}, nil, ""},
		"the staff does not agree": {"Li Wei,,none\n", []people.Person{{Name: "Wei Li"}}, nil, ""},
		"the staff agrees":         {"Li Wei,,Wei Li\n", []people.Person{{Name: "Wei Li"}}, nil, ""},
	} {
		t.Run(name, func(t *testing.T) {
			var grades []*marks.Grade
			var all []people.Team
			for _, p := range tc.submissions {
				g := marks.Score(lab, marks.Submitted{Student: p.Name}, marks.Plan{Runs: 1}, nil, nil, nil)
				g.Points = 7
				g.People = []people.Person{p}
				grades = append(grades, g)
				all = append(all, TeamOf(g))
			}
			roster := readRoster(t, "name,sid,hand_in\n"+tc.roster)
			var unclear []string
			sum := 0
			for _, g := range roster.each(lab, grades) {
				if g.Withheld > 0 {
					require.Zero(t, g.Points)
					unclear = append(unclear, g.Student)
				}
				sum += int(g.Points)
			}
			require.Equal(t, tc.unclear, unclear)
			handIns := make(map[int]string)
			for _, p := range roster.match(all).Places {
				if p.Suggested != nil {
					handIns[p.Row.Line] = p.Suggested.Name()
				}
			}
			n := len(handIns)
			require.Equal(t, strings.Count(tc.proposed, "\n"), n)
			if n == 0 {
				return
			}
			text, err := people.WithHandIns(roster.File(), handIns)
			require.NoError(t, err)
			require.Contains(t, string(text), tc.proposed)
			require.Equal(t, 7*(len(grades)-n), sum)
			agreed := readRoster(t, string(text))
			for _, g := range agreed.each(lab, grades) {
				require.Zero(t, g.Withheld)
				if n--; n >= 0 {
					require.Equal(t, 7.0, g.Points, g.Student)
				}
			}
		})
	}
}

// each returns a result for each student. Students who submitted together have copies of the same result.
func (r *Roster) each(lab *marks.Lab, grades []*marks.Grade) (each []*marks.Grade) {
	for _, p := range r.match(TeamsOf(grades)).Everyone() {
		switch {
		case p.Match == nil:
			each = append(each, resultFor(nothing(lab, p.Unclear), p.Student, p.Person))
		case p.IsUploadOnly:
			each = append(each, grades[p.Match.Index])
		default:
			each = append(each, resultFor(grades[p.Match.Index], p.Student, p.Person))
		}
	}
	return each
}
