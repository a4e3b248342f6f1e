package repotest

import (
	"os/exec"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/ci/testscan"
	"distlabs/grader/runner/runnertest"
)

// A goTest is a command of a make target that runs tests.
type goTest struct {
	packages   []string // import paths
	run        *regexp.Regexp
	short, all bool
}

// selects reports whether the command runs a test, although perhaps not all of it.
func (c *goTest) selects(pkg string, test testscan.Test) bool {
	return slices.Contains(c.packages, pkg) && (c.run == nil || c.run.MatchString(test.Name))
}

// ciJob matches a row of the table in .ci/run, with its targets.
var ciJob = regexp.MustCompile(`(?m)^[a-z]+ +[12]((?: [a-z-]+)+)$`)

// ciTargets returns the targets that CI runs.
func ciTargets(t *testing.T) (targets []string) {
	for _, row := range ciJob.FindAllStringSubmatch(runnertest.ReadText(t, ".ci/run"), -1) {
		targets = append(targets, strings.Fields(row[1])...)
	}
	return targets
}

// recipes returns the commands that make would run for some targets.
func recipes(t *testing.T, targets ...string) string {
	t.Setenv("MAKEFLAGS", "") // of the make that runs this test
	return output(t, "make", append([]string{"--dry-run", "--no-print-directory"}, targets...)...)
}

// The jobs run the commands of make test-all, and no command twice.
func TestCIRunsAllTargets(t *testing.T) {
	runnertest.Slow(t)
	enterRepository(t)
	commands := func(targets ...string) (lines []string) {
		for line := range strings.Lines(recipes(t, targets...)) {
			if strings.HasPrefix(line, "go ") || strings.HasPrefix(line, ".ci/") && !strings.HasPrefix(line, ".ci/compile") {
				lines = append(lines, line)
			}
		}
		return lines
	}
	require.ElementsMatch(t, commands("test-all"), commands(append(ciTargets(t), "CHECK_RUNS=2")...))
}

// make test-all runs all of each test. The target test-long leaves out only the figures, racetest and the tests that depend
// on -all. The names of those begin with TestCostly, by which make selects them.
func TestEachTestHasATarget(t *testing.T) {
	runnertest.Slow(t)
	enterRepository(t)
	long, all := testCommands(t, "test-long"), testCommands(t, "test-all")

	found := 0
	for pkg := range strings.FieldsSeq(output(t, "go", "list", "./...")) {
		isLab := strings.HasPrefix(path.Base(pkg), "lab") && path.Dir(pkg) == "distlabs"
		if isLab || strings.Contains(pkg, "/grader/hidden/") {
			continue // make check runs these with solutions
		}
		tests, err := testscan.Folder(strings.TrimPrefix(pkg, "distlabs/"))
		require.NoError(t, err)
		for _, test := range tests {
			if test.Name == "TestReferenceAndStubs" {
				continue // it is the part of make check that make test runs
			}
			found++
			require.Equal(t, test.All, strings.HasPrefix(test.Name, "TestCostly"),
				"%s: %s depends on -all if and only if its name begins with TestCostly", pkg, test.Name)
			runsAll := func(c *goTest) bool {
				shortened := (test.Short || test.Omitted) && c.short || test.All && !c.all
				return c.selects(pkg, test) && !shortened
			}
			require.True(t, slices.ContainsFunc(all, runsAll), "no target runs all of %s in %s", test.Name, pkg)
			if path.Base(pkg) != "figures" && path.Base(pkg) != "racetest" && !test.All {
				require.True(t, slices.ContainsFunc(long, runsAll), "make test-long lacks %s in %s", test.Name, pkg)
			}
		}
	}
	require.Greater(t, found, 50)
}

func output(t *testing.T, program string, args ...string) string {
	t.Helper()
	out, err := exec.Command(program, args...).Output()
	require.NoError(t, err, "%s %v", program, args)
	return string(out)
}

// timing matches the command that records the times of a go test command.
var timing = regexp.MustCompile(`^go run \./grader/ci/slowest \S+ `)

// testCommands returns the go test commands of a target. It fails unless the target also checks the labs with their
// mutants and variants.
func testCommands(t *testing.T, target string) (commands []*goTest) {
	lines := recipes(t, target)
	require.Regexp(t, `(?m)^go run \./grader check +-runs 2 -o `, lines)
	for line := range strings.Lines(lines) {
		line = timing.ReplaceAllString(strings.Replace(line, ".ci/test ", "go test -short ", 1), "")
		rest, ok := strings.CutPrefix(strings.TrimSpace(line), "go test ")
		if !ok || strings.HasPrefix(rest, "-C ") { // in another module
			continue
		}
		c, patterns := new(goTest), []string(nil)
		for words := strings.Fields(rest); len(words) > 0; words = words[1:] {
			switch word := words[0]; {
			case word == "-short":
				c.short = true
			case word == "-all":
				c.all = true
			case word == "-run":
				c.run = regexp.MustCompile(strings.Trim(words[1], "'"))
				words = words[1:]
			case word == "-timeout", word == "-p":
				words = words[1:]
			case !strings.HasPrefix(word, "-"):
				patterns = append(patterns, word)
			}
		}
		c.packages = strings.Fields(output(t, "go", append([]string{"list"}, patterns...)...))
		commands = append(commands, c)
	}
	require.NotEmpty(t, commands)
	return commands
}
