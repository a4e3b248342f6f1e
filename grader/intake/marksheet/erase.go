package marksheet

import (
	"slices"

	"distlabs/grader/internal/sheet"
	"distlabs/grader/people"
)

// A Share is a marked part that a student handed in with a partner.
type Share struct {
	Part    string
	Partner people.Person
}

// Without returns the contents of a sheet without a student's rows, and the number of the first line that changes. It
// returns nil if there are no such rows. who and or identify the student as in [people.List.RowsOf].
//
// Classmates lose nothing: a table beside the student's keeps its cells, and a partner's row gets the marks that they shared.
func Without(path, who string, or people.Person, shares []Share) (text []byte, line int, err error) {
	sheets, err := Open([]string{path})
	if err != nil {
		return nil, 0, err
	}
	teams := []people.Team{{Names: []string{who}, People: []people.Person{or}}}
	for _, share := range shares {
		teams = append(teams, people.Team{People: []people.Person{share.Partner}})
	}
	var places []place
	var rows []people.Row // Line is the index in places
	for _, t := range sheets[0].tables(people.NewIndex(teams), "") {
		for _, line := range t.rows {
			if row := t.studentIn(line); line.Flaw != sheet.InQuotes && row.String() != "" {
				row.Line = len(places)
				places, rows = append(places, place{t, line}), append(rows, row)
			}
		}
	}
	own := people.RowsAbout(who, or, rows)
	if own == nil {
		return nil, 0, nil
	}
	e := make(edits)
	for _, row := range own {
		from := places[row.Line]
		for i := range from.line.Cells {
			e.set(from, i, "")
		}
		others := slices.DeleteFunc(slices.Clone(rows), func(r people.Row) bool {
			return places[r.Line].table != from.table || slices.Contains(own, r)
		})
		var heir people.Person // who has taken over the row
		for _, share := range shares {
			switch theirs := people.RowsAbout("", share.Partner, others); {
			case theirs != nil:
				e.copyMark(share.Part, from, places[theirs[0].Line])
			case heir != people.Person{} && heir != share.Partner:
			case e.copyMark(share.Part, from, place{from.table, sheet.Line{Number: from.line.Number}}):
				heir = share.Partner
				for i, text := range from.Cells(heir) {
					e.set(from, i, text)
				}
			}
		}
	}
	text, err = people.WithCells(path, e)
	return text, places[own[0].Line].line.Number, err
}

// A place is a row in a table.
type place struct {
	*table
	line sheet.Line
}

// edits holds new cells by their lines and their columns in the file.
type edits map[int]map[int]string

func (e edits) set(p place, column int, text string) {
	if e[p.line.Number] == nil {
		e[p.line.Number] = make(map[int]string)
	}
	e[p.line.Number][p.offset+column] = text
}

// copyMark copies a part's mark and comment into the empty cells of another row, and reports whether there was anything to
// copy.
func (e edits) copyMark(part string, from, to place) (hasCopied bool) {
	at, _ := from.columnsFor(part) // grade reports the error
	for _, i := range []int{at.points, at.comment} {
		isEmpty := to.line.Cell(i) == "" || i == at.comment && commentIn(to.line.Cell(i)) == ""
		if from.line.Cell(i) != "" && isEmpty {
			e.set(to, i, from.line.Cell(i))
			hasCopied = true
		}
	}
	return hasCopied
}
