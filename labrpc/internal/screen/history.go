package screen

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"distlabs/labrpc/trace"
)

const (
	timeColumn = len("    0.000s  ") // with the indentation
	actMark    = "· "

	// narrowestText is the width of the acts' texts below which the table leaves out the names of files.
	narrowestText = 36

	firstSteps  = 3 // the last steps of a run, which come before all acts
	mostActRows = 3
)

// A table holds the widths of the columns of acts.
type table struct {
	Screen
	node      int  // the width of the nodes' names
	text      int  // the largest width of a text
	padded    int  // the width to which texts are padded
	withFiles bool // a place has the name of its file
}

// history returns as much of the history as fits into a number of rows.
func (s Screen) history(room int) (lines []string) {
	rows := s.Facts.Rows
	heights := make([]int, len(rows)) // 0 for a row that is left out
	var chosen []*Row
	stepsEnded := false // the steps that are shown must follow each other
	for _, i := range s.Facts.byImportance() {
		height := 1
		if rows[i].isStep() {
			height = len(s.step(&rows[i]))
			stepsEnded = stepsEnded || height > room
		}
		if height <= room && !(rows[i].isStep() && stepsEnded) {
			heights[i] = height
			room -= height
			chosen = append(chosen, &rows[i])
		}
	}
	t := s.tableOf(chosen)
	t.growActs(heights, room)
	t.shrink(heights)
	for i := range rows {
		switch r := &rows[i]; {
		case heights[i] == 0:
		case r.isStep():
			lines = append(lines, s.step(r)...)
		default:
			lines = append(lines, t.act(r, heights[i])...)
		}
	}
	return lines
}

// byImportance returns the indexes of the rows in the order in which they get room. After the last few steps, acts and
// earlier steps take turns. A random run needs all of its steps first.
func (f Facts) byImportance() (order []int) {
	var steps, acts []int
	for i, r := range slices.Backward(f.Rows) {
		if r.isStep() {
			steps = append(steps, i)
		} else {
			acts = append(acts, i)
		}
	}
	slices.SortStableFunc(acts, func(a, b int) int { return cmp.Compare(f.Rows[a].Rank, f.Rows[b].Rank) })
	first := min(firstSteps, len(steps))
	if f.IsOnlyRecord {
		first = len(steps)
	}
	order = append(order, steps[:first]...)
	steps = steps[first:]
	for i := range max(len(steps), len(acts)) {
		if i < len(acts) {
			order = append(order, acts[i])
		}
		if i < len(steps) {
			order = append(order, steps[i])
		}
	}
	return order
}

func (s Screen) step(r *Row) []string {
	most := 2
	if s.Roomy {
		most = 4
	}
	if r.At == NoTime {
		return s.wrap("    ", "    ", r.Text, most)
	}
	rows := wrap(plain(r.Text), s.Width-timeColumn-2, most)
	for i := range rows {
		if i == 0 {
			rows[i] = timeOf(r) + rows[i]
		} else {
			rows[i] = strings.Repeat(" ", timeColumn+2) + rows[i]
		}
	}
	return rows
}

func timeOf(r *Row) string { return fmt.Sprintf("%*s  ", timeColumn-2, trace.Seconds(r.At)) }

// tableOf returns the table for some rows. Their texts get the width that the other columns leave.
func (s Screen) tableOf(rows []*Row) (t table) {
	for _, withFiles := range []bool{true, false} {
		t = table{Screen: s, withFiles: withFiles}
		place := 0
		for _, r := range rows {
			t.node = max(t.node, length(r.Node))
			place = max(place, length(t.place(r)))
		}
		if t.text = s.Width - t.indent() - 2 - place; t.text >= narrowestText {
			break
		}
	}
	t.text = max(t.text, narrowestText/2)
	return t
}

// indent returns the column at which the texts begin.
func (t table) indent() int { return timeColumn + length(actMark) + t.node + 2 }

// place returns the last column of an act: "startElection, election.go:31".
func (t table) place(r *Row) string {
	switch {
	case r.Place.Line == 0:
		return ""
	case t.withFiles:
		return FunctionOf(r.Place) + ", " + r.Place.Position()
	}
	return fmt.Sprintf("%s:%d", FunctionOf(r.Place), r.Place.Line)
}

// growActs gives spare rows to the acts whose texts do not fit into one, the most important first.
func (t table) growActs(heights []int, spare int) {
	for _, i := range t.Facts.byImportance() {
		if r := &t.Facts.Rows[i]; heights[i] > 0 && !r.isStep() {
			more := min(spare, len(t.texts(r, mostActRows))-1)
			heights[i] += more
			spare -= more
		}
	}
}

// shrink narrows the column of texts to the longest one, so that the places stand next to them.
func (t *table) shrink(heights []int) {
	longest := 0
	for i, height := range heights {
		if r := &t.Facts.Rows[i]; height > 0 && !r.isStep() {
			for _, text := range t.texts(r, height) {
				longest = max(longest, length(text))
			}
		}
	}
	t.padded = longest
}

// texts joins the texts of an act in at most a number of rows.
func (t table) texts(r *Row, most int) (rows []string) {
	all := t.Code.texts(r)
	if len(all) == 1 {
		return wrap(all[0], t.text, most)
	}
	for _, text := range all {
		switch last := len(rows) - 1; {
		case last >= 0 && length(rows[last]+", "+text) <= t.text:
			rows[last] += ", " + text
		case len(rows) == most:
			rows[last] = cut(rows[last]+", "+text, t.text)
			return rows
		default:
			rows = append(rows, cut(text, t.text))
		}
	}
	return rows
}

// act returns the rows of an act.
func (t table) act(r *Row, height int) []string {
	rows := t.texts(r, height)
	first := fmt.Sprintf("%s%s%-*s  %-*s  ", timeOf(r), actMark, t.node, r.Node, t.padded, rows[0])
	rows[0] = strings.TrimRight(first+t.paint(dim, t.place(r)), " ")
	for i := 1; i < len(rows); i++ {
		rows[i] = strings.Repeat(" ", t.indent()) + rows[i]
	}
	return rows
}
