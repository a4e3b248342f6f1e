package release

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"distlabs/grader/marks"
	"distlabs/grader/marks/settings"
)

// toyWith returns the toy course with a table of points in the handout of lab 1, and with the settings in a text. Part
// 2A builds on 1A.
func toyWith(t *testing.T, file string) *Course {
	t.Helper()
	c := toy(t)
	for _, part := range c.Labs[0].Parts {
		for i := range part.Tests {
			part.Tests[i].Points = 1
		}
	}
	c.Labs[1].Parts[0].On = []string{"1A"}
	c.Labs[1].Parts[0].Tests = []marks.Test{{Name: "TestSell2A", Points: 9}}
	c.Tree["handouts/lab1-toy.md"] = append(c.Tree["handouts/lab1-toy.md"],
		"\n| part | points |\n|---|---|\n| 1A one | 1 |\n| 1B many | 3 |\n"...)
	var err error
	c.Settings, err = settings.Parse([]byte(file), c.Labs, nil)
	require.NoError(t, err)
	return c
}

func TestPagesFollowTheSettings(t *testing.T) {
	r := released(t, toyWith(t, `
name: "*Toys* | <b>more</b>"
contact: Ada Staff <ada_s@example.org>, https://example.org/~a_b
zone: UTC
late: {per_day: 5}
labs:
  lab1-toy:
    weight: 1
    deadline: 2030-01-31 12:00
    parts: {1A: {points: 60}, 1B: {points: 15, bonus: true}}
    tests: {TestNothing1B: dropped}
`), Options{})
	require.NoError(t, r.AddSite())
	require.NoError(t, r.Check())
	require.Empty(t, r.Files.Below("lab2-shop"))
	require.Equal(t, toy(t).Version(), r.Version)
	require.Contains(t, string(r.Files["handouts/lab1-toy.md"]), "| 1A one | 60 |\n| 1B many (bonus) | 15 |\n")
	require.False(t, r.HasTest("lab1-toy", "TestNothing1B"))
	require.True(t, r.HasTest("lab1-toy", "TestFigure7_1B"))

	require.Contains(t, string(r.Files["README.md"]), "| 60, and 15 bonus | 100 % |")
	require.Contains(t, string(r.Files["README.md"]),
		"| Thu 2030-01-31 12:00 UTC | [lab1-toy](handouts/lab1-toy.md) | 1A, 1B | 60 points + 15 bonus points |")
	require.Contains(t, string(r.Files["README.md"]), "\nEach late day costs 5 points")
	start := string(r.Files["site/index.html"])
	require.Contains(t, start, ">*Toys* | &lt;b&gt;more&lt;/b&gt;</h1>")
	require.Contains(t, start, `<a href="mailto:ada_s@example.org">`)
	require.Contains(t, start, `<a href="https://example.org/~a_b">`)
	require.NotContains(t, start, "<b>more")
	require.Contains(t, string(r.Files["site/handouts/lab1-toy.html"]), "due Thu 2030-01-31 12:00 UTC")
}

// The schedule is in date order across labs, and students hear about a moved date.
func TestPartsWithTheirOwnDeadlines(t *testing.T) {
	const file = `
zone: UTC
labs:
  lab1-toy: {deadline: 2030-03-01, parts: {1A: {deadline: 2030-01-01}, 1B: {}}}
  lab2-shop: {deadline: 2030-02-01}
`
	c := newCheckout(t)
	c.Course = toyWith(t, file)
	r := released(t, c.Course, Options{})
	require.NoError(t, r.AddSite())
	for _, page := range []string{"README.md", "site/index.html"} {
		require.Regexp(t, `(?s)2030-01-01.*1A.*1 point.*2030-02-01.*2A.*9 points.*2030-03-01.*1B.*3 points`,
			string(r.Files[page]))
	}
	require.Regexp(t, `due Tue 2030-01-01 .*\(1A\), Fri 2030-03-01 .*\(1B\)`, string(r.Files["site/handouts/lab1-toy.html"]))

	c.grow(Options{})
	c.Course = toyWith(t, strings.Replace(file, "2030-01-01", "2030-01-08", 1))
	require.Equal(t, "Changed: README.md", c.grow(Options{}).News)
}

// Students get a part that is not used only if another one builds on it, or if a flag names it.
func TestPartsThatAreNotUsed(t *testing.T) {
	course := toyWith(t, "labs: {lab2-shop: {}}")
	r := released(t, course, Options{})
	require.Contains(t, string(r.Files["handouts/lab1-toy.md"]), "| 1A one | 0 |\n")
	require.NotContains(t, string(r.Files["handouts/lab1-toy.md"]), "1B")
	require.Equal(t, []string{"1A"}, publicParts(r.Files, r.labs[0]))

	r = released(t, toyWith(t, "labs: {lab1-toy: {parts: {1A: {}}}}"), Options{Parts: []string{"1B"}})
	require.Contains(t, string(r.Files["handouts/lab1-toy.md"]), "| 1A one | 1 |\n| 1B many | 3 |\n")
	require.Equal(t, []string{"1B"}, publicParts(r.Files, r.labs[0]))
}

