package labcheck

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/runner"
	"distlabs/grader/runner/runnertest"
	"distlabs/labrpc/result"
)

// costTables lists the tests that show a table of costs.
var costTables = []struct {
	lab, test string
	variants  map[string]string // by the name of a design's row; "" is the reference
	exact     int               // the number of leading values that don't depend on the seed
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
		exact:    12,
	},
	{
		lab:      "lab5-kvraft",
		test:     "TestCosts5R",
		variants: map[string]string{"ordered queues": "", "wound-wait": "group-wound-wait"},
		exact:    12,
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
			t.Run(tc.test+"/"+design, func(t *testing.T) {
				table := costTableOf(t, course, lab, tc.test, variant)
				require.NotNil(t, table)
				text := strings.Join(table.Lines(), "\n")
				require.NotRegexp(t, `.{81}`, text)
				row := slices.IndexFunc(table.Ours, func(d result.Design) bool { return d.Name == design })
				require.GreaterOrEqual(t, row, 0, text)
				stated := table.Ours[row].Values
				require.Len(t, stated, len(table.Own), text)
				require.Equal(t, table.Cells(stated[:tc.exact]), table.Cells(table.Own[:tc.exact]), text)
				for i := tc.exact; i < len(stated); i++ {
					require.InDelta(t, stated[i], table.Own[i], max(0.3*stated[i], 2), text)
				}
			})
		}
	}
}

// costTableOf returns what a test measures on a variant, or on the reference if variant is "".
func costTableOf(t *testing.T, course *runner.Course, lab *marks.Lab, name, variant string) *result.Costs {
	test, err := lab.Test(name)
	require.NoError(t, err)
	variety, err := readVariants(course, lab)
	require.NoError(t, err)
	isOther := func(v *Variant) bool { return v.Name != variant }
	program, err := variety.combination(slices.DeleteFunc(slices.Clone(variety.all), isOther)...)
	require.NoError(t, err)
	sub, err := course.Complete(program.Name(), program.Files, lab)
	require.NoError(t, err)
	suite := suiteOnce(t, course, lab, lab.Hidden(), sub.Files, nil).Solution(program.Name(), t.TempDir())
	suite.Lab = lab.Plain()
	results, err := course.RunTests(t.Context(), suite, []marks.Test{test}, marks.Plan{Runs: 1}, runner.NewSlots(1))
	require.NoError(t, err)
	return results[name][0].Costs
}
