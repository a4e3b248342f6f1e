package report

import (
	"html"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/marks/markstest"
	"distlabs/grader/review/record"
)

// drawOverride returns a decision about any test, for ada or for everybody.
func drawOverride(r *rand.Rand, lab *marks.Lab) record.Override {
	tests := slices.Collect(lab.Tests())
	test := tests[r.IntN(len(tests))]
	if r.IntN(4) == 0 {
		return record.Override{Everybody: true, LeftOut: r.IntN(2) == 0, Test: test.Name}
	}
	return record.Override{Student: "ada", Test: test.Name, Points: r.IntN(test.Points + 1)}
}

var (
	sumCell = regexp.MustCompile(`<td class="number">([^<\n]+)`)
	sumLine = regexp.MustCompile(`(?m)^ {0,5}([−+]?\d+)  [A-Z]`)
)

// The test reads the numbers that a student sees, on the page and in the text.
func TestTheRowsOfTheSumAddUp(t *testing.T) {
	r := rand.New(rand.NewPCG(7, 21))
	for range 200 {
		lab, whole := drawResult(r)
		var overrides []record.Override
		for range r.IntN(4) {
			overrides = append(overrides, drawOverride(r, lab))
		}
		record.ApplyOverrides(whole, overrides)
		whole.Correct([]*marks.Corrected{nil, {Cost: r.IntN(40)}}[r.IntN(2)])
		whole.BeLate([]*marks.Lateness{nil, {Late: true, Cost: r.IntN(60)}, {Late: true, Closed: true, Cost: marks.Unlimited}}[r.IntN(3)])
		g, err := (&Disclosure{Lab: lab, Early: r.IntN(2) == 0}).ForStudent(whole)
		require.NoError(t, err)

		var page strings.Builder
		require.NoError(t, pages().ExecuteTemplate(&page, "sum", gradeView{Grade: g, Page: &gradePage{Report: new(Report)}}))
		text := textOf(func(p printer) { writeSum(g, p) })
		for _, rows := range [][][]string{
			sumCell.FindAllStringSubmatch(html.UnescapeString(page.String()), -1),
			sumLine.FindAllStringSubmatch(text, -1),
		} {
			if rows == nil {
				require.Equal(t, float64(g.Earned()), g.Points, "only a grade without adjustments has no sum")
				continue
			}
			sum, last := 0, 0
			for _, row := range rows {
				sum += last
				last, err = strconv.Atoi(strings.Replace(row[1], "−", "-", 1))
				require.NoError(t, err)
			}
			require.Equal(t, []int{int(g.Points), int(g.Points)}, []int{sum, last}, text)
		}
		var lost cost
		for _, l := range lossesOf(g) {
			lost += l.Cost
		}
		require.Equal(t, onePoint*cost(g.Max-int(g.Regular())), lost, "%q", headlines(g))
	}
}

func TestCreditIsNeverAPenaltyAndKeepsTheRace(t *testing.T) {
	r := rand.New(rand.NewPCG(7, 22))
	hasRace := func(g *marks.Grade) bool {
		return slices.ContainsFunc(lossesOf(g), func(l loss) bool { return l.kind == lostToRace || l.races != nil })
	}
	for range 1000 {
		lab, g := drawResult(r)
		record.ApplyOverrides(g, nil)
		before, chargedRace := g.Subtotal(), g.Adjustments()[marks.ForRaces].Points < 0
		record.ApplyOverrides(g, []record.Override{drawOverride(r, lab)})
		isPenalty := slices.ContainsFunc(lossesOf(g), func(l loss) bool { return l.kind == lostToOverride })
		require.False(t, g.Subtotal() > before && isPenalty, "%q", headlines(g))
		require.True(t, !chargedRace || hasRace(g), "%q", headlines(g))
	}
}

// The race costs 2 points, and the staff give its test 3 of 4.
func TestPartialCreditForARace(t *testing.T) {
	lab := markstest.Toy()
	lab.RaceCost = 20
	race := marks.Failure{Cause: marks.CauseRace, Rule: "DataRace", Text: "two goroutines used the same variable"}
	g := toyGrade(lab, "ada", map[string]marks.Failure{"TestCountsUp0A": race})
	o := record.Override{Student: "ada", Test: "TestCountsUp0A", Points: 3, Reason: "harmless"}
	record.ApplyOverrides(g, []record.Override{o})
	require.Equal(t, []string{"You lost 1 point in part 0A because your code has a data race."}, headlines(g))
	require.Regexp(t, "^Data races cost 2 .* given some of these points back", explain(g)[0].Why)
	require.Equal(t, `    10  Points from the tests
          8 in 0A + 2 in 0B
    −2  Data races in part 0A
    +1  Decisions by the staff
          TestCountsUp0A: The staff awarded 3 of 4 points instead of charging for this test's data race: harmless
     9  Total`, textOf(func(p printer) { writeSum(g, p) }))

	for _, o.Points = range []int{3, 4} {
		record.ApplyOverrides(g, []record.Override{o})
		require.Equal(t, "3 of 3 tests passed, 1 with a data race", testsOf(g))
		require.Contains(t, gradescopeOutput(g), race.Text)
		require.Equal(t, "data race in 0A", findingsOf(g)[0].What)
		require.Len(t, brokenRules([]*marks.Grade{g}), 1)
		require.Equal(t, []string{string(marks.CauseRace)}, g.Causes())
	}
	require.Equal(t, []string{"Your code has a data race in part 0A."}, headlines(g))
}

func TestFullCreditIsNotAPass(t *testing.T) {
	lab := markstest.Toy()
	g := toyGrade(lab, "ada", map[string]marks.Failure{"TestGreets0B": violationOf("Greets")})
	r := &Report{Out: t.TempDir(), Lab: lab}
	require.NoError(t, r.StudentIn(r.Out, g, []record.Override{{Student: "ada", Test: "TestGreets0B", Points: 2}}))
	page := readFile(t, r.Out, "students", "ada", "index.html")
	require.Contains(t, page, "2 of 3 tests passed, 1 more credited by the staff")
	require.NotContains(t, page, "Failed tests")
	require.Regexp(t, `(?s)Failures in tests that lost no points.*Greets</span>`, page)
	require.Equal(t, "credited: Greets", findingsOf(g)[0].What)
}

func TestACappedPenaltyIsExplained(t *testing.T) {
	lab := markstest.Toy()
	lab.Late = marks.Late{PerDay: 5}
	due := time.Date(2026, 12, 18, 23, 59, 0, 0, time.UTC)
	g := toyGrade(lab, "ada", map[string]marks.Failure{"TestCountsUp0A": violationOf("Counts")})
	g.BeLate(lab.Late.Lateness(marks.Timing{At: due.Add(25 * time.Hour), Deadline: due}))
	for name, text := range feedbackFor(t, &Report{Lab: lab}, g) {
		require.Contains(t, text, "Late penalty for 2 late days", name)
		require.Regexp(t, "The full deduction is 10 points.*the remaining 4 ", text, name)
	}
}
