package grading

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"distlabs/grader/intake/class"
	"distlabs/grader/intake/marksheet"
	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/people"
	"distlabs/grader/report"
)

// If no sheet has a marked part's column, the report's folder gets a sheet to fill in, and later gradings read it.

// findOwnSheet adds the report's own sheet to the sheets of marks, if it is needed and exists.
func (gr *Grading) findOwnSheet() error {
	if gr.Out == "" || gr.Regrades != "" || gr.Sample || gr.Lab.Marked == nil {
		return nil
	}
	own := filepath.Join(gr.Out, report.SheetFile(gr.Lab))
	others := slices.DeleteFunc(slices.Clone(gr.Marks), func(file string) bool { return disk.Same(file, own) })
	sheets, err := marksheet.Open(others)
	if err != nil {
		return nil // reading the marks reports it
	}
	for _, part := range gr.Lab.Marked {
		if column, err := sheets.Column(part.Name, part.Worth, gr.Class.Teams()); err == nil && column.Files == nil {
			gr.ownSheet, gr.ownParts = own, append(gr.ownParts, part)
		}
	}
	if gr.ownSheet == "" || !disk.Exists(own) {
		return nil
	}
	if gr.previous.succession == newTerm && len(others) == len(gr.Marks) { // a student may be taking the course again
		return fmt.Errorf("%s is from an earlier term: move it elsewhere, or pass it with -marks", own)
	}
	gr.Marks = append(others, own)
	gr.givenOptions.Marks = gr.Marks
	return nil
}

// writeOwnSheet writes the sheet with a row for each submission, unless the staff have entered anything in it.
func (gr *Grading) writeOwnSheet() error {
	if gr.ownSheet == "" {
		return nil
	}
	text := blankSheet(gr.Class.Entries, gr.ownParts)
	switch old, err := os.ReadFile(gr.ownSheet); {
	case disk.Missing(err):
		gr.Marks = append(slices.Clip(gr.Marks), gr.ownSheet)
		gr.givenOptions.Marks = gr.Marks
	case err != nil:
		return err
	case bytes.Equal(old, text) || !isBlankSheet(old, gr.ownParts):
		return nil
	}
	if err := disk.Replace(gr.ownSheet, disk.FileMode, disk.Text(text)); err != nil {
		return err
	}
	copied, err := readListFile(gr.ownSheet)
	gr.lists[marksCopy(len(gr.Marks)-1)] = copied
	return err
}

// identifierHeadings are the first columns of the sheet. One row is enough for a pair, so it has the first partner.
var identifierHeadings = []string{"student", "email", "login", "sid", "canvas id"}

func sheetHeadings(parts []marks.Part) []string {
	headings := slices.Clone(identifierHeadings)
	for _, part := range parts {
		headings = append(headings, part.Name, part.Name+" comment")
	}
	return headings
}

// blankSheet returns the contents of a sheet without marks. Excel needs the byte order mark to recognise UTF-8.
func blankSheet(entries []*class.Entry, parts []marks.Part) []byte {
	rows := [][]string{sheetHeadings(parts)}
	for _, e := range entries {
		var p people.Person
		if authors := slices.Concat(e.Members, e.Team.People); len(authors) > 0 {
			p = authors[0]
		}
		name := e.Source.Student // it is unique
		if p.Email+p.Login+p.Number+p.Canvas != "" {
			name = cmp.Or(p.Name, name)
		}
		row := make([]string, len(rows[0]))
		for i, cell := range []string{name, p.Email, p.Login, p.Number, p.Canvas} {
			row[i] = format.Cell(cell)
		}
		rows = append(rows, row)
	}
	slices.SortStableFunc(rows[1:], func(a, b []string) int { return cmp.Compare(people.Fold(a[0]), people.Fold(b[0])) })
	text := bytes.NewBufferString("\ufeff")
	_ = csv.NewWriter(text).WriteAll(rows) // writing to memory can't fail
	return text.Bytes()
}

// isBlankSheet reports whether a file has our headings, and nothing but the students below them.
func isBlankSheet(text []byte, parts []marks.Part) bool {
	rows, err := csv.NewReader(bytes.NewReader(disk.DecodeAny(text))).ReadAll()
	if err != nil || rows == nil || !slices.Equal(rows[0], sheetHeadings(parts)) {
		return false
	}
	return !slices.ContainsFunc(rows[1:], func(row []string) bool { return cmp.Or(row[len(identifierHeadings):]...) != "" })
}
