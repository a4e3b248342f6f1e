package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/course"
)

func TestCheckpointTitles(t *testing.T) {
	const page = `
# 1A: steps
1. **Write ['Tick'](clock.go).** Make 'TestA1A' pass.

<details>
<summary>Hint</summary>

1. **Not a step.**

</details>

2. <!-- if 1B -->**Who counts?**<!-- end --> This step
has two lines.

   Make 'TestB1A' pass.
<!-- Make 'TestCommentedOut1A' pass. -->

## Rounds
- **Wait**, then retry.

Make 'TestC1A' pass.

Make 'TestD1A' pass.

## Leaving
'''
# not a heading
'''
Make 'TestE1A' pass.
`
	all := handoutPage{text: strings.ReplaceAll(page, "'", "`")}.checkpoints()
	var got []string
	for _, c := range all {
		got = append(got, fmt.Sprint(c.line, " ", c.title(all, c.tests[0])))
	}
	require.Equal(t, []string{
		`2 "Write Tick"`, `14 "Who counts?"`, `20 "Rounds" up to TestC1A`, `22 "Rounds" up to TestD1A`, `28 "Leaving"`,
	}, got)
}

// The grader's TestCostlyCheckpoints proves that each recipe's program passes the checkpoints so far, and fails a test
// of the next one. Whichever test that is, and even if all later tests fail too, the position must be that checkpoint.
func TestPositionAtEachCheckpoint(t *testing.T) {
	if os.Getenv("DISTLABS_EDITORIAL") == "" || testing.Short() {
		t.Skip("a slow editorial check: an instructor's own checkpoints need no recipes")
	}
	t.Parallel()
	const root = "../../.."
	labs, err := course.Labs(root)
	require.NoError(t, err)
	for _, name := range labs {
		number, _, _ := strings.Cut(strings.TrimPrefix(name, "lab"), "-")
		parts, err := filepath.Glob(filepath.Join(root, "grader/labcheck/testdata/steps", number+"?"))
		require.NoError(t, err)
		require.NotEmpty(t, parts, name)
		for _, dir := range parts {
			checkPositions(t, lab{root: root, name: name}, checkpointsInRecipes(t, dir))
		}
	}
}

var (
	positionLine     = regexp.MustCompile(`^(\w+: \d+ of \d+) checkpoints? done\. Next: (".+), (\S+):(\d+)$`)
	recipeCheckpoint = regexp.MustCompile(`(?m)^checkpoint: (.*\w)`)
)

// checkPositions checks the position for each test of a part's checkpoints.
func checkPositions(t *testing.T, l lab, checkpoints [][]string) {
	all := slices.Concat(checkpoints...)
	require.True(t, slices.IsSortedFunc(all, l.stepOrder().compare), "the earliest failure is explained")
	byTitle := make(map[string]int)
	for done, tests := range checkpoints {
		for _, test := range tests {
			m := positionLine.FindStringSubmatch(l.positionInHandout(test, all))
			require.NotNil(t, m, test)
			require.Equal(t, fmt.Sprintf("%s: %d of %d", l.partOf(test), done, len(checkpoints)), m[1], test)

			if other, isUsed := byTitle[m[2]]; isUsed {
				require.Equal(t, done, other, "two checkpoints have the title %s", m[2])
			}
			byTitle[m[2]] = done

			page, err := os.ReadFile(filepath.Join(l.root, m[3]))
			require.NoError(t, err)
			line, err := strconv.Atoi(m[4])
			require.NoError(t, err)
			require.Contains(t, strings.Split(string(page), "\n")[line-1], test)
		}
		t.Log(l.positionInHandout(tests[0], all))
	}
}

// checkpointsInRecipes returns the tests of each checkpoint among a part's recipes.
func checkpointsInRecipes(t *testing.T, dir string) (checkpoints [][]string) {
	recipes, err := filepath.Glob(filepath.Join(dir, "[0-9]*.txtar"))
	require.NoError(t, err)
	for _, recipe := range recipes {
		text, err := os.ReadFile(recipe)
		require.NoError(t, err)
		if m := recipeCheckpoint.FindSubmatch(text); m != nil {
			checkpoints = append(checkpoints, strings.Split(string(m[1]), ", "))
		}
	}
	return checkpoints
}
