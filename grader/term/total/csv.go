package total

import (
	"bytes"
	"encoding/csv"
	"io"
	"slices"
	"strconv"

	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/term"
)

// identifiers are the headings of the columns that identify a student, besides the first column.
var identifiers = []string{"name", "sid", "login", "email", "canvas_id"}

// Write writes the rows as CSV. The cell of a value that is not known is empty. The columns with identifiers use the
// same headings as a roster. The added columns come last.
func Write(w io.Writer, t *term.Term, rows []*Row, added Added) error {
	head := []string{"student", "percent"}
	var maximums []int
	for _, lab := range t.Labs {
		head = append(head, lab.Dir, lab.Dir+" max")
		maximums = append(maximums, lab.Max())
	}
	for _, work := range t.Marked {
		head = append(head, work.Name, work.Name+" max")
		maximums = append(maximums, work.Points)
	}
	table := [][]string{slices.Concat(head, []string{"notes"}, identifiers)}
	for _, row := range rows {
		cells := []string{format.Cell(row.Name), ""}
		if row.Grade != nil {
			cells[1] = strconv.FormatFloat(*row.Grade, 'f', 2, 64)
		}
		for i, most := range maximums {
			points := ""
			if row.Points[i] != nil {
				points = strconv.FormatFloat(marks.Round(*row.Points[i]), 'f', -1, 64)
			}
			cells = append(cells, points, strconv.Itoa(most))
		}
		p := row.Person
		for _, text := range []string{row.Note(), p.Name, p.Number, p.Login, p.Email, p.Canvas} {
			cells = append(cells, format.Cell(text))
		}
		table = append(table, cells)
	}
	return csv.NewWriter(w).WriteAll(added.appendTo(table))
}

// IsOutput reports whether a file's text begins like one that [Write] has written.
func IsOutput(text []byte) bool {
	return bytes.HasPrefix(bytes.TrimPrefix(text, []byte("\ufeff")), []byte("student,percent,"))
}
