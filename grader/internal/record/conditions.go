package record

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"distlabs/grader/internal/sheet"
	"distlabs/grader/say"
)

// One column or title can make many rows of the extensions file unclear, but the staff are asked about it only once.

// conditions returns each unclear column and title, without a cell.
func (d Doubts) conditions() (all []sheet.Condition) {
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
	if c.Kind == sheet.LessTime {
		c.Kind = sheet.OtherColumn
	}
	return c
}

// DescribeConditions returns a message for each unclear column and title.
func (d Doubts) DescribeConditions() (messages []string) {
	for _, c := range d.conditions() {
		var text string
		switch values, rows := d.valuesOf(c); c.Kind {
		case sheet.BlockTitle:
			text = fmt.Sprintf("%s into blocks, so the grader can't tell which extensions count", c)
		case sheet.RequestTime:
			text = fmt.Sprintf("column %s may show when a form was filled in rather than when the work was submitted, "+
				"so the grader didn't use %s", c.Name(), values)
		default:
			text = fmt.Sprintf("the grader didn't apply %d %s, because it doesn't understand column %s, which has %s",
				rows, say.Plural(rows, "extension"), c.Name(), values)
		}
		messages = append(messages, text)
	}
	return messages
}

// valuesOf lists a column's unclear values with their lines, and counts those lines.
func (d Doubts) valuesOf(column sheet.Condition) (list string, rows int) {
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
			lines[c.Value()] = append(lines[c.Value()], strconv.Itoa(e.Line))
			rows++
		}
	}
	for i, value := range values {
		values[i] = fmt.Sprintf("%s (%s %s)", value, say.Plural(len(lines[value]), "line"), firstFew(lines[value]))
	}
	return firstFew(values), rows
}

func firstFew(items []string) string {
	const most = 8
	if len(items) > most {
		return fmt.Sprintf("%s and %d more", strings.Join(items[:most], ", "), len(items)-most)
	}
	return strings.Join(items, ", ")
}

// AdviceOnConditions describes the one edit that settles all unclear columns and titles.
func (d Doubts) AdviceOnConditions() string {
	names := make(map[sheet.ConditionKind][]string)
	for _, c := range d.conditions() {
		names[c.Kind] = append(names[c.Kind], c.Name())
	}
	columns, titles := names[sheet.OtherColumn], names[sheet.BlockTitle]

	var steps []string
	if columns != nil || titles != nil {
		steps = append(steps, "Delete the rows that don't count, such as refused requests and extensions for other labs")
		if slices.ContainsFunc(d.Extensions, func(e Extension) bool { return e.HasTimeOrCommit }) {
			steps = append(steps, "If such a row has a submission time or a commit for this lab, keep the row and clear "+
				"only its extension")
		}
	}
	hasLessTime := func(e Extension) bool { return sheet.HasKind(e.Conditions, sheet.LessTime) }
	deletion := fmt.Sprintf("Then delete %s %s", say.Plural(len(columns), "column"), strings.Join(columns, ", "))
	switch {
	case slices.ContainsFunc(d.Extensions, hasLessTime): // extra time in a note would raise another question
		steps = append(steps, "Where two columns give different extensions, enter the one that you granted in both", deletion)
	case len(columns) == 1:
		steps = append(steps, deletion+` or rename it "notes"`)
	case columns != nil:
		steps = append(steps, deletion+` or rename each one "notes"`)
	}
	if titles != nil {
		steps = append(steps, fmt.Sprintf("Also delete the %s with %s", say.Plural(len(titles), "line"),
			strings.Join(titles, ", ")))
	}
	for _, name := range names[sheet.RequestTime] {
		steps = append(steps, fmt.Sprintf(`Rename column %s to "timestamp" if it is the time of the request, or to `+
			`"handed in" if it is the time of the work`, name))
	}
	return strings.Join(append(steps, "After that, grade again"), ". ")
}
