package people

import (
	"regexp"
	"strings"
)

// assignment matches the heading of an assignment in Canvas's gradebook: its title and its number.
var assignment = regexp.MustCompile(`^(.*) \(\d+\)$`)

// Scores returns the cells of an assignment in Canvas's gradebook, by the lines of the rows. The assignment is the
// only one with the first of the titles that any has, or else the only one that begins with such a title. Scores
// returns nil if there is none.
func (l *List) Scores(titles ...string) map[int]string {
	if !l.Gradebook {
		return nil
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
				return l.cells(found[0])
			}
		}
	}
	return nil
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
