package people

import (
	"slices"
	"strconv"
	"strings"
)

// joinParts finds the further lines of headings in a list that was joined from several files. If a part has other columns,
// its cells move under the matching headings of the first part, and any new headings are added.
func (t *table) joinParts() {
	at, _ := meanings(t.heads.cells)
	first := columnKeys(t.heads.cells)
	var places []int // the column for each cell of the current part, or nil if the cells stay
	for i := range t.rows {
		r := &t.rows[i]
		switch {
		case t.repeatsHeadings(*r, first, at):
			places = nil
			r.isHeadings = true
		case areHeadings(*r):
			places = t.placesFor(r.cells)
			r.isHeadings = true
		}
		if places != nil {
			r.cells = rearranged(r.cells, places, len(t.heads.cells))
		}
	}
}

// repeatsHeadings reports whether a record has the first part's headings, whose keys are given. A synonym doesn't count,
// because Sid is also a name.
func (t *table) repeatsHeadings(r record, keys []string, at [columns]int) bool {
	isOther := func(i int) bool { return letters(r.cell(i)) != letters(t.heads.cell(i)) }
	ids := identifiersIn(r, at)
	return ids != nil && !slices.ContainsFunc(ids, isOther) && slices.Equal(columnKeys(r.cells), keys)
}

// areHeadings reports whether a record has too many of a roster's headings to be about a student.
func areHeadings(r record) bool {
	at, _ := meanings(r.cells)
	if at[who] > 0 {
		at[who] = -1 // "Student" is also a role
	}
	hasAddress := strings.Contains(strings.Join(r.cells, ""), "@")
	return identifies(at) && !hasAddress && len(slices.DeleteFunc(at[:group], func(i int) bool { return i < 0 })) > 1
}

// columnKeys returns a text for each heading, up to the last one, that is the same for headings with the same meaning.
func columnKeys(cells []string) (keys []string) {
	for _, cell := range cells {
		key := letters(cell)
		if meaning, isKnown := headings[key]; isKnown {
			key = "=" + strconv.Itoa(int(meaning))
		}
		for slices.Contains(keys, key) {
			key += "+"
		}
		keys = append(keys, key)
	}
	for len(keys) > 0 && letters(cells[len(keys)-1]) == "" {
		keys = keys[:len(keys)-1]
	}
	return keys
}

// placesFor returns the table's column for each of another part's headings, after adding those that the table lacks.
func (t *table) placesFor(cells []string) (places []int) {
	known := columnKeys(t.heads.cells)
	for i, key := range columnKeys(cells) {
		place := slices.Index(known, key)
		if place < 0 {
			place = len(t.heads.cells)
			t.heads.cells = append(t.heads.cells, cells[i])
		}
		places = append(places, place)
	}
	return places
}

// rearranged returns a row of some width with each cell in its place. Cells without a heading follow it.
func rearranged(cells []string, places []int, width int) []string {
	moved := make([]string, width)
	for i, cell := range cells {
		if i < len(places) {
			moved[places[i]] = cell
		} else if cell != "" {
			moved = append(moved, cell)
		}
	}
	return moved
}
