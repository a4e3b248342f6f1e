package recipe

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks/markstest"
)

func recipeOf(t *testing.T, text string) (*Recipe, error) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "bug.mutant")
	require.NoError(t, os.WriteFile(path, []byte(text), 0o644))
	return Read(path, "caught-by", "breaks")
}

const bug = `A title,
in two lines.

caught-by: TestX
breaks: Rule
-- a.go: old --
one
-- a.go: new --
two
-- b.go --
package b
`

func TestRecipe(t *testing.T) {
	r, err := recipeOf(t, bug)
	require.NoError(t, err)
	require.Equal(t, "A title,\nin two lines.", r.Title)
	require.Equal(t, map[string]string{"caught-by": "TestX", "breaks": "Rule"}, r.Head)
	base := map[string][]byte{"a.go": []byte("zero\none\n"), "c.go": []byte("c")}
	files, err := r.Apply(base)
	require.NoError(t, err)
	require.Equal(t, map[string][]byte{
		"a.go": []byte("zero\ntwo\n"),
		"b.go": []byte("package b\n"),
		"c.go": []byte("c"),
	}, files)
	require.Equal(t, "zero\none\n", string(base["a.go"]), "the base stays as it was")
}

// A recipe is stale if its old text does not occur exactly once.
func TestStaleRecipes(t *testing.T) {
	r, err := recipeOf(t, bug)
	require.NoError(t, err)
	for text, says := range map[string]string{
		"zero\n":     "occurs 0 times",
		"one\none\n": "occurs 2 times",
	} {
		_, err := r.Apply(map[string][]byte{"a.go": []byte(text)})
		require.ErrorContains(t, err, "bug is stale")
		require.ErrorContains(t, err, says)
	}
	_, err = r.Apply(map[string][]byte{"b.go": nil})
	require.ErrorContains(t, err, "there is no file a.go")
}

func TestMalformedRecipes(t *testing.T) {
	for text, says := range map[string]string{
		"caught-by: T\n":                        "title",
		"T\n\ncaught: T\n":                      `"caught"`,
		"T\n\nbreaks: R\nmore prose\n":          "key: value",
		"T\n-- a.go: old --\nx\n":               "no new text",
		"T\n-- a.go: new --\nx\n":               "no old text",
		"T\n-- a: old --\nx\n-- b: new --\nx\n": "no new text",
	} {
		_, err := recipeOf(t, text)
		require.ErrorContains(t, err, says)
	}
}

// A mutant must name a rule, and a test in the table of labs.
func TestMutantsNameTheirNemesis(t *testing.T) {
	lab := markstest.Toy()
	for text, says := range map[string]string{
		"T\n\nbreaks: R\n":                   "caught-by: TEST",
		"T\n\ncaught-by: TestGreets0B\n":     "breaks: RULE",
		"T\n\ncaught-by: TestX\nbreaks: R\n": "TestX is not a test of lab0-toy",
	} {
		path := filepath.Join(t.TempDir(), "bug.mutant")
		require.NoError(t, os.WriteFile(path, []byte(text), 0o644))
		_, err := ReadMutant(path, lab)
		require.ErrorContains(t, err, says)
	}
}

func TestFactsOfAMutant(t *testing.T) {
	path := filepath.Join(t.TempDir(), "bug.mutant")
	head := []byte("T\n\ncaught-by: TestGreets0B\nbreaks: R\nshows: node 3, at 5\nshows: index: 7\n")
	require.NoError(t, os.WriteFile(path, head, 0o644))
	m, err := ReadMutant(path, markstest.Toy())
	require.NoError(t, err)
	require.Equal(t, []string{"node 3, at 5", "index: 7"}, m.Shows)
}
