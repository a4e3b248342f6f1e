package marksheet

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"distlabs/grader/internal/sheet"
	"distlabs/grader/marks/settings"
)

// columns holds the indexes of a mark and of its comment. Each is -1 if the table lacks it.
type columns struct{ points, comment int }

// suffix matches what may follow the name in a heading: the maximum, a weight, a unit, or Canvas's number for the assignment.
var suffix = regexp.MustCompile(`(?i)(\s*([(\[][^()\[\]]*(\d|%|points|pts)[^()\[\]]*[)\]]|(/|out of)\s*\d+([.,]\d+)?|%))+\s*$`)

// keyOf returns the key of the name in a heading.
func keyOf(heading string) string { return settings.MarkKey(suffix.ReplaceAllString(heading, "")) }

// isHeadingOf reports whether a heading names some work.
func isHeadingOf(name, heading string) bool {
	return name != "" && keyOf(heading) == settings.MarkKey(name)
}

// columnsFor finds the columns for the work with a name.
func (t *table) columnsFor(name string) (columns, error) {
	key := settings.MarkKey(name)
	var points, comments []int
	for i, heading := range t.headings.Cells {
		switch whole := settings.MarkKey(heading); {
		case whole == key+"comment", whole == key+"comments": // a suffix could say "private"
			comments = append(comments, i)
		case isHeadingOf(name, heading):
			points = append(points, i)
		}
	}
	at := columns{points: append(points, -1)[0], comment: append(comments, -1)[0]}
	if len(points) > 1 || len(comments) > 1 {
		return at, fmt.Errorf("several columns match %s or its comment: rename all but one", name)
	}
	return at, nil
}

var (
	number    = regexp.MustCompile(`^(\d{1,6}(?:[.,]\d+)?)(?:\s*/\s*(\d+))?$`)
	thousands = regexp.MustCompile(`^[1-9]\d{0,2}[.,]\d{3}$`)
	digits    = regexp.MustCompile(`^\d+$`)
	decimals  = regexp.MustCompile(`^([1-9]|0[1-9]|[1-9]\d)$`)
	quarters  = regexp.MustCompile(`^(25|50?|75)$`)

	// failedLookup matches what a formula shows if it finds an empty cell, or none.
	failedLookup = regexp.MustCompile(`^(0([.,]0+)?|#[\p{Lu}/0¡¿!?]+|Err:\d+)$`)
)

// numberIn returns the number in a cell, which may have a decimal comma.
func numberIn(cell string) (_ float64, ok bool) {
	if found := number.FindStringSubmatch(cell); found == nil || found[2] != "" {
		return 0, false
	}
	n, err := strconv.ParseFloat(strings.Replace(cell, ",", ".", 1), 64)
	return n, err == nil
}

func isExcuse(cell string) bool {
	return strings.EqualFold(cell, "EX") || strings.EqualFold(cell, "excused")
}

// hasWord reports whether a cell has text that wouldn't be in a column of marks.
func hasWord(cell string) bool {
	return strings.ContainsFunc(cell, unicode.IsLetter) && !isExcuse(cell) && !failedLookup.MatchString(cell)
}

// commentIn returns a comment without repeated spaces. It keeps the line breaks.
func commentIn(cell string) string {
	if failedLookup.MatchString(cell) {
		return ""
	}
	var lines []string
	for line := range strings.Lines(cell) {
		lines = append(lines, strings.Join(strings.Fields(line), " "))
	}
	return strings.Join(lines, "\n")
}

// markIn returns the mark in a row.
func (t *table) markIn(line sheet.Line, at columns, most int) Mark {
	cell, comment := line.Cell(at.points), commentIn(line.Cell(at.comment))
	switch {
	case cell == "":
		return Mark{Comment: comment}
	case t.doubt != "":
		return Mark{Problem: t.doubt}
	case line.Flaw != "":
		return Mark{Problem: string(line.Flaw)}
	case t.hasSlipped(line, at):
		return Mark{Problem: "a comma seems to have split a cell, so put any cell with a comma in quotation marks"}
	case t.mayHaveSpilled(line, at):
		return Mark{Problem: "two cells may be one mark with a decimal comma, so write it with a point, " +
			"or give all rows the same number of commas"}
	case isExcuse(cell):
		return Mark{IsGiven: true, IsExcused: true, Comment: comment}
	}
	found := number.FindStringSubmatch(cell)
	if found != nil && (found[2] == "" || found[2] == strconv.Itoa(most)) && (most < 1000 || !thousands.MatchString(found[1])) {
		if points, _ := numberIn(found[1]); points <= float64(most) {
			return Mark{IsGiven: true, Points: points, Comment: comment}
		}
	}
	return Mark{Problem: fmt.Sprintf("%.40q is not a number from 0 to %d", cell, most)}
}