// A dropped test that a page names stays public, so that the page remains right.
func TestADroppedTestThatIsNamed(t *testing.T) {
	course := toyWith(t, "labs: {lab1-toy: {tests: {TestNothing1B: dropped}}}")
	course.Tree["handouts/more.md"] = []byte("Run `TestNothing1B`.\n")
	require.True(t, released(t, course, Options{}).HasTest("lab1-toy", "TestNothing1B"))
}

// The web site has the pages, their figures and the code to which they link, but no solution.
func TestSiteHasNoSolution(t *testing.T) {
	r := released(t, toy(t), Options{Reference: []string{"lab1-toy"}})
	require.NoError(t, r.AddSite())
	require.Contains(t, r.Files, "site/handouts/figures/toy.svg")
	require.Contains(t, string(r.Files["site/handouts/lab1-toy.html"]), `"../code/lab1-toy--toy.go.html">Count`)
	require.Contains(t, string(r.Files["site/code/lab1-toy--toy.go.html"]), "Your code here")
	for _, name := range r.Files.Below("site") {
		require.NotContains(t, string(r.Files[name]), "tally", name)
	}
}

// The README does not list the stubs, the types and the rules of a part that is not used.
func TestFilesOfUnusedPartsAreNotListed(t *testing.T) {
	course := toyWith(t, "labs: {lab1-toy: {parts: {1A: {}}}}")
	course.Tree["lab1-toy/many.go"] = []byte(`import "distlabs/lab1-toy/manyapi" // Your code here (1B).`)
	course.Tree["lab1-toy/manyapi/api.go"] = []byte("package manyapi")
	course.Tree["lab1-toy/manytest/rules.go"] = []byte("package manytest")
	readme := string(released(t, course, Options{}).Files["README.md"])
	require.NotContains(t, readme, "lab1-toy/many")
	require.Contains(t, readme, "[toytest/rules.go](lab1-toy/toytest/rules.go)")
}

func TestALatePercentageStaysAPercentage(t *testing.T) {
	rule := lateRule(marks.Late{PerDay: 10, Most: 50, PercentOf: 80, Until: 7 * 24 * time.Hour})
	require.Regexp(t, `10% of the points due at that deadline, up to 50%.* 7 days`, rule)
	require.NotContains(t, rule, "8")
}

func TestAStandalonePartBringsOnlyTheCodeOfEarlierLabs(t *testing.T) {
	c := toyWith(t, "labs: {lab2-shop: {}}")
	c.Labs[1].Parts[0].On = nil
	c.Labs[1].Parts[0].Standalone = true
	first := released(t, c, Options{})
	second, err := c.releaseAfter(first.Files, Options{})
	require.NoError(t, err)
	for _, r := range []*Release{first, second} {
		require.Equal(t, []string{"lab2-shop"}, labNames(r.Labs()))
		require.NoError(t, r.Check())
		require.NotContains(t, r.Files, "handouts/lab1-toy.md")
		require.NotEmpty(t, r.Files.directly("lab1-toy"))
		for _, name := range r.Files.directly("lab1-toy") {
			require.True(t, isSource(name), name)
		}
	}
	news := first.news(nil, first.Files)
	require.Contains(t, news, "lab1-toy")
	require.NotContains(t, news, "lab1-toy/", "the earlier lab's files aren't listed one by one")
}

func TestReadmeStatesFreeDaysAndMarkedWork(t *testing.T) {
	r := released(t, toyWith(t, `
zone: UTC
late: {per_day: 5}
free_days: 5
free_days_per_deadline: 2
marked: {exam: {points: 80, weight: 1}}
labs:
  lab1-toy: {weight: 3, deadline: 2030-01-31 12:00, parts: {1A: 60, 1B: 30}, marked: {style: {points: 10, file: NOTES.md}}}
`), Options{})
	require.NoError(t, r.Check())
	readme := string(r.Files["README.md"])
	require.Contains(t, readme, "For style, write the file `lab1-toy/NOTES.md`")
	require.Contains(t, readme, ", style (marked by the staff) | 100 | 75 % |\n| exam | marked by the staff | 80 | 25 % |")
	require.Contains(t, readme, "| 1A, 1B, style | 100 points |")
	require.Regexp(t, "5 free late days.* 2 at", readme)
	for name, text := range r.Files {
		require.True(t, name == "README.md" || !strings.Contains(string(text), "style"), "%s names the marked part", name)
	}
}
