package total

import (
	"bytes"
	"encoding/csv"
	"slices"
	"strings"

	"distlabs/grader/internal/disk"
)

// Added holds the columns that the staff have added to a file of [Write], such as the points for an oral exam.
type Added struct {
	Headings []string
	rows     []addedRow
}

type addedRow struct {
	who   identity
	cells []string // one for each of the Headings
}

// An identity holds a row's cells in the columns that identify its student, by heading.
type identity map[string]string

func identityIn(head, row []string) identity {
	who := make(identity)
	for _, heading := range append([]string{"student"}, identifiers...) {
		if i := slices.Index(head, heading); i >= 0 && i < len(row) {
			who[heading] = row[i]
		}
	}
	return who
}

// key returns a cell without the leading zeros, which spreadsheets remove.
func (who identity) key(heading string) string { return strings.TrimLeft(who[heading], "'0") }

// AddedColumns returns the columns in a file that [Write] didn't write. names holds all labs and marked work of the
// course, since their weights may have changed.
func AddedColumns(file []byte, names []string) (a Added, err error) {
	r := csv.NewReader(bytes.NewReader(disk.DecodeAny(file)))
	r.FieldsPerRecord = -1
	table, err := r.ReadAll()
	if err != nil || table == nil {
		return a, err
	}
	width := len(slices.MaxFunc(table, func(a, b []string) int { return len(a) - len(b) }))
	for i, row := range table {
		table[i] = append(row, make([]string, width-len(row))...)
	}
	head := table[0]
	ours := append([]string{"student", "percent", "notes"}, identifiers...)
	for _, name := range names {
		if slices.Contains(head, name+" max") {
			ours = append(ours, name, name+" max")
		}
	}
	var columns []int
	for i, heading := range head {
		isOurs := slices.Contains(ours, heading) && slices.Index(head, heading) == i
		if !isOurs && slices.ContainsFunc(table, func(row []string) bool { return row[i] != "" }) {
			columns = append(columns, i)
			a.Headings = append(a.Headings, heading)
		}
	}
	for _, row := range table[1:] {
		old := addedRow{who: identityIn(head, row)}
		for _, i := range columns {
			old.cells = append(old.cells, row[i])
		}
		a.rows = append(a.rows, old)
	}
	return a, nil
}

// appendTo appends the columns to a table whose first row has the headings. If it's not clear whose some cells are, they
// get a separate row at the end, so that they are neither lost nor given to somebody else.
func (a Added) appendTo(table [][]string) [][]string {
	head := table[0]
	var students []identity
	for _, row := range table[1:] {
		students = append(students, identityIn(head, row))
	}
	owners := make([]int, len(a.rows))
	claims := make(map[int]int)
	for i, old := range a.rows {
		owners[i] = -1
		if strings.Join(old.cells, "") != "" {
			owners[i] = old.who.indexIn(students)
			claims[owners[i]]++
		}
	}
	for i := range table {
		table[i] = append(table[i], make([]string, len(a.Headings))...)
	}
	copy(table[0][len(head):], a.Headings)
	for i, old := range a.rows {
		switch owner := owners[i]; {
		case owner >= 0 && claims[owner] == 1:
			copy(table[1+owner][len(head):], old.cells)
		case strings.Join(old.cells, "") != "":
			row := make([]string, len(head))
			for column, heading := range head {
				row[column] = old.who[heading]
			}
			row[slices.Index(head, "notes")] = "kept for the added columns, but matches no single student"
			table = append(table, append(row, old.cells...))
		}
	}
	return table
}

// indexIn returns the index of the only student who has the same identifier or name, or -1. Names count last, and only
// if no identifier differs.
func (who identity) indexIn(students []identity) int {
	ids := []string{"email", "login", "canvas_id", "sid"}
	for _, heading := range append(ids, "student") {
		isSame := func(other identity) bool {
			differs := func(id string) bool { return who[id] != "" && other[id] != "" && who.key(id) != other.key(id) }
			return who[heading] != "" && who.key(heading) == other.key(heading) &&
				(heading != "student" || !slices.ContainsFunc(ids, differs))
		}
		if i := slices.IndexFunc(students, isSame); i >= 0 && !slices.ContainsFunc(students[i+1:], isSame) {
			return i
		}
	}
	return -1
}
