package people

import (
	"regexp"
	"strings"
)

// assignment matches the heading of an assignment in Canvas's gradebook: its title and its number.
var assignment = regexp.MustCompile(`^(.*) \(\d+\)$`)

// pointsPossible begins the row with the points of each assignment, in the form of function letters.
const pointsPossible = "pointspossible"

// Scores returns the cells of an assignment in Canvas's gradebook, by the lines of the rows. The assignment is the
// only one with the first of the titles that any has, or else the only one that begins with such a title. Scores
// returns nil if there is none.
func (l *List) Scores(titles ...string) map[int]string {
	if column := l.columnOf(titles); column >= 0 {
		return l.cells(column)
	}
	return nil
}

// Assignment returns the heading and the "Points Possible" of the assignment that [List.Scores] selects. The heading
// is "" if there is no such assignment, and the points are 0 if they are not known.
func (l *List) Assignment(titles ...string) (heading string, points float64) {
	column := l.columnOf(titles)
	if column < 0 {
		return "", 0
	}
	for _, r := range l.table.rows {
		if number, ok := readNumber(r.cell(column)); ok && letters(r.cell(0)) == pointsPossible {
			points = number
		}
	}
	return l.table.heads.cell(column), points
}

// columnOf returns the index of the assignment with one of the titles, or -1.
func (l *List) columnOf(titles []string) int {
	if !l.Gradebook {
		return -1
	}
	for _, fits := range []func(heading, title string) bool{hasTitle, beginsWithTitle} {
		for _, title := range titles {
			var found []int
			for i := range l.table.heads.cells {
				if fits(l.table.heads.cell(i), title) {
					found = append(found, i)
				}
			}
			if len(found) == 1 {
				return found[0]
			}
		}
	}
	return -1
}

func hasTitle(heading, title string) bool {
	short := assignment.ReplaceAllString(heading, "$1")
	return letters(heading) == letters(title) || letters(short) == letters(title)
}

// beginsWithTitle reports whether the first words of an assignment are a title. "Lab 10" does not begin with "Lab 1".
func beginsWithTitle(heading, title string) bool {
	if !assignment.MatchString(heading) {
		return false
	}
	beginning := ""
	for word := range strings.FieldsFuncSeq(heading, func(r rune) bool { return letters(string(r)) == "" }) {
		if beginning += letters(word); beginning == letters(title) {
			return true
		}
	}
	return false
}

// LastCells returns the cells of the last column, by the lines of the rows.
func (l *List) LastCells() map[int]string {
	if l.table == nil {
		return nil
	}
	return l.cells(len(l.table.heads.cells) - 1)
}

func (l *List) cells(column int) map[int]string {
	cells := make(map[int]string)
	for _, r := range l.table.rows {
		cells[r.line] = r.cell(column)
	}
	return cells
}
