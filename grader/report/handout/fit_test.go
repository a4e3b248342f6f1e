package handout

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/tools/txtar"

	"distlabs/grader/marks"
)

func part(name string, points int, bonus bool) marks.Part {
	return marks.Part{Name: name, Bonus: bonus, Tests: []marks.Test{{Points: points}}}
}

// toy has lab 1 without 1C and 1D. Compared with the pages, 1A and 1B have other points, and 1A is the bonus part.
var toy = Course{
	All: []marks.Lab{
		{Dir: "lab1-toy", Parts: []marks.Part{{Name: "1A"}, {Name: "1B"}, {Name: "1C"}, {Name: "1D"}}},
		{Dir: "lab2-shop", Parts: []marks.Part{{Name: "2A"}}},
	},
	Used: []marks.Lab{
		{Dir: "lab1-toy", RaceCost: 10, Parts: []marks.Part{part("1A", 40, true), part("1B", 60, false)}},
	},
}

// The archive has pages in the folder handouts, and the expected result in the folder want.
func TestFit(t *testing.T) {
	archive, err := txtar.ParseFile("testdata/fit.txtar")
	require.NoError(t, err)
	for _, lineEnd := range []string{"\n", "\r\n"} {
		pages := make(map[string][]byte)
		want := make(map[string]string)
		for _, f := range archive.Files {
			if name, ok := strings.CutPrefix(f.Name, "want/"); ok {
				want["handouts/"+name] = string(f.Data)
			} else {
				pages[f.Name] = []byte(strings.ReplaceAll(string(f.Data), "\n", lineEnd))
			}
		}
		fitted, err := toy.Fit(pages)
		require.NoError(t, err)
		got := make(map[string]string)
		for name, text := range fitted {
			got[name] = string(text)
		}
		require.Equal(t, want, got)
	}
}

func TestMarksMustBePairs(t *testing.T) {
	for _, page := range []string{"\n<!-- if 1A -->\ntext\n", "\ntext<!-- if 1A --> more\n", "\n<!-- end -->\n"} {
		_, err := toy.Fit(map[string][]byte{"handouts/a.md": []byte(page)})
		require.ErrorContains(t, err, "handouts/a.md:2: ")
	}
}

func TestTextThatIsNeverReleased(t *testing.T) {
	const page = "handouts/a.md"
	for _, text := range []string{
		"Read [the steps](#steps).<!-- if never --> A hint.<!-- end -->\n<!-- if never -->\n## Steps\n\n1. Vote.\n<!-- end -->\n",
		"Read [the steps](#steps).\n## Steps <!-- only never -->\n\n1. Vote.\n",
	} {
		for _, c := range []*Course{&toy, new(Course)} {
			fitted, err := c.Fit(map[string][]byte{page: []byte(text)})
			require.NoError(t, err)
			require.Equal(t, "Read the steps.\n", string(fitted[page]))
		}
	}
}

func TestTextAboutBonusParts(t *testing.T) {
	const page = "handouts/lab1-toy.md"
	for bonus, want := range map[bool]string{true: "Begin. Some parts are optional.\n", false: "Begin.\n"} {
		c := Course{Used: []marks.Lab{{Dir: "lab1-toy", Parts: []marks.Part{part("1A", 1, bonus)}}}}
		text := []byte("Begin.<!-- if bonus --> Some parts are optional.<!-- end -->")
		fitted, err := c.Fit(map[string][]byte{page: text})
		require.NoError(t, err)
		require.Equal(t, want, string(fitted[page]))
	}
}
