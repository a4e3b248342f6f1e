package report

import (
	"encoding/csv"
	"io"
	"math"
	"slices"
	"strconv"

	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/labrpc/result"
)

// A costTable compares the class's designs with ours, in one test that measures costs.
type costTable struct {
	*result.Costs // of the first submission, for the headings and our designs

	Part, Test string
	Rows       []costRow
}

// A costRow holds one submission's costs.
type costRow struct {
	Grade  *marks.Grade
	Values []float64
}

// costTables returns a table for each test that has measured any submission, in the lab's order.
func costTables(lab *marks.Lab, grades []*marks.Grade) (tables []*costTable) {
	for _, g := range grades {
		for _, part := range g.Parts {
			for _, t := range part.Tests {
				if t.Costs == nil || len(t.Costs.Own) != len(t.Costs.Measures) {
					continue
				}
				// A correction may have run a newer test than the rest of the class.
				isSame := func(c *costTable) bool { return c.Test == t.Test && slices.Equal(c.Measures, t.Costs.Measures) }
				if !slices.ContainsFunc(tables, isSame) {
					tables = append(tables, &costTable{Costs: t.Costs, Part: part.Name, Test: t.Test})
				}
				table := tables[slices.IndexFunc(tables, isSame)]
				table.Rows = append(table.Rows, costRow{g, t.Costs.Own})
			}
		}
	}
	parts := lab.PartNames()
	slices.SortStableFunc(tables, func(a, b *costTable) int { return slices.Index(parts, a.Part) - slices.Index(parts, b.Part) })
	return tables
}

// CostTables returns the tables of the class page.
func (v *classView) CostTables() []*costTable { return costTables(v.Report.Lab, v.Grades) }

// Medians returns the class's median of each measure.
func (c *costTable) Medians() (medians []float64) {
	for i := range c.Measures {
		var values []float64
		for _, row := range c.Rows {
			values = append(values, row.Values[i])
		}
		slices.Sort(values)
		medians = append(medians, median(values))
	}
	return medians
}

const costsFile = "costs.csv"

// costColumns are its headings. Scripts rely on docs/reference/columns.md, so add new columns at the end.
var costColumns = []string{"student", "folder", "design", "part", "test", "column", "measure", "value"}

// writeCosts writes a row for each number in the tables.
func writeCosts(w io.Writer, r *classReport) error {
	out := csv.NewWriter(w)
	out.Write(costColumns) // out.Error reports a failed write
	for _, table := range costTables(r.Lab, r.Results()) {
		write := func(student, folder, design string, values []float64) {
			for i, m := range table.Measures[:min(len(values), len(table.Measures))] {
				row := []string{student, folder, design, table.Part, table.Test, m.Column, m.Name}
				for j := range row {
					row[j] = format.Cell(row[j])
				}
				out.Write(append(row, strconv.FormatFloat(math.Round(values[i]*100)/100, 'f', -1, 64)))
			}
		}
		for _, d := range table.Ours {
			write("", "", d.Name, d.Values)
		}
		for _, row := range table.Rows {
			write(row.Grade.Student, row.Grade.Slug, "", row.Values)
		}
	}
	out.Flush()
	return out.Error()
}
