package report

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/labrpc/result"
)

func TestTheClassSeesEverybodysCosts(t *testing.T) {
	c := newTypedClass(t, "name\nada\n=ben\ncleo\ndan\n")
	measured := func(name string, values ...float64) *marks.Grade {
		g := c.submission(name, nil)
		g.Parts[1].Tests[0].Costs = &result.Costs{
			Caption:  "Requests/saves, and bytes:",
			Measures: []result.Measure{{Column: "write", Name: "requests"}, {Column: "write", Name: "saves"}, {Column: "kB"}},
			Own:      values,
			Ours:     []result.Design{{Name: "gossip", Values: []float64{4, 1, 12}}},
		}
		return g
	}
	require.NotContains(t, c.page(c.facts(c.submission("ada", nil))), "costs.csv")

	page := c.page(c.facts(measured("ada", 2, 3, 10), measured("=ben", 3.333, 5, 30), c.submission("cleo", nil)))
	for _, want := range []string{
		"Part 0B has 2 measured submissions",
		`Ours: gossip<td class="number">4/1<td class="number">12`,
		`Class median<td class="number">2.7/4<td class="number">20`,
		`ada</a><td class="number">2/3<td class="number">10`,
	} {
		require.Contains(t, page, want)
	}
	table := readFile(t, c.Out, "costs.csv")
	require.Contains(t, table, "student,folder,design,part,test,column,measure,value\n,,gossip,0B,TestGreets0B,write,requests,4\n")
	require.Contains(t, table, "\nada,ada,,0B,TestGreets0B,kB,,10\n")
	require.Regexp(t, `\n'=ben,.*,write,requests,3.33\n`, table)
	require.NotContains(t, table, "cleo")
	require.Contains(t, readFile(t, c.Out, "students", "ada", "report.txt"), "yours         2/3         10")
}
