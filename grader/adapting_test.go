package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/disk"
	"distlabs/grader/internal/settings"
	"distlabs/grader/marks"
	"distlabs/grader/trial/trialtest"
)

// ownTest is the test that the page "Adapting the course" shows.
const ownTest = "TestTwoFollowersCatchUp4B"

// exampleOfAdapting returns the block of code on this page that begins with a word.
func exampleOfAdapting(t *testing.T, word string) string {
	t.Helper()
	block := regexp.MustCompile("(?s)```\\w*\n(" + word + ".*?)```")
	m := block.FindStringSubmatch(trialtest.ReadText(t, "docs/adapting.md"))
	require.NotNil(t, m, word)
	return m[1]
}

func TestExampleOfSettings(t *testing.T) {
	course := theCourse(t)
	var err error
	suites := func(lab *marks.Lab) ([]string, error) {
		names, err := course.SuiteNames(lab)
		return append(names, ownTest), err
	}
	course.Settings, err = settings.Parse([]byte(exampleOfAdapting(t, "name:")), course.Labs, suites)
	require.NoError(t, err)
	used, err := selectLabs(course, "")
	require.NoError(t, err)
	require.Len(t, used, 2)
	for i := range used {
		require.Equal(t, 100, used[i].Points())
		require.Empty(t, settings.Gaps(&used[i], used))
	}
}

// The example of an own test passes on the reference.
func TestCostlyExampleOfAnOwnTest(t *testing.T) {
	trialtest.Costly(t)
	course := theCourse(t)
	dir := t.TempDir()
	const name = "TestOfTheManual4B" // the instructor may have copied the example
	example := filepath.Join(dir, "example_test.go")
	source := strings.Replace(exampleOfAdapting(t, "package"), ownTest, name, 1)
	require.NoError(t, os.WriteFile(example, []byte(source), 0o644))
	mustRunGrader(t, course, "overlay", "-lab", "lab4-raft", "-o", dir)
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
