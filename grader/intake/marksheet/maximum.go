package marksheet

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"distlabs/grader/internal/sheet"
	"distlabs/grader/marks/settings"
	"distlabs/grader/people"
)

// A sheet can state a maximum in a heading, a column or a row. Marks out of another maximum look like any others, so each
// of these must equal the course's.

// largestMaximum separates maxima from years and from the numbers that Canvas gives its assignments.
const largestMaximum = 1000

var (
	canvasNumber = regexp.MustCompile(` \((\d+)\)$`)
	quantity     = regexp.MustCompile(`(\d+(?:[.,]\d+)?)(\s*%)?|%`)
	date         = regexp.MustCompile(`(?i)\d+[-./]\d+[-./]\d+|\b` + month + ` \d\d?\b|\b\d\d?(th)?\.? ` + month + `\b`)

	labelWords  = regexp.MustCompile(`^(max(imum|imal\pL*)?|possible|outof|available|full|total|points?|pts|marks?|score|grade)+$`)
	saysMaximum = regexp.MustCompile(`max|possible|outof|available|full|^(total)?(points|pts|marks)$`)
	outOf       = regexp.MustCompile(`(?i)^(?:/|out of|max\pL*\W*)\s*(\d+(?:[.,]\d+)?)(?:\s*\pL+\.?)?$`)
)

const month = `(jan|feb|mar(ch)?|apr|may|june?|july?|aug|sept?|oct|nov|dec|january|february|april|august|(septem|octo|novem|decem)ber)\.?`

// checkMaximum returns an error if the table says that a column's marks are out of anything but most.
func (t *table) checkMaximum(at columns, name string, most int, index *people.Index) error {
	var marks []float64 // those of the students
	var others []sheet.Line
	for _, line := range t.rows {
		if line.Flaw == sheet.InQuotes {
			continue
		}
		if index.Find(t.studentIn(line)) == nil {
			others = append(others, line)
		} else if points, ok := numberIn(line.Cell(at.points)); ok {
			marks = append(marks, points)
		}
	}
	heading, top := t.headings.Cell(at.points), slices.Max(append(marks, 0))
	differs := func(stated float64) bool { return stated != 0 && stated != float64(most) } // Canvas has 0 for extra credit
	refuse := func(evidence string) error {
		return fmt.Errorf("the column %q isn't out of %d%s, which are the points for %s in %s: correct one of them",
			heading, most, evidence, name, settings.File)
	}
	if slices.ContainsFunc(t.maximaInHeading(at.points, most), differs) {
		return refuse("")
	}
	for i, other := range t.headings.Cells {
		if slices.ContainsFunc(t.maximaInColumn(i, at.points, top), differs) {
			return refuse(fmt.Sprintf(" (see the column %q)", other))
		}
	}
	for _, line := range others {
		if differs(t.maximumInRow(line, at.points, top, most)) {
			return refuse(fmt.Sprintf(" (see line %d)", line.Number))
		}
	}
	return nil
}

// isInCanvas reports whether a column is an assignment in Canvas's gradebook, and not one that the staff have added.
func (t *table) isInCanvas(column, most int) bool {
	id := canvasNumber.FindStringSubmatch(t.headings.Cell(column))
	if !t.IsGradebook || id == nil {
		return false
	}
	if i := slices.IndexFunc(t.rows, people.IsPointsPossible); i >= 0 {
		return t.rows[i].Cell(column) != ""
	}
	return id[1] != fmt.Sprint(most)
}

// maximaInHeading returns the numbers after the name in a heading, apart from dates, weights and Canvas's number.
func (t *table) maximaInHeading(column, most int) (all []float64) {
	heading := t.headings.Cell(column)
	if t.isInCanvas(column, most) {
		heading = canvasNumber.ReplaceAllString(heading, "")
	}
	for _, found := range quantity.FindAllStringSubmatch(date.ReplaceAllString(suffix.FindString(heading), ""), -1) {
		switch n, _ := numberIn(found[1]); {
		case found[0] == "%":
			all = append(all, 100)
		case n == 100, found[2] == "" && (n <= largestMaximum || most > largestMaximum):
			all = append(all, n)
		}
	}
	return all
}

