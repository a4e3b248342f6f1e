package people

import (
	"cmp"
	"slices"
	"strings"

	"distlabs/grader/internal/sheet"
)

// ReadLines returns the lines of a list as they are in the file, for a caller that looks for several tables in it. The
// headings that [Read] would use have IsHeadings set.
func ReadLines(path string) (lines []sheet.Line, separator rune, err error) {
	t, err := readTable(path)
	if err != nil {
		return nil, 0, err
	}
	for _, r := range t.records() {
		line := sheet.Line{Number: r.line, Flaw: r.flaw, IsHeadings: r.line == t.heads.line, Fields: r.fields}
		for i := range r.cells {
			line.Cells = append(line.Cells, r.cell(i))
		}
		lines = append(append(lines, line), t.quotedLines(r)...)
	}
	return lines, t.separator, nil
}

// records returns all records in the order of the file.
func (t *table) records() []record {
	all := slices.Concat(t.titles, []record{t.heads}, t.rows)
	slices.SortFunc(all, func(a, b record) int { return cmp.Compare(a.line, b.line) })
	return all
}

// quotedLines returns the further lines of a record, as if each were a row.
func (t *table) quotedLines(r record) (lines []sheet.Line) {
	for i, text := range strings.Split(strings.Join(r.cells, string(t.separator)), "\n")[1:] {
		lines = append(lines, sheet.Line{Number: r.line + 1 + i, Cells: sheet.Split(text, t.separator), Flaw: sheet.InQuotes})
	}
	return lines
}

// A Header says which of a table's columns are about the students.
type Header struct {
	IsGradebook bool // the table is an export of Canvas's gradebook

	at [columns]int
}

// HeaderOf returns the header with some headings.
func HeaderOf(headings []string) Header {
	at, _ := meanings(headings)
	return Header{IsGradebook: letters(record{cells: headings}.cell(at[canvas])) == "id", at: at}
}

// Identifies reports whether any column identifies the students.
func (h Header) Identifies() bool { return identifies(h.at) }

// Uses reports whether a column has a meaning in a roster.
func (h Header) Uses(column int) bool { return slices.Contains(h.at[:], column) }

// Row reads a line. isStudent is false for the rows that [Read] skips, such as Canvas's test student.
func (h Header) Row(line sheet.Line) (_ Row, isStudent bool) {
	row, why := rowOf(record{line: line.Number, cells: line.Cells}, h.at)
	return row, why == ""
}

// Cells returns the cells that identify a person, by their columns.
func (h Header) Cells(p Person) map[int]string {
	id := cmp.Or(p.Email, p.Login, p.Number, p.Canvas)
	cells := map[int]string{
		h.at[who]:    cmp.Or(id, p.Name),
		h.at[anyID]:  id,
		h.at[number]: p.Number,
		h.at[login]:  p.Login,
		h.at[email]:  p.Email,
		h.at[canvas]: p.Canvas,
	}
	if h.at[anyID] >= 0 || h.at[canvas] >= 0 { // see rowOf
		cells[h.at[who]] = p.Name
	}
	if h.at[name] >= 0 {
		cells[h.at[name]] = p.Name
	} else {
		cells[h.at[last]] = p.Name
	}
	delete(cells, -1)
	return cells
}

// IsPointsPossible reports whether a line is the one in which Canvas's gradebook lists each assignment's points.
func IsPointsPossible(line sheet.Line) bool { return letters(line.Cell(0)) == pointsPossible }
