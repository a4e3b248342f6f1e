package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/ci"
	"distlabs/grader/internal/disk"
	"distlabs/grader/marks/settings"
	"distlabs/grader/runner/runnertest"
)

// ownTest is the test that the page "Adapting the course" shows.
const ownTest = "TestTwoFollowersCatchUp4B"

// exampleOfAdapting returns the block of code on this page that begins with a word.
func exampleOfAdapting(t *testing.T, word string) string {
	t.Helper()
	block := regexp.MustCompile("(?s)```\\w*\n(" + word + ".*?)```")
	m := block.FindStringSubmatch(runnertest.ReadText(t, "docs/adapting.md"))
	require.NotNil(t, m, word)
	return m[1]
}

var exampleOfSettings = regexp.MustCompile("(?s)```yaml\n(.*?)```")

// Every example of course.yaml in the manual works when it is pasted, and causes no warning about prerequisites.
func TestExamplesOfSettings(t *testing.T) {
	course := theCourse(t)
	pages, err := filepath.Glob("docs/*.md")
	require.NoError(t, err)
	var deadlines []int
	for _, page := range pages {
		for _, example := range exampleOfSettings.FindAllStringSubmatch(runnertest.ReadText(t, page), -1) {
			parsed, err := settings.Parse([]byte(example[1]), course.Labs, course.SuiteNames)
			require.NoError(t, err, page)
			used := parsed.Graded(course.Labs, nil)
			for _, lab := range used {
				require.Empty(t, settings.Gaps(&lab, used), page)
				require.Empty(t, parsed.OrderWarnings(course.Labs, lab.Dir), page)
			}
			if filepath.Base(page) == "course.md" {
				deadlines = append(deadlines, len(parsed.Schedule(used...)))
			}
		}
	}
	require.Equal(t, []int{11, 9}, deadlines, "the number of deadlines in each calendar")
}

// The example of an own test passes on the reference.
func TestCostlyExampleOfAnOwnTest(t *testing.T) {
	runnertest.Costly(t)
	course := theCourse(t)
	dir := t.TempDir()
	const name = "TestOfTheManual4B" // the instructor may have copied the example
	example := filepath.Join(dir, "example_test.go")
	source := strings.Replace(exampleOfAdapting(t, "package"), ownTest, name, 1)
	require.NoError(t, os.WriteFile(example, []byte(source), 0o644))
	require.NoError(t, runGrader(t, "overlay", "-lab", "lab4-raft", "-o", dir))
	file := filepath.Join(dir, "lab4-raft", "overlay.json")
	var overlay struct{ Replace map[string]string }
	require.NoError(t, disk.ReadJSON(file, &overlay))
	overlay.Replace[course.Path("grader/hidden/lab4-raft/manual_test.go")] = example
	require.NoError(t, disk.WriteJSON(file, overlay))
	cmd := exec.Command("go", "test", "-v", "-vet=off", "-overlay", file, "-run", name, "./hidden/lab4-raft")
	out, err := cmd.CombinedOutput()
	require.NoError(t, err, "%s", out)
	require.Contains(t, string(out), "--- PASS: "+name)
}

// The manual has the hours of each part, and the README those of each lab without its bonus parts.
func TestInstructorsKnowTheHours(t *testing.T) {
	ci.Editorial(t)
	page := runnertest.ReadText(t, "docs/course.md")
	front := runnertest.ReadText(t, "../README.md")
	hours := func(text, row string) (n int) { // 0 if there is no such row
		if m := regexp.MustCompile(`\| ` + row + ` \| (\d+) \|`).FindStringSubmatch(text); m != nil {
			n, _ = strconv.Atoi(m[1])
		}
		return n
	}
	total := 0
	for i, lab := range labs {
		sum := 0
		for _, part := range lab.Parts {
			title := part.Name + " " + part.Title
			if part.Bonus {
				title += " (bonus)"
			}
			n := hours(page, regexp.QuoteMeta(title))
			if n == 0 {
				t.Errorf("docs/course.md has no hours for %q", title)
			}
			if !part.Bonus {
				sum += n
			}
		}
		if n := hours(front, fmt.Sprintf(`%d, [^|]+ \| [^|]+`, i+1)); n != sum {
			t.Errorf("README.md has %d hours for %s; the required parts in docs/course.md have %d", n, lab.Dir, sum)
		}
		total += sum
	}
	if n := hours(front, `together \|`); n != total {
		t.Errorf("README.md has %d hours for all labs; the required parts in docs/course.md have %d", n, total)
	}
}

// The manual has the points of each lab, and the names of the bonus parts.
func TestInstructorsKnowThePointsOfEachLab(t *testing.T) {
	ci.Editorial(t)
	page := runnertest.ReadText(t, "docs/points.md")
	var bonusParts []string
	for i, lab := range labs {
		bonus := -lab.Points()
		for _, part := range lab.Parts {
			bonus += part.Points()
			if part.Bonus {
				bonusParts = append(bonusParts, part.Name)
			}
		}
		cell := fmt.Sprintf(" %d ", bonus)
		if bonus == 0 {
			cell = " "
		}
		row := regexp.MustCompile(fmt.Sprintf(`(?m)^\| %d, [^|]+\| %d \|%s\|`, i+1, lab.Points(), cell))
		if !row.MatchString(page) {
			t.Errorf("docs/points.md must have %d points and %d bonus points for %s", lab.Points(), bonus, lab.Dir)
		}
	}
	requiredParts := regexp.MustCompile(`(?m)^\| required parts \| (all except [^|]+) \|`)
	row := requiredParts.FindStringSubmatch(runnertest.ReadText(t, "docs/course.md"))
	require.NotNil(t, row, "docs/course.md has no row with the required parts")
	named := regexp.MustCompile(`\b\d[A-Z]\b`).FindAllString(row[1], -1)
	require.Equal(t, bonusParts, named, "the bonus parts in labs.go and in docs/course.md")
}