// maximaInColumn returns the numbers in a column if it holds the maximum for another one, whose highest mark is top. Its
// heading may say so. Otherwise it must name the work, and give everybody the same number above their marks.
func (t *table) maximaInColumn(i, column int, top float64) (all []float64) {
	if i == column || t.Uses(i) {
		return nil
	}
	owner, rest := t.ownerOf(i)
	isLabelled := isMaximumLabel(rest) && !isUnit(rest)
	if owner != column && (owner >= 0 || !isLabelled || t.neighbourOf(i) != column) {
		return nil
	}
	isAboveMarks := false
	for _, line := range t.rows {
		mark, hasMark := numberIn(line.Cell(column))
		n, ok := numberIn(line.Cell(i))
		if _, isStudent := t.Row(line); !isStudent || line.Flaw != "" {
			continue
		} else if ok {
			all = append(all, n)
			isAboveMarks = isAboveMarks || hasMark && n > mark
		} else if hasMark && !isLabelled {
			return nil
		}
	}
	isConstant := len(all) > 1 && slices.Min(all) == slices.Max(all)
	if isLabelled || isConstant && isAboveMarks && all[0] >= top && !hasDigit(rest) && !isWeight(rest) {
		return all
	}
	return nil
}

// ownerOf returns the column whose heading is part of a longer one, as "Midterm" is of "Midterm - Max Points", or -1. It
// also returns the key of the remaining words.
func (t *table) ownerOf(i int) (owner int, rest string) {
	key := keyOf(t.headings.Cell(i))
	owner, rest = -1, key
	for j, heading := range t.headings.Cells {
		other := keyOf(heading)
		for _, left := range []string{strings.TrimPrefix(key, other), strings.TrimSuffix(key, other)} {
			if left != "" && len(left) < len(rest) && !labelWords.MatchString(other) {
				owner, rest = j, left
			}
		}
	}
	return owner, rest
}

// neighbourOf returns the column of numbers that a heading such as "Max Points" is about: the nearest on its left, or else
// on its right.
func (t *table) neighbourOf(i int) int {
	hasNumbers := func(j int) bool {
		isNumber := func(line sheet.Line) bool { return number.MatchString(line.Cell(j)) }
		return !t.Uses(j) && !t.isText(j) && slices.ContainsFunc(t.rows, isNumber)
	}
	for j := i - 1; j >= 0; j-- {
		if hasNumbers(j) {
			return j
		}
	}
	return i + 1
}

// maximumInRow returns the maximum that a row without a student states, or 0. top is the column's highest mark.
func (t *table) maximumInRow(line sheet.Line, column int, top float64, most int) float64 {
	if found := outOf.FindStringSubmatch(line.Cell(column)); found != nil {
		n, _ := numberIn(found[1])
		return n
	}
	first, _, _ := strings.Cut(line.Cell(column), " ") // a unit may follow
	n, _ := numberIn(first)
	label := ""
	if line.First() < column {
		label = settings.MarkKey(line.Cell(line.First()))
	}
	isOnTop := !slices.ContainsFunc(t.rows, func(above sheet.Line) bool {
		_, hasMark := numberIn(above.Cell(column))
		return t.headings.Number < above.Number && above.Number < line.Number && (hasMark || hasIdentifier(t.studentIn(above)))
	})
	switch {
	case label == "max" || label == "maximum": // it may be the highest mark, or a student called Max
		if n > top || isOnTop && n == top {
			return n
		}
	case isMaximumLabel(label):
		return n
	case isOnTop && n >= top && n <= largestMaximum && !isWeight(label) && (label == "" || n > float64(most) && !hasIdentifier(t.studentIn(line))):
		return n
	}
	return 0
}

// isMaximumLabel reports whether the key of a heading or a label announces a maximum, as "Max. points" does.
func isMaximumLabel(key string) bool {
	return labelWords.MatchString(key) && saysMaximum.MatchString(key)
}

// hasIdentifier reports whether a row has an address or a number, which a label lacks.
func hasIdentifier(row people.Row) bool {
	return slices.ContainsFunc([]string{row.Who, row.Email, row.Login, row.Number}, sheet.IsIdentifier)
}

// isUnit reports whether a key is a word such as "points", which heads a column of marks as often as one of maxima.
func isUnit(key string) bool {
	return slices.Contains([]string{"points", "pts", "marks"}, strings.TrimPrefix(key, "total"))
}

func isWeight(key string) bool { return strings.Contains(key, "weight") }

func hasDigit(text string) bool { return strings.ContainsAny(text, "0123456789") }
