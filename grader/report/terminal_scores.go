package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"text/tabwriter"

	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/review"
	"distlabs/grader/review/record"
)

// These limits keep the output of Scores to about a screen or two.
const (
	mostStudents      = 30 // a larger class is summarised
	mostStudentCauses = 3
	mostClassCauses   = 10
)

// Scores returns a table of scores and the causes of lost points, for a terminal. For a large class, it returns the
// range of the scores and the most common causes instead.
func Scores(grades []*marks.Grade) string {
	var table, out strings.Builder
	if len(grades) > mostStudents {
		writeCommonCauses(grades, printTo(&table))
	} else {
		writeStudents(grades, printTo(&table))
	}
	w := tabwriter.NewWriter(&out, 0, 0, 2, ' ', 0)
	fmt.Fprint(w, table.String())
	_ = w.Flush() // a strings.Builder never fails
	lines := strings.Split(out.String(), "\n")
	for i := range lines {
		lines[i] = strings.TrimRight(lines[i], " ")
	}
	return strings.Join(lines, "\n")
}

func writeStudents(grades []*marks.Grade, p printer) {
	p("Student\t  Score\tLost\tCause")
	for _, g := range review.ByName(grades) {
		points, most, _ := marks.ScoreParts(g)
		start := fmt.Sprintf("%s\t%7s", format.Plain(record.NameOf(g)), fmt.Sprintf("%g/%d", points, most))
		if g.Max == 0 {
			start += " bonus"
		} else if g.Bonus() > 0 {
			start += fmt.Sprintf(" +%g bonus", g.Bonus())
		}
		if g.Provisional {
			start += " (held)"
		}
		rows := causeRows(g)
		if rows == nil {
			rows = []string{"\t"}
		}
		for _, row := range rows {
			p("%s\t%s", start, row)
			start = "\t"
		}
	}
}

// causeRows returns the last two columns of a student's rows.
func causeRows(g *marks.Grade) (rows []string) {
	add := func(lost, cause string) { rows = append(rows, fmt.Sprintf("%4s\t%s", lost, format.Plain(cause))) }
	var rest loss
	others := 0
	all := lossesOf(g)
	for i, l := range all {
		switch {
		case l.IsPending() || l.total() == 0:
			add("", l.summary(g))
		case i < mostStudentCauses || len(all) == mostStudentCauses+1:
			add(l.column(), l.summary(g))
		default:
			rest.Cost += l.Cost
			rest.Bonus += l.Bonus
			others++
		}
	}
	if others > 0 {
		add(rest.column(), format.Counted(others, "other cause"))
	}
	if marks.IsClosed(g) && g.Lateness.IsUncovered {
		add("", "submitted later than the free days allow")
	} else if marks.IsClosed(g) {
		add("", "submitted after the closing time")
	} else if free := g.Charge().Free; free > 0 {
		add("", "used "+format.Counted(free, "free day"))
	} else if marks.IsLate(g) && marks.Untimed(g) {
		add("", "submitted late, at an unknown time")
	} else if marks.IsLate(g) && g.Lateness.Cost == 0 && !g.Provisional {
		add("", "submitted late, with no penalty")
	} else if marks.IsLate(g) && g.Lateness.Points == 0 {
		add("", "submitted late")
	}
	if skipped := skippedBonus(g); skipped != "" {
		add("", "("+skipped+")")
	}
	if g.Other != nil {
		add("", fmt.Sprintf("(%s %s)", marks.ScoreOf(g.Other), g.Other.OnWhat()))
	}
	return rows
}

// column returns the cost for the table of scores.
func (l loss) column() string {
	if l.Bonus == 0 {
		return l.Cost.String()
	}
	return fmt.Sprintf("%4s +%s bonus", l.Cost, l.Bonus)
}

func writeCommonCauses(grades []*marks.Grade, p printer) {
	var scores []float64
	var causes []string
	students := make(map[string]int) // by cause
	full := 0
	_, most, unit := marks.ScoreParts(grades[0])
	for _, g := range grades {
		points, _, _ := marks.ScoreParts(g)
		scores = append(scores, points)
		if points >= float64(most) {
			full++
		}
		for _, l := range lossesOf(g) {
			if l.kind == lostToRace && l.total() == 0 {
				continue
			}
			cause := format.Plain(l.label())
			if students[cause]++; students[cause] == 1 {
				causes = append(causes, cause)
			}
		}
	}
	slices.Sort(scores)
	p("Scores range from %g to %g, with a median of %.5g. %d of %d submissions earned all %d %s.",
		scores[0], scores[len(scores)-1], median(scores), full, len(grades), most, unit)
	if causes == nil {
		return
	}
	slices.SortFunc(causes, func(a, b string) int { return cmp.Or(students[b]-students[a], cmp.Compare(a, b)) })
	p("\nSubmissions\tCause of lost points")
	for _, cause := range causes[:min(len(causes), mostClassCauses)] {
		p("%11d\t%s", students[cause], cause)
	}
	if more := len(causes) - mostClassCauses; more > 0 {
		p("\tand %s", format.Counted(more, "other cause"))
	}
}

// ReferenceResult returns a sentence about the reference solution's result, or "" if it wasn't graded.
func ReferenceResult(o *review.Outcome) string {
	g := o.Reference
	if g == nil {
		return ""
	}
	tests, passed, runs := 0, 0, 0
	g.EachTest(func(t marks.TestScore) {
		tests++
		runs += t.Runs
		if t.Verdict == marks.Pass {
			passed++
		}
	})
	switch {
	case g.Broken != "":
		return "The reference solution could not be graded: " + strings.TrimRight(format.Plain(g.Broken), ".") + "."
	case g.Rejection != nil:
		return "The reference solution could not be run: " + strings.TrimRight(format.Plain(g.Rejection.Text), ".") + "."
	case runs == 0:
		return "The reference solution was not run."
	case g.Unfinished(o.Lab):
		return "Grading stopped before the reference solution had finished its tests."
	case g.Withheld > 0:
		return "The grader could not reach a verdict on some of the reference solution's tests."
	case tests >= len(slices.Collect(o.Lab.Tests())):
		return "The reference solution scored " + marks.ScoreOf(g) + "."
	case passed < tests:
		return fmt.Sprintf("The reference solution passed only %d of the %s that this submission failed.",
			passed, format.Counted(tests, "test"))
	case tests == 1:
		return "The reference solution passed the test that this submission failed."
	}
	return fmt.Sprintf("The reference solution passed the %d tests that this submission failed.", tests)
}

// OneLine summarizes a result in a line.
func OneLine(g *marks.Grade) string {
	points, most, unit := marks.ScoreParts(g)
	line := fmt.Sprintf("%3g of %d %s%s", points, most, unit, marks.AndBonus(g))
	if marks.IsLate(g) {
		line += ", late"
		if g.Lateness.Points > 0 {
			line += fmt.Sprintf(" (%s lost)", format.Counted(g.Lateness.Points, "point"))
		}
	}
	if g.Other != nil {
		other, _, _ := marks.ScoreParts(g.Other)
		line += fmt.Sprintf(" %s (%g%s %s)", g.OnWhat(), other, marks.AndBonus(g.Other), g.Other.OnWhat())
	}
	for _, l := range lossesOf(g) {
		if l.kind != lostToLateness {
			line += "; " + format.Plain(l.summary(g))
		}
	}
	return line
}
