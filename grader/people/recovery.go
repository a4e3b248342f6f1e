package people

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"distlabs/grader/internal/sheet"
)

// This file recovers the rows that a plain CSV reader would lose.

// splitAtDittos restores the rows between two ditto marks, which CSV takes for the ends of one quoted cell. Each mark
// gets the value above it. lines holds the lines of the file.
func splitAtDittos(all []record, lines []string, separator rune) (split []record) {
	const mark = "〃"
	cellsOn := func(line int) []string {
		pieces := strings.Split(lines[line-1], string(separator))
		for i, piece := range pieces {
			if strings.TrimSpace(piece) == `"` {
				pieces[i] = mark
			}
		}
		return sheet.Split(strings.Join(pieces, string(separator)), separator)
	}
	areDittos := func(first, last []string) bool {
		opening, closing := slices.Index(first, mark), slices.Index(last, mark)
		return opening >= 0 && (closing > 0 || closing == opening) // a real note can begin and end with a line break
	}
	for _, r := range all {
		end := r.line + r.lineBreaks()
		if end == r.line || split == nil || !areDittos(cellsOn(r.line), cellsOn(end)) {
			split = append(split, r)
			continue
		}
		for line := r.line; line <= end; line++ {
			cells := cellsOn(line)
			for i, cell := range cells {
				if cell == mark {
					cells[i] = strings.ReplaceAll(split[len(split)-1].cell(i), "\n", " ")
				}
			}
			if strings.TrimSpace(strings.Join(cells, "")) != "" {
				split = append(split, record{line: line, cells: cells, flaw: sheet.BetweenDittos, withDittos: lines[line-1]})
			}
		}
	}
	return split
}

// recoverRowsAbove moves the students above the headings from t.titles to t.rows. They end up there when somebody sorts
// the whole sheet.
func (t *table) recoverRowsAbove() {
	at, _ := meanings(t.heads.cells)
	var titles, rows []record
	flaw := sheet.AboveHeadings
	for i, r := range t.titles {
		r.flaw = flaw
		if own, found := meanings(r.cells); found > 1 && identifies(own) {
			flaw = sheet.OtherTable
			titles = append(titles, r)
		} else if letters(r.cell(0)) == pointsPossible || t.mayBeStudent(r, at) && (rows != nil || t.beginsRows(r, t.titles[i+1:], at)) {
			rows = append(rows, r)
		} else {
			titles = append(titles, r)
		}
	}
	t.titles = titles
	t.rows = append(rows, t.rows...)
}

// identifiersIn returns the indexes of a record's names and identifiers.
func identifiersIn(r record, at [columns]int) (indexes []int) {
	for c := who; c <= moodle; c++ {
		if filled(r.cell(at[c])) {
			indexes = append(indexes, at[c])
		}
	}
	return indexes
}

// mayBeStudent reports whether a record's names and identifiers suit their columns.
func (t *table) mayBeStudent(r record, at [columns]int) bool {
	indexes := identifiersIn(r, at)
	misfits := 0
	for _, i := range indexes {
		cell := r.cell(i)
		hasDigit, hasSpace := strings.ContainsFunc(cell, unicode.IsDigit), strings.Contains(cell, " ")
		var fits bool
		switch i {
		case at[email]:
			fits = strings.Contains(cell, "@")
		case at[number], at[canvas], at[login]:
			fits = !hasSpace
		case at[moodle]:
			fits = hasDigit
		default:
			// "Autumn 2026" is no name, but "Team 2" is one if the other rows are numbered in the same way.
			isInSeries := len(t.rows) > 0 && hasDigit && withoutNumber(cell) == withoutNumber(t.rows[0].cell(i))
			fits = isInSeries || !sheet.IsTitle(cell) && (!hasDigit || !hasSpace || sheet.IsIdentifier(r.cell(at[email])))
		}
		if !fits || dateOrExtension.MatchString(cell) {
			misfits++
		}
	}
	return len(indexes) > 2*misfits // two good identifiers outweigh an unusual name
}

func withoutNumber(name string) string { return strings.TrimRightFunc(name, unicode.IsDigit) }

// beginsRows reports whether a record that may be a student is more likely to be the first row than a title.
// between holds the records between it and the headings.
func (t *table) beginsRows(r record, between []record, at [columns]int) bool {
	indexes := identifiersIn(r, at)
	if len(t.rows) == 0 {
		return true
	}
	isAsFull := func(row record) bool { return len(identifiersIn(row, at)) == len(indexes) }
	isSortedBy := func(i int) bool {
		order := []string{Fold(r.cell(i)), Fold(t.heads.cell(i)), Fold(t.rows[0].cell(i)), Fold(t.rows[len(t.rows)-1].cell(i))}
		return slices.IsSorted(order) || slices.IsSortedFunc(order, func(a, b string) int { return cmp.Compare(b, a) })
	}
	looksAlike := func(row record) bool {
		return !slices.ContainsFunc(indexes, func(i int) bool { return shapeOf(r.cell(i)) != shapeOf(row.cell(i)) })
	}
	// Titles often name the teacher, either with a label or above an empty line and without a student's other details.
	isSetApart := t.heads.line-r.line > len(between)+1 && !slices.ContainsFunc(t.rows, isAsFull)
	if isSetApart || sheet.IsStaffLabel(r.cell(0)) {
		return false
	}
	if slices.ContainsFunc(indexes, func(i int) bool { return sheet.IsIdentifier(r.cell(i)) }) {
		return true
	}
	if len(indexes) > 1 {
		return slices.ContainsFunc(indexes, isSortedBy) || slices.ContainsFunc(t.rows, looksAlike)
	}
	// A student who lacks an identifier is still sorted before the next student.
	if i := indexes[0]; len(between) > 0 && isSortedBy(i) && t.mayBeStudent(between[0], at) {
		return Fold(r.cell(i)) <= Fold(between[0].cell(i)) || slices.ContainsFunc(t.rows, isAsFull)
	}
	// A name by itself looks just like a title.
	hasMoreEvidence := isSortedBy(indexes[0]) || sheet.IsLogin(r.cell(indexes[0])) || r.cell(at[handIn]) != ""
	return hasMoreEvidence && slices.ContainsFunc(t.rows, isAsFull) && slices.ContainsFunc(t.rows, looksAlike)
}

var shapes = []*regexp.Regexp{
	regexp.MustCompile(`^20\d\d$`),
	regexp.MustCompile(`^\d+$`),
	regexp.MustCompile(`^\p{Lu}\D*$`),
	regexp.MustCompile(`^\p{Lu}`),
	regexp.MustCompile(`^\p{Ll}+\d{3,4}$`),
}

// shapeOf tells years, numbers, names, codes and usernames apart.
func shapeOf(cell string) int {
	return slices.IndexFunc(shapes, func(shape *regexp.Regexp) bool { return shape.MatchString(cell) })
}
