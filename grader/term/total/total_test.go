package total

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/people"
	"distlabs/grader/review"
	"distlabs/grader/term"
)

// gradesOf returns the beginning of each row for two labs with 10 points: the student, the grade, and the points.
func gradesOf(t *testing.T, o Options, first, second []review.Standing) (rows []string) {
	t.Helper()
	lab := &marks.Lab{Parts: []marks.Part{{Tests: []marks.Test{{Points: 10}}}}}
	labs := []term.Lab{
		{Dir: "lab1", Share: 75, Reports: []*term.Report{{Dir: "one", Lab: lab, Students: first}}},
		{Dir: "lab2", Share: 25, Reports: []*term.Report{{Dir: "two", Lab: lab, Students: second}}},
	}
	var text strings.Builder
	counted := &term.Term{Labs: labs, Students: term.Students(labs)}
	require.NoError(t, Write(&text, counted, Rows(counted, o), Added{}))
	for line := range strings.Lines(text.String()) {
		cells := strings.Split(line, ",")
		rows = append(rows, strings.Join([]string{cells[0], cells[1], cells[2], cells[4]}, ","))
	}
	return rows[1:]
}

func has(points int, p people.Person) review.Standing {
	return review.Standing{Student: p.Name, Person: p, Points: float64(points)}
}

func TestNobodyGetsThePointsOfAnother(t *testing.T) {
	first := []review.Standing{
		has(10, people.Person{Name: "Ada", Number: "1", Moodle: "7"}),
		has(2, people.Person{Name: "Ada", Number: "2"}),
		has(4, people.Person{Name: "Ben", Moodle: "8"}),
		has(6, people.Person{Name: "Cleo", Email: "a@example.org"}),
		has(8, people.Person{Name: "Cleo", Email: "b@example.org"}),
	}
	second := []review.Standing{
		has(6, people.Person{Name: "Ada Married", Number: "02", Moodle: "8"}),
		has(10, people.Person{Name: "Ada", Number: "1"}),
		has(8, people.Person{Name: "Ben", Moodle: "7"}),
		has(1, people.Person{Name: "Cleo"}),
	}
	want := []string{"Ada,100.00,10,10", "Ada,30.00,2,6", "Ben,50.00,4,8", "Cleo,,6,", "Cleo,,8,", "Cleo,,,1"}
	require.Equal(t, want, gradesOf(t, Options{MissingIsZero: true}, first, second))
}

func TestUnknownPointsAreNotZero(t *testing.T) {
	ada, ben, cleo := people.Person{Name: "=Ada"}, people.Person{Name: "Ben"}, people.Person{Name: "Cleo"}
	first := []review.Standing{has(12, ada), has(4, ben), has(4, cleo)}
	second := []review.Standing{has(10, ada), {Student: "Cleo", Person: cleo, Open: "withheld"}}
	require.Equal(t, []string{"'=Ada,115.00,12,10", "Ben,,4,", "Cleo,,4,"}, gradesOf(t, Options{}, first, second))
	require.Equal(t, []string{"'=Ada,107.50,12,10", "Ben,30.00,4,0", "Cleo,,4,"},
		gradesOf(t, Options{Limit: 110, MissingIsZero: true}, first, second))
}

// Bonus points beyond the limit do not cancel a deduction.
func TestLimitComesBeforeDeductions(t *testing.T) {
	late := func(name string, earned int) review.Standing {
		s := has(earned-5, people.Person{Name: name})
		s.Deducted = 5
		return s
	}
	both := []review.Standing{late("Ada", 18), late("Ben", 10)}
	require.Equal(t, []string{"Ada,60.00,13,13", "Ben,50.00,5,5"}, gradesOf(t, Options{Limit: 110}, both, both))
}

// A student whose name is written differently in two reports gets no 0, unless a roster has both names.
func TestSimilarNamesGetNoZero(t *testing.T) {
	short, long := has(10, people.Person{Name: "Ada Ny"}), has(10, people.Person{Name: "Ada M. Ny"})
	zero := Options{MissingIsZero: true}
	require.Equal(t, []string{"Ada M. Ny,,,10", "Ada Ny,,10,"},
		gradesOf(t, zero, []review.Standing{short}, []review.Standing{long}))

	short.Listed = true
	absent := review.Standing{Student: long.Student, Person: long.Person, Listed: true, Missing: true}
	require.Equal(t, []string{"Ada M. Ny,25.00,0,10", "Ada Ny,75.00,10,0"},
		gradesOf(t, zero, []review.Standing{short, absent}, []review.Standing{long}))
}

// A number does not join two students if their names and addresses differ.
func TestPlaceholderJoinsNobody(t *testing.T) {
	ben := has(4, people.Person{Name: "Ben", Email: "b@example.org", Number: "TBD"})
	cleo := has(10, people.Person{Name: "Cleo", Email: "c@example.org", Number: "TBD"})
	require.Equal(t, []string{"Ben,,4,", "Cleo,,,10"},
		gradesOf(t, Options{MissingIsZero: true}, []review.Standing{ben}, []review.Standing{cleo}))
}
