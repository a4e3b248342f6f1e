package people

import (
	"bytes"
	"encoding/csv"
	"maps"
	"regexp"
	"slices"
	"strings"

	"distlabs/grader/internal/format"
	"distlabs/grader/internal/sheet"
)

// WithHandIns returns the contents of the list at path with submissions filled into the column hand_in, which
// it adds if necessary. handIns maps line numbers to the names of submissions. The result is in UTF-8.
func WithHandIns(path string, handIns map[int]string) ([]byte, error) {
	t, err := readTable(path)
	if err != nil {
		return nil, err
	}
	columns, _ := meanings(t.heads.cells)
	at := columns[handIn]
	if at < 0 {
		at = t.width()
		handIns = maps.Clone(handIns)
		handIns[t.heads.line] = "hand_in"
	}
	var rows [][]string
	for _, r := range slices.Concat(t.titles, []record{t.heads}, t.rows) {
		for i, cell := range r.cells {
			if format.IsFormula(cell) && !sheet.IsNone(cell) && !textAsFormula.MatchString(cell) {
				r.cells[i] = cellFor(r.cell(i))
			}
		}
		if name := handIns[r.line]; name != "" {
			for len(r.cells) <= at {
				r.cells = append(r.cells, "")
			}
			r.cells[at] = cellFor(name)
		}
		rows = append(rows, r.cells)
	}
	text := bytes.NewBufferString("\ufeff") // for spreadsheets
	w := csv.NewWriter(text)
	w.Comma = t.separator
	err = w.WriteAll(rows)
	return text.Bytes(), err
}

// textAsFormula matches a cell such as ="0012345", which only keeps a spreadsheet from changing the text.
var textAsFormula = regexp.MustCompile(`^="[^"]*"$`)

// cellFor returns a cell that a spreadsheet takes for text, and that [record.cell] reads back as the same text.
func cellFor(text string) string {
	if r := (record{cells: []string{format.Cell(text)}}); r.cell(0) == strings.ToValidUTF8(text, "\uFFFD") {
		return r.cells[0]
	}
	return "'" + text + "'"
}
