package result

import (
	"fmt"
	"math"
	"slices"
	"strconv"
)

// Costs compares what a student's design costs with the course's designs. The numbers earn no points.
type Costs struct {
	Caption  string    `json:"caption"` // explains the columns in one line
	Measures []Measure `json:"measures"`
	Own      []float64 `json:"own"` // a value for each measure
	Ours     []Design  `json:"ours,omitempty"`
}

// A Measure is one number in a row of [Costs]. Adjacent measures with the same column share a cell, as in "2/3/5".
type Measure struct {
	Column string `json:"column"`         // the heading, of at most 10 characters
	Name   string `json:"name,omitempty"` // tells the measures of one column apart
}

// A Design is one of the course's designs.
type Design struct {
	Name   string    `json:"name"`
	Values []float64 `json:"values"` // one for each measure
}

// Columns returns the headings.
func (c *Costs) Columns() (headings []string) {
	for _, m := range c.Measures {
		headings = append(headings, m.Column)
	}
	return slices.Compact(headings)
}

// Cells returns a row's cell for each of [Costs.Columns].
func (c *Costs) Cells(values []float64) (cells []string) {
	for i, value := range values[:min(len(values), len(c.Measures))] {
		if i > 0 && c.Measures[i].Column == c.Measures[i-1].Column {
			cells[len(cells)-1] += "/" + rounded(value)
		} else {
			cells = append(cells, rounded(value))
		}
	}
	return cells
}

// Lines returns the table for a terminal. It returns nil if c is nil.
func (c *Costs) Lines() []string {
	if c == nil {
		return nil
	}
	designs := append([]Design{{"yours", c.Own}}, c.Ours...)
	width := len("design")
	for _, d := range designs {
		width = max(width, len(d.Name))
	}
	row := func(name string, cells []string) string {
		line := fmt.Sprintf("  %-*s", width, name)
		for _, cell := range cells {
			line += fmt.Sprintf(" %10s", cell)
		}
		return line
	}
	lines := []string{c.Caption, row("design", c.Columns())}
	for _, d := range designs {
		lines = append(lines, row(d.Name, c.Cells(d.Values)))
	}
	return lines
}

// rounded returns a value with one decimal if it is below 10, and without any otherwise.
func rounded(value float64) string {
	if value >= 10 {
		value = math.Round(value)
	}
	return strconv.FormatFloat(math.Round(value*10)/10, 'f', -1, 64)
}
