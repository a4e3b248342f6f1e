package handout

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

	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/course"
)

func TestWhereCheckpointsStart(t *testing.T) {
	const text = `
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

- **A remark.**

## Terms
1. Adopt a larger term.

## Elections
1. **Run a timer.**
2. **Vote.** Make 'TestF1A' pass. Then count. Make 'TestG1A' pass.

Make 'TestH1A' pass.

- **Retry.**
- **Give up.** Make 'TestI1A' pass.

Finally, all your loops must exit. Make 'TestJ1A' pass.

1. **A step of the old part.**

## 1B: another part
An introduction.

**Before you write**, answer this question.

Write the acceptor.

Make 'TestK1B' pass.
`
	all := page{text: strings.ReplaceAll(text, "'", "`")}.checkpoints()
	var got []string
	for _, c := range all {
		got = append(got, fmt.Sprint(c.start.line, " ", c.start.title()))
	}
	require.Equal(t, []string{
		`2 "Write Tick"`, `11 "Who counts?"`, `18 "Wait"`, `18 "Wait"`, `28 "Leaving"`,
		`33 "Terms", step 1`, `37 "Vote"`, `37 "Vote"`, `41 "Retry"`, `44 "Finally, all your loops must …"`,
		`53 "Write the acceptor …"`,
	}, got)
}

// The grader's TestCostlyCheckpoints proves that each recipe's program passes the checkpoints so far, and fails a test
// of the next one. Whichever test that is, and even if all later tests fail too, the position must be that checkpoint.
func TestPositionAtEachCheckpoint(t *testing.T) {
	if os.Getenv("DISTLABS_EDITORIAL") == "" || testing.Short() {
		t.Skip("a slow editorial check: an instructor's own checkpoints need no recipes")
	}
	t.Parallel()
	const root = "../../../.."
	labs, err := course.Labs(root)
	require.NoError(t, err)
	for _, name := range labs {
		number, _, _ := strings.Cut(strings.TrimPrefix(name, "lab"), "-")
		parts, err := filepath.Glob(filepath.Join(root, "grader/labcheck/testdata/steps", number+"?"))
		require.NoError(t, err)
		require.NotEmpty(t, parts, name)
		for _, dir := range parts {
			checkPositions(t, lab.Lab{Root: root, Name: name}, checkpointsInRecipes(t, dir))
		}
	}
}

var (
	positionLine = regexp.MustCompile(
		`^(\w+: checkpoint \d+ of \d+) fails: (\w+)\. Next, if not yet written: (".+), (\S+):(\d+)$`)
	recipeCheckpoint = regexp.MustCompile(`(?m)^checkpoint: (.*\w)`)
)

// checkPositions checks the position for each test of a part's checkpoints.
func checkPositions(t *testing.T, l lab.Lab, checkpoints [][]string) {
	all := slices.Concat(checkpoints...)
	require.True(t, slices.IsSortedFunc(all, OrderOf(l).Compare), "the earliest failure is explained")
	for i, tests := range checkpoints {
		for _, test := range tests {
			m := positionLine.FindStringSubmatch(Position(l, test, all))
			require.NotNil(t, m, test)
			require.Equal(t, fmt.Sprintf("%s: checkpoint %d of %d", l.PartOf(test), i+1, len(checkpoints)), m[1], test)
			require.Equal(t, test, m[2])

			page, err := os.ReadFile(filepath.Join(l.Root, m[4]))
			require.NoError(t, err)
			line, err := strconv.Atoi(m[5])
			require.NoError(t, err)
			checkStart(t, strings.Split(string(page), "\n"), line-1, test)
		}
		t.Log(Position(l, tests[0], all))
	}
}

// checkStart checks that a student who starts at lines[start] neither skips a numbered step nor repeats a checkpoint on
// the way to a test.
func checkStart(t *testing.T, lines []string, start int, test string) {
	next := slices.IndexFunc(lines[start:], checkpointSentence.MatchString)
	require.GreaterOrEqual(t, next, 0, test)
	require.Contains(t, lines[start+next], "`"+test+"`")
	inFold := false
	for _, line := range slices.Backward(lines[:start]) {
		if checkpointSentence.MatchString(line) || partHeading.MatchString(line) {
			break
		}
		if inFold = line == "</details>" || inFold && line != "<details>"; !inFold {
			require.NotRegexp(t, `^\d+\. `, line, "a step before %s is skipped", test)
		}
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
