package marksheet

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"distlabs/grader/internal/sheet"
	"distlabs/grader/marks/settings"
	"distlabs/grader/people"
)

// A file holds the lines of one sheet. It may have several tables, below or beside each other.
type file struct {
	path      string
	lines     []sheet.Line
	separator rune
}

// A table is a line of headings with its rows. Its cells begin at the column offset of the file.
type table struct {
	*file
	people.Header
	headings sheet.Line
	rows     []sheet.Line // including the titles above the file's first headings
	offset   int
	isLast   bool // there is no table to its right

	// doubt says why the rows may have other headings, or is "".
	doubt string

	texts map[int]bool // the results of isText so far
}

// tables finds the file's tables. A student's row is never taken for headings, so it needs the class's index. name is the
// work that the caller looks for, or "".
func (f *file) tables(index *people.Index, name string) (all []*table) {
	var current []*table // those beside each other
	var titles []sheet.Line
	for i, line := range f.lines {
		isStudent := func(t *table) bool { return index.Find(t.studentIn(t.cut(line))) != nil }
		switch {
		case line.Flaw == sheet.InQuotes:
		case line.IsHeadings, mayBeHeadings(line, current, name) && !slices.ContainsFunc(current, isStudent):
			current = f.tablesUnder(line, current)
			all = append(all, current...)
			for _, t := range current {
				for _, title := range titles {
					t.rows = append(t.rows, t.cut(title))
				}
			}
			titles = nil
			continue
		case f.followsGap(i) && !slices.ContainsFunc(current, isStudent):
			for j, t := range current {
				if at, _ := t.columnsFor(name); hasWord(t.cut(line).Cell(at.points)) {
					current[j] = new(*t)
					current[j].rows = nil
					current[j].doubt = fmt.Sprintf("line %d seems to start a second table, so repeat the headings there", line.Number)
					all = append(all, current[j])
				}
			}
		}
		if current == nil {
			titles = append(titles, line)
		}
		for _, t := range current {
			row := t.cut(line)
			if row.Flaw == sheet.AboveHeadings || row.Flaw == sheet.OtherTable { // it has its own headings
				row.Flaw = ""
			}
			t.rows = append(t.rows, row)
		}
	}
	return all
}

// followsGap reports whether there is an empty line above a line, or above its title.
func (f *file) followsGap(i int) bool {
	for ; i > 0; i-- {
		if above := f.lines[i-1]; above.Number+1 < f.lines[i].Number {
			return true
		} else if len(filledIn(above)) > 1 {
			break
		}
	}
	return false
}

// mayBeHeadings reports whether a line has a heading for the students, or repeats a heading from the tables above it.
func mayBeHeadings(line sheet.Line, above []*table, name string) bool {
	words := slices.DeleteFunc(filledIn(line), func(cell string) bool { return !hasWord(cell) })
	if slices.ContainsFunc(words, func(cell string) bool { return strings.Contains(cell, "@") }) {
		return false
	}
	identifies := people.HeaderOf(line.Cells).Identifies()
	if above == nil {
		return identifies && len(words) > 1 && slices.ContainsFunc(words, func(cell string) bool { return isHeadingOf(name, cell) })
	}
	isRepeated := func(cell string) bool {
		hasIt := func(t *table) bool {
			return slices.ContainsFunc(t.headings.Cells, func(heading string) bool { return keyOf(heading) == keyOf(cell) })
		}
		return isHeadingOf(name, cell) || !people.IsHeading(cell) && keyOf(cell) != "" && slices.ContainsFunc(above, hasIt)
	}
	isRole := line.First() < slices.IndexFunc(line.Cells, func(cell string) bool { return settings.MarkKey(cell) == "student" })
	isTitle := len(words) == 1 && line.First() == above[0].offset
	return identifies && !isRole && len(words) > 1 || !isTitle && slices.ContainsFunc(words, isRepeated)
}

// tablesUnder returns the tables that a line of headings starts. If it has no heading for the students, they are in the
// same columns as above.
func (f *file) tablesUnder(line sheet.Line, above []*table) (all []*table) {
	if !people.HeaderOf(line.Cells).Identifies() {
		for _, t := range above {
			all = append(all, &table{file: f, Header: t.Header, headings: t.cut(line), offset: t.offset, isLast: t.isLast})
		}
		return all
	}
	for start := 0; start < len(line.Cells); {
		end := start + widthOfFirst(line.Cells[start:])
		t := &table{file: f, offset: start, isLast: end == len(line.Cells)}
		t.headings.Cells = line.Cells[start:end] // cut needs the width
		t.headings = t.cut(line)
		t.Header = people.HeaderOf(t.headings.Cells)
		all = append(all, t)
		start = end
	}
	return all
}

// widthOfFirst returns the number of headings before another table starts. That table has its own column for the students,
// and either follows an empty heading or repeats a heading that the first table already has.
func widthOfFirst(headings []string) int {
	for i := 1; i < len(headings); i++ {
		next := headings[i:]
		next = next[:max(0, slices.Index(append(slices.Clip(next), ""), ""))]
		isRepeated := people.HeaderOf(headings[i:i+1]).Identifies() && !people.IsHeading(headings[i-1]) &&
			!people.HeaderOf(headings[:i+1]).Uses(i)
		followsGap := headings[i-1] == "" && people.HeaderOf(next).Identifies()
		if (isRepeated || followsGap) && people.HeaderOf(headings[:i]).Identifies() {
			return i
		}
	}
	return len(headings)
}

// cut returns the part of a line that belongs to the table.
func (t *table) cut(line sheet.Line) sheet.Line {
	line.Cells = line.Cells[min(t.offset, len(line.Cells)):]
	if !t.isLast {
		line.Cells = line.Cells[:min(len(t.headings.Cells), len(line.Cells))]
	}
	return line
}

// studentIn returns only the cells that identify a row's student. One sheet serves the whole term, so its pairs and its
// participant numbers may be those of another assignment.
func (t *table) studentIn(line sheet.Line) people.Row {
	row, _ := t.Row(line)
	student := people.Row{Person: row.AcrossAssignments(), Who: row.Who, Line: line.Number}
	if student.String() == "" { // as in an anonymous worksheet
		student.Person = row.Person
	}
	return student
}

// where names a line for the staff.
func (f *file) where(line sheet.Line) string {
	return fmt.Sprintf("%s, line %d", filepath.Base(f.path), line.Number)
}

func filledIn(line sheet.Line) []string {
	return slices.DeleteFunc(slices.Clone(line.Cells), func(cell string) bool { return cell == "" })
}
