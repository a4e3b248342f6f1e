package people

import (
	"bytes"
	"encoding/csv"
	"maps"
	"slices"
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
	text := bytes.NewBufferString("\ufeff") // for spreadsheets
	w := csv.NewWriter(text)
	w.Comma = t.separator
	for _, r := range slices.Concat(t.titles, []record{t.heads}, t.rows) {
		cells := slices.Clone(r.cells)
		if name := handIns[r.line]; name != "" {
			for len(cells) <= at {
				cells = append(cells, "")
			}
			cells[at] = name
		}
		if err := w.Write(cells); err != nil {
			return nil, err
		}
	}
	w.Flush()
	return text.Bytes(), w.Error()
}
