package record

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"distlabs/grader/internal/format"
	"distlabs/grader/internal/sheet"
)

// One column or title can make many rows of the extensions file unclear, but the staff are asked about it only once.

// conditions returns each unclear column and title, without a cell.
func (d Unsettled) conditions() (all []sheet.Condition) {
	for _, e := range d.Extensions {
		for _, c := range e.Conditions {
			if c = sourceOf(c); !slices.Contains(all, c) {
				all = append(all, c)
			}
		}
	}
	slices.SortFunc(all, func(a, b sheet.Condition) int { return cmp.Or(cmp.Compare(a.Kind, b.Kind), a.At-b.At) })
	return all
}

// sourceOf returns what the conditions in one column have in common.
func sourceOf(c sheet.Condition) sheet.Condition {
	c.Cell = ""
	c.OtherLine = 0
	c.Length = ""
	return c
}

// DescribeConditions returns a message for each unclear column and title.
func (d Unsettled) DescribeConditions() (messages []string) {
	for _, c := range d.conditions() {
		var text string
		switch values, rows := d.valuesOf(c); c.Kind {
		case sheet.BlockTitle:
			text = fmt.Sprintf("%s, so the grader can't tell which extensions count", c)
		case sheet.RequestTime:
			text = fmt.Sprintf("column %s may show when a form was filled in rather than when the work was submitted, "+
				"so the grader didn't use %s", c.Name(), values)
		case sheet.Contradiction:
			text = fmt.Sprintf("the grader didn't apply %d %s, because column %s has %s, which suggests a refusal or "+
				"another lab", rows, format.Plural(rows, "extension"), c.Name(), values)
		case sheet.AfterNext:
			text = fmt.Sprintf("the grader didn't apply %d %s, because column %s has %s, which is after the next deadline "+
				"in course.yaml", rows, format.Plural(rows, "extension"), c.Name(), values)
		case sheet.SecondDeadline:
			text = fmt.Sprintf("the grader didn't apply %d %s, because column %q doesn't agree with column %s, which has %s",
				rows, format.Plural(rows, "extension"), c.Main, c.Name(), values)
		default:
			text = fmt.Sprintf("the grader didn't apply %d %s, because it doesn't understand column %s, which has %s",
				rows, format.Plural(rows, "extension"), c.Name(), values)
		}
		messages = append(messages, text)
	}
	return messages
}

// valuesOf lists a column's unclear values with their lines, and counts the affected rows.
func (d Unsettled) valuesOf(column sheet.Condition) (list string, rows int) {
	var values []string
	lines := make(map[string][]string) // by value
	for _, e := range d.Extensions {
		for _, c := range e.Conditions {
			if sourceOf(c) != column {
				continue
			}
			if lines[c.Value()] == nil {
				values = append(values, c.Value())
			}
			if line := strconv.Itoa(cmp.Or(c.OtherLine, e.Line)); !slices.Contains(lines[c.Value()], line) {
				lines[c.Value()] = append(lines[c.Value()], line)
			}
			rows++
		}
	}
	for i, value := range values {
		values[i] = fmt.Sprintf("%s (%s %s)", value, format.Plural(len(lines[value]), "line"), format.List(lines[value], 8))
	}
	return format.List(values, 8), rows
}

// AdviceOnConditions describes the one edit that settles all unclear columns and titles.
func (d Unsettled) AdviceOnConditions() string {
	names := make(map[sheet.ConditionKind][]string)
	var main string
	for _, c := range d.conditions() {
		names[c.Kind] = append(names[c.Kind], c.Name())
		main = cmp.Or(main, c.Main)
	}
	columns, titles := names[sheet.OtherColumn], names[sheet.BlockTitle]

	var steps []string
	if len(d.conditions()) > len(names[sheet.RequestTime]) {
		steps = d.adviceOnRows()
	}
	if len(columns) == 1 {
		steps = append(steps, "Then delete "+nameColumns(columns)+` or rename it "notes"`)
	} else if columns != nil {
		steps = append(steps, "Then delete "+nameColumns(columns)+` or rename each one "notes"`)
	}
	if timed := names[sheet.ColumnWithTimes]; timed != nil { // a time in a note could raise another question
		steps = append(steps, fmt.Sprintf(`If a value in %s should count, move it to %q, "handed in" or "commit"`,
			nameColumns(timed), main), "Then delete "+nameColumns(timed))
	}
	for _, name := range names[sheet.SecondDeadline] {
		steps = append(steps, fmt.Sprintf("Enter each extension that you granted under both %q and %s", main, name))
	}
	if names[sheet.Contradiction] != nil {
		steps = append(steps, "If an extension counts despite its note, clear the note")
	}
	if names[sheet.AfterNext] != nil {
		steps = append(steps, `If an extension really ends after the next deadline, write it as a length, such as "16 days"`)
	}
	if titles != nil {
		steps = append(steps, fmt.Sprintf("Also delete the %s with %s", format.Plural(len(titles), "line"),
			strings.Join(titles, ", ")))
	}
	for _, name := range names[sheet.RequestTime] {
		steps = append(steps, fmt.Sprintf(`Rename column %s to "timestamp" if it is the time of the request, or to `+
			`"handed in" if it is the time of the work`, name))
	}
	return strings.Join(append(steps, "After that, grade again"), ". ")
}

// adviceOnRows says how to remove the extensions that don't count.
func (d Unsettled) adviceOnRows() []string {
	steps := []string{"Delete the rows that don't count, such as refused requests and extensions for other labs"}
	mayBeRevoked := func(e Extension) bool {
		return slices.ContainsFunc(e.Conditions, func(c sheet.Condition) bool { return c.OtherLine != 0 })
	}
	if slices.ContainsFunc(d.Extensions, mayBeRevoked) {
		steps = append(steps, "If an extension was revoked, also delete the row that approved it")
	}
	if slices.ContainsFunc(d.Extensions, func(e Extension) bool { return e.HasTimeOrCommit }) {
		steps = append(steps, "If such a row has a submission time or a commit for this lab, keep the row and clear "+
			"only its extension")
	}
	return steps
}

func nameColumns(names []string) string {
	return format.Plural(len(names), "column") + " " + strings.Join(names, ", ")
}
