package labcheck

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/handin/handintest"
	"distlabs/grader/recipe"
	"distlabs/grader/trial/trialtest"
)

// Each kind of an instructor's own files is read from its deprecated folder, together with ours.
func TestOwnFilesInDeprecatedFolders(t *testing.T) {
	const edit = "-- counter.go: old --\n\tc.sum += n\n-- counter.go: new --\n\tc.sum -= -n\n"
	course := trialtest.CopyOfToy(t)
	toy, till := &course.Labs[0], &course.Labs[1]
	handintest.Write(t, course.Root, map[string]string{
		"grader/mutants/lab0-toy/mine.mutant":     "Mine.\n\ncaught-by: TestCountsUp0A\nbreaks: Counts\n" + edit,
		"grader/variants/lab0-toy/mine.variant":   "Mine.\n\nparts: 0A\n-- mine.go --\npackage toy\n",
		"grader/variants/lab1-till/mine.variant":  "Mine.\n\nparts: 1A\non: mine\n",
		"grader/parts/lab0-toy/0B.without":        "Mine.\n" + edit,
		"grader/reasons/lab0-toy.tsv":             "Counter.Add\t*\tMine.\n",
		"solutions/lab0-toy/reasons.tsv":          "Counter.Value\t*\tOurs.\n",
		"grader/testdata/class/lab0-toy/zo.txtar": "Mine.\n\nbase: reference\nmutant: mine\n",
		"grader/testdata/attacks/mine.txtar":      "Mine.\n",
	})

	mutants, err := recipe.Mutants(course, toy)
	require.NoError(t, err)
	require.Len(t, mutants, 3)
	require.Equal(t, "mine", mutants[1].Name)

	variants, err := VariantsOf(course, till, []string{"mine"})
	require.NoError(t, err)
	require.Len(t, variants, 1)
	require.Contains(t, variants[0].Files, "lab0-toy/mine.go")

	_, files, err := ReferenceWith(course, toy, "0A")
	require.NoError(t, err)
	require.Contains(t, string(files["counter.go"]), "c.sum -= -n")

	reasons, err := ReadReasons(course, toy)
	require.NoError(t, err)
	require.Equal(t, []Reason{
		{function: "Counter.Add", text: "*", why: "Mine.", file: "grader/reasons/lab0-toy.tsv"},
		{function: "Counter.Value", text: "*", why: "Ours.", file: "solutions/lab0-toy/reasons.tsv"},
	}, reasons)

	class := t.TempDir()
	_, err = recipe.WriteClass(course, toy, class, 0)
	require.NoError(t, err)
	require.Contains(t, trialtest.ReadText(t, class, "zo/counter.go"), "c.sum -= -n")

	attacks, err := readAttacks(course)
	require.NoError(t, err)
	require.Len(t, attacks, 1)
}
