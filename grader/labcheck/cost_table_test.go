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

// Students compare their design for 5T with the rows in txntest/cost_table.go, so each of our designs must measure as
// its own row says. Only the throughput depends on the seed.
func TestCostlyTheCostTableIsTrue(t *testing.T) {
	runnertest.Costly(t)
	course := theCourse(t)
	lab, err := marks.FindLab(course.Labs, "lab5-kvraft")
	require.NoError(t, err)
	test, err := lab.Test("TestCosts5T")
	require.NoError(t, err)
	variety, err := readVariants(course, lab)
	require.NoError(t, err)

	for design, variant := range map[string]string{
		"wound-wait":      "", // the reference
		"optimistic":      "txn-optimistic",
		"timestamp order": "txn-timestamp-order",
	} {
		t.Run(design, func(t *testing.T) {
			isOther := func(v *Variant) bool { return v.Name != variant }
			program, err := variety.combination(slices.DeleteFunc(slices.Clone(variety.all), isOther)...)
			require.NoError(t, err)
			sub, err := course.Complete(design, program.Files, lab)
			require.NoError(t, err)
			suite, err := course.Build(lab, sub, lab.Hidden(), t.TempDir())
			require.NoError(t, err)
			results, err := course.RunTests(t.Context(), suite, []marks.Test{test}, marks.Plan{Runs: 1}, runner.NewSlots(1))
			require.NoError(t, err)

			table := results[test.Name][0].Measured
			require.Len(t, table, 6)
			measured, measuredRate := costRow(t, table, "yours")
			stated, statedRate := costRow(t, table, design)
			require.Equal(t, measured, stated, strings.Join(table, "\n"))
			require.InEpsilon(t, measuredRate, statedRate, 0.3, strings.Join(table, "\n"))
		})
	}
}

// costRow returns the cells of a design's row, and its throughput.
func costRow(t *testing.T, table []string, design string) (cells []string, rate float64) {
	for _, line := range table {
		require.LessOrEqual(t, len(line), 80)
		if rest, ok := strings.CutPrefix(strings.TrimSpace(line), design); ok {
			cells = strings.Fields(rest)
		}
	}
	require.NotEmpty(t, cells)
	rate, err := strconv.ParseFloat(cells[len(cells)-1], 64)
	require.NoError(t, err)
	return cells[:len(cells)-1], rate
}
