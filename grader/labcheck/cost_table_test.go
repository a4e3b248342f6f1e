package labcheck

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/grader/runner/runnertest"
)

// costTables lists the tests that show a table of costs.
var costTables = []struct {
	lab, test string
	variants  map[string]string // by the name of a design's row; "" is the reference
	exact     int               // the number of leading cells that don't depend on the seed
}{
	{
		lab:      "lab1-clocks",
		test:     "TestCosts1R",
		variants: map[string]string{"states": "", "deltas": "replica-deltas", "log": "replica-log"},
	},
	{
		lab:      "lab5-kvraft",
		test:     "TestCosts5T",
		variants: map[string]string{"wound-wait": "", "optimistic": "txn-optimistic", "timestamp order": "txn-timestamp-order"},
		exact:    4,
	},
}

// Students compare their design with the rows in a harness's table, so each of our designs must measure as its own row says.
func TestCostlyTheCostTableIsTrue(t *testing.T) {
	runnertest.Costly(t)
	course := theCourse(t)
	for _, tc := range costTables {
		lab, err := marks.FindLab(course.Labs, tc.lab)
		require.NoError(t, err)
		for design, variant := range tc.variants {
			t.Run(tc.lab+"/"+design, func(t *testing.T) {
				table := costTableOf(t, course, lab, tc.test, variant)
				require.Len(t, table, 6)
				text := strings.Join(table, "\n")
				measured, stated := costRow(t, table, "yours"), costRow(t, table, design)
				require.Len(t, stated, len(measured), text)
				require.Equal(t, measured[:tc.exact], stated[:tc.exact], text)
				for i := tc.exact; i < len(stated); i++ {
					want := numberIn(t, stated[i])
					require.InDelta(t, want, numberIn(t, measured[i]), max(0.3*want, 2), text)
				}
			})
		}
	}
}

// costTableOf returns what a test measures on a variant, or on the reference if variant is "".
func costTableOf(t *testing.T, course *runner.Course, lab *marks.Lab, name, variant string) []string {
	test, err := lab.Test(name)
	require.NoError(t, err)
	variety, err := readVariants(course, lab)
	require.NoError(t, err)
	isOther := func(v *Variant) bool { return v.Name != variant }
	program, err := variety.combination(slices.DeleteFunc(slices.Clone(variety.all), isOther)...)
	require.NoError(t, err)
	sub, err := course.Complete(program.Name(), program.Files, lab)
	require.NoError(t, err)
	suite, err := course.Build(lab, sub, lab.Hidden(), t.TempDir())
	require.NoError(t, err)
	results, err := course.RunTests(t.Context(), suite, []marks.Test{test}, marks.Plan{Runs: 1}, runner.NewSlots(1))
	require.NoError(t, err)
	return results[name][0].Measured
}

// costRow returns the cells of a design's row.
func costRow(t *testing.T, table []string, design string) (cells []string) {
	for _, line := range table {
		require.LessOrEqual(t, len(line), 80)
		if rest, ok := strings.CutPrefix(strings.TrimSpace(line), design); ok {
			cells = strings.Fields(rest)
		}
	}
	require.NotEmpty(t, cells)
	return cells
}

func numberIn(t *testing.T, cell string) float64 {
	number, err := strconv.ParseFloat(cell, 64)
	require.NoError(t, err)
	return number
}
