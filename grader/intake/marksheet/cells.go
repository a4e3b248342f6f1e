package marksheet

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"distlabs/grader/internal/sheet"
	"distlabs/grader/marks/settings"
)

// columns holds the indexes of a mark and of its comment. Each is -1 if the file lacks it.
type columns struct {
	points, comment int
	width           int // the number of headings
}

var (
	// suffix matches what may follow the name in a heading: the maximum, a unit, or Canvas's number for the assignment.
	suffix = regexp.MustCompile(`(?i)\s*([(\[][^()\[\]]*(\d|%|points|pts)[^()\[\]]*[)\]]|(/|out of)\s*\d+|%)\s*$`)

	statedMaximum = regexp.MustCompile(`(?i)(?:/|out of|max\pL*\W*)\s*(\d+)|(\d+)\s*(?:points|pts)`)
)

// columnsFor finds the columns for the work with a name.
func (t *table) columnsFor(name string, most int) (columns, error) {
	key := settings.MarkKey(name)
	var points, comments []int
	for i, c := range t.Columns {
		switch heading := settings.MarkKey(c.Heading); {
		case heading == key+"comment", heading == key+"comments": // a suffix could say "private"
			comments = append(comments, i)
		case settings.MarkKey(suffix.ReplaceAllString(c.Heading, "")) == key:
			points = append(points, i)
		}
	}
	if len(points) > 1 || len(comments) > 1 {
		return columns{}, fmt.Errorf("several columns match %s or its comment: rename all but one", name)
	}
	at := columns{points: append(points, -1)[0], comment: append(comments, -1)[0], width: len(t.Columns)}
	if heading := t.Column(at.points).Heading; t.hasOtherScale(heading, most) {
		return at, fmt.Errorf("the column %q isn't out of %d, which are the points for %s in %s: correct one of them",
			heading, most, name, settings.File)
	}
	return at, nil
}

// hasOtherScale reports whether a column says that its marks are out of another maximum.
func (t *table) hasOtherScale(heading string, most int) bool {
	end := suffix.FindString(heading)
	if m := statedMaximum.FindStringSubmatch(end); m != nil {
		return m[1]+m[2] != strconv.Itoa(most)
	}
	if t.list.Gradebook && end != "" {
		_, possible := t.list.AssignmentNamed(heading)
		return possible > 0 && possible != float64(most)
	}
	return strings.TrimSpace(strings.Trim(end, " ()[]")) == "%" && most != 100
}

var (
	number    = regexp.MustCompile(`^(\d{1,6}(?:[.,]\d+)?)(?:\s*/\s*(\d+))?$`)
	thousands = regexp.MustCompile(`^[1-9]\d{0,2}[.,]\d{3}$`)
	digits    = regexp.MustCompile(`^\d+$`)
)

// markIn returns the mark in a row.
func markIn(line sheet.Line, at columns, most int) Mark {
	cell := line.Cell(at.points)
	comment := tidyComment(line.Cell(at.comment))
	switch {
	case cell == "":
		return Mark{Comment: comment}
	case line.Flaw != "":
		return Mark{Problem: string(line.Flaw)}
	case hasSlipped(line, at):
		return Mark{Problem: "a comma seems to have split a cell, so put any cell with a comma in quotation marks"}
	case strings.EqualFold(cell, "EX"), strings.EqualFold(cell, "excused"):
		return Mark{IsGiven: true, IsExcused: true, Comment: comment}
	}
	found := number.FindStringSubmatch(cell)
	if found != nil && (found[2] == "" || found[2] == strconv.Itoa(most)) && (most < 1000 || !thousands.MatchString(found[1])) {
		points, _ := strconv.ParseFloat(strings.Replace(found[1], ",", ".", 1), 64) // the pattern has checked it
		if points <= float64(most) {
			return Mark{IsGiven: true, Points: points, Comment: comment}
		}
	}
	return Mark{Problem: fmt.Sprintf("%.40q is not a number from 0 to %d", cell, most)}
}

// tidyComment removes the surplus spaces from a comment, but keeps its line breaks.
func tidyComment(cell string) string {
	lines := strings.Split(strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(cell), "\n")
	for i, line := range lines {
		lines[i] = strings.Join(strings.Fields(line), " ")
	}
	return strings.Join(lines, "\n")
}

// hasSlipped reports whether a row's cells may not line up with the headings, as when 7,5 was typed without quotation
// marks. One more separator at the end of the row is harmless.
func hasSlipped(line sheet.Line, at columns) bool {
	if at.comment == at.points+1 && digits.MatchString(line.Cell(at.comment)) {
		return true
	}
	isBeforeDigits := func(i int) bool { return digits.MatchString(line.Cell(i)) && digits.MatchString(line.Cell(i+1)) }
	for i := range at.points + 1 {
		if line.IsTooLong && isBeforeDigits(i) {
			return true
		}
	}
	return line.IsTooLong && slices.ContainsFunc(line.Cells[min(at.width, len(line.Cells)):], func(cell string) bool { return cell != "" })
}
