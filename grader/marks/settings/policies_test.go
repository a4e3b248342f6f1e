package settings

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/marks/markstest"
)

func TestPoliciesOverrideTheTable(t *testing.T) {
	table := markstest.Toys()
	table[0].RaceCost = 30
	table[1].Counts = marks.Reference
	template, err := Template(table)
	require.NoError(t, err)
	for file, want := range map[string][]any{
		string(template):                                     {30, false, marks.Reference},
		"race_cost: 10 %\ngraded_on: Better":                 {10, false, marks.Better},
		"race_cost: 0%\nlabs: {lab1-till: {graded_on: own}}": {0, true, marks.Own},
	} {
		c, err := parse(file)
		require.NoError(t, err)
		labs := c.Apply(table, nil)
		require.Equal(t, want, []any{labs[0].RaceCost, labs[0].FreeRaces, labs[1].Counts}, file)
	}
}

func TestBadPolicies(t *testing.T) {
	for line, want := range map[string]string{
		"race_cost: 101%":                       "0% to 100%",
		"race_cost: -5%":                        "0% to 100%",
		"race_cost: 0.2":                        "0% to 100%",
		"race_cost: 5":                          "0% to 100%",
		"graded_on: best":                       "own, reference, better",
		"labs: {lab0-toy: {graded_on: better}}": "doesn't build on another lab",
		"labs: {lab0-toy: {race_cost: 10%}}":    "the top level",
	} {
		_, err := parse("name: x\n" + line)
		var mistake *Error
		require.ErrorAs(t, err, &mistake, line)
		require.Equal(t, 2, mistake.Line, line)
		require.ErrorContains(t, err, want, line)
	}
}