// hasSlipped reports whether a row's cells may not line up with the headings, as when 7,5 was typed without quotation
// marks. The row is then too long, or has pushed a number into a column for text. One more separator at the end of the row
// is harmless.
func (t *table) hasSlipped(line sheet.Line, at columns) bool {
	isTooLong := line.Fields > t.headings.Fields
	isSplitAt := func(i int) bool { return digits.MatchString(line.Cell(i)) && digits.MatchString(line.Cell(i+1)) }
	mayBeSplit := false
	for i := range at.points + 1 {
		if isTooLong && isSplitAt(i) {
			return true
		}
		mayBeSplit = mayBeSplit || !t.Uses(i) && isSplitAt(i) && decimals.MatchString(line.Cell(i+1))
	}
	for i := at.points + 1; i < len(line.Cells); i++ {
		_, isNumber := numberIn(line.Cells[i])
		isUnheaded := t.headings.Cell(i) == "" && i == at.points+1 && isSplitAt(at.points)
		isStray := mayBeSplit && t.separator == ',' && isNumber && !failedLookup.MatchString(line.Cells[i]) && (isUnheaded || t.isText(i))
		if isStray || isTooLong && i >= len(t.headings.Cells) && line.Cells[i] != "" {
			return true
		}
	}
	return false
}

// mayHaveSpilled reports whether 7,5 may have filled a column for later work. In a sheet that was typed by hand, the other
// rows end before that column, and each row that reaches it has half or a quarter of a point after the same cell.
func (t *table) mayHaveSpilled(line sheet.Line, at columns) bool {
	if t.separator != ',' {
		return false
	}
	for i := range at.points + 1 {
		isSplit := func(row sheet.Line) bool {
			return digits.MatchString(row.Cell(i)) && quarters.MatchString(row.Cell(i+1))
		}
		isShorter := func(row sheet.Line) bool { return row.Fields < line.Fields && number.MatchString(row.Cell(i)) }
		needsColumn := func(row sheet.Line) bool { return row.Fields >= line.Fields && !isSplit(row) }
		if !t.Uses(i) && isSplit(line) && !slices.ContainsFunc(t.rows, needsColumn) && slices.ContainsFunc(t.rows, isShorter) {
			return true
		}
	}
	return false
}

// isText reports whether a column is for text, judging by its heading or else by its cells.
func (t *table) isText(column int) bool {
	if known, ok := t.texts[column]; ok {
		return known
	}
	words, numbers := 0, 0
	for _, line := range t.rows {
		if cell := line.Cell(column); line.Flaw == "" && hasWord(cell) {
			words++
		} else if number.MatchString(cell) {
			numbers++
		}
	}
	heading := t.headings.Cell(column)
	isNote := sheet.KindOf(heading) == sheet.Note && !t.Uses(column) && !hasDigit(suffix.FindString(heading)) ||
		strings.HasSuffix(strings.TrimSuffix(settings.MarkKey(heading), "s"), "comment")
	if t.texts == nil {
		t.texts = make(map[int]bool)
	}
	t.texts[column] = isNote || words >= max(numbers, 1) && slices.ContainsFunc(t.rows, func(line sheet.Line) bool {
		return hasWord(line.Cell(column)) && !standsForMark.MatchString(line.Cell(column))
	})
	return t.texts[column]
}

// standsForMark matches the words that people write among marks.
var standsForMark = regexp.MustCompile(`(?i)^(abs(ent)?|missing|missed|sick|ill|n/?a|tbd|todo|pending|late|inc(omplete)?)$`)
