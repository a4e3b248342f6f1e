package repotest

import (
	"go/ast"
	"go/parser"
	"go/token"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/runner/runnertest"
)

// A goTest is a command of a make target that runs tests.
type goTest struct {
	packages   []string // import paths
	run, skip  *regexp.Regexp
	short, all bool
	race       bool
}

// A slowTest is a test, and whether it does less with -short or without -all.
type slowTest struct {
	name       string
	short, all bool
}

// selects reports whether the command runs a test, although perhaps not all of it.
func (c *goTest) selects(pkg string, test slowTest) bool {
	matched := c.run == nil || c.run.MatchString(test.name)
	skipped := c.skip != nil && c.skip.MatchString(test.name)
	return slices.Contains(c.packages, pkg) && matched && !skipped
}

// ciJob matches a row of the table in .ci/run, with the version of Go and the targets.
var ciJob = regexp.MustCompile(`(?m)^[a-z]+ +[12] (oldest|newest)((?: [a-z-]+)+)$`)

// ciTargets returns the targets that CI runs with the oldest or the newest version of Go.
func ciTargets(t *testing.T, version string) (targets []string) {
	for _, row := range ciJob.FindAllStringSubmatch(runnertest.ReadText(t, ".ci/run"), -1) {
		if row[1] == version {
			targets = append(targets, strings.Fields(row[2])...)
		}
	}
	return targets
}

// recipes returns the commands that make would run for some targets.
func recipes(t *testing.T, targets ...string) string {
	t.Setenv("MAKEFLAGS", "") // of the make that runs this test
	return output(t, "make", append([]string{"--dry-run", "--no-print-directory"}, targets...)...)
}

// The jobs with the newest Go run the commands of make test-all, and no command twice.
func TestCIRunsAllTargets(t *testing.T) {
	runnertest.Slow(t)
	enterRepository(t)
	require.Contains(t, ciTargets(t, "oldest"), "test")
	commands := func(targets ...string) (lines []string) {
		for line := range strings.Lines(recipes(t, targets...)) {
			if strings.HasPrefix(line, "go ") || strings.HasPrefix(line, ".ci/") && !strings.HasPrefix(line, ".ci/compile") {
				lines = append(lines, line)
			}
		}
		return lines
	}
	require.ElementsMatch(t, commands("test-all"), commands(append(ciTargets(t, "newest"), "CHECK_RUNS=2")...))
}

// make test-all runs all of each test. The target test-long leaves out only the figures and what depends on -all, and it
// uses -short only under the race detector. The names of the tests that depend on -all begin with TestCostly, by which
// make selects them.
func TestEachTestHasATarget(t *testing.T) {
	runnertest.Slow(t)
	enterRepository(t)
	long, all := testCommands(t, "test-long"), testCommands(t, "test-all")

	found := 0
	for _, pkg := range strings.Fields(output(t, "go", "list", "./...")) {
		isLab := strings.HasPrefix(path.Base(pkg), "lab") && path.Dir(pkg) == "distlabs"
		if isLab || strings.Contains(pkg, "/grader/hidden/") {
			continue // make check runs these with solutions
		}
		for _, test := range slowTests(t, strings.TrimPrefix(pkg, "distlabs/")) {
			if test.name == "TestReferenceAndStubs" {
				continue // it is the part of make check that make test runs
			}
			found++
			require.Equal(t, test.all, strings.HasPrefix(test.name, "TestCostly"),
				"%s: %s depends on -all if and only if its name begins with TestCostly", pkg, test.name)
			runsAll := func(c *goTest) bool {
				shortened := test.short && c.short || test.all && !c.all
				return c.selects(pkg, test) && !shortened
			}
			require.True(t, slices.ContainsFunc(all, runsAll), "no target runs all of %s in %s", test.name, pkg)
			runsMost := func(c *goTest) bool { return c.selects(pkg, test) && (!c.short || c.race) }
			if path.Base(pkg) != "figures" {
				require.True(t, slices.ContainsFunc(long, runsMost), "make test-long lacks %s in %s", test.name, pkg)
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

// testCommands returns the go test commands of a target. It ignores those of a script, such as .ci/test. It fails
// unless the target also checks the labs with their mutants and variants.
func testCommands(t *testing.T, target string) (commands []*goTest) {
	lines := recipes(t, target)
	require.Regexp(t, `(?m)^go run \./grader check +-runs 2 -o `, lines)
	for line := range strings.Lines(lines) {
		line = strings.TrimPrefix(line, "go run ./grader/ci/slowest ")
		rest, ok := strings.CutPrefix(strings.TrimSpace(line), "go test ")
		if !ok || strings.HasPrefix(rest, "-C ") { // in another module
			continue
		}
		c, patterns := new(goTest), []string(nil)
		for words := strings.Fields(rest); len(words) > 0; words = words[1:] {
			switch word := words[0]; {
			case word == "-short":
				c.short = true
			case word == "-race":
				c.race = true
			case word == "-all":
				c.all = true
			case word == "-run", word == "-skip", word == "-timeout", word == "-p":
				value := strings.Trim(words[1], "'")
				switch word {
				case "-run":
					c.run = regexp.MustCompile(value)
				case "-skip":
					c.skip = regexp.MustCompile(value)
				}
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

// slowTests returns the tests of a folder. They may depend on the flags in functions that they call.
func slowTests(t *testing.T, dir string) (tests []slowTest) {
	files, err := filepath.Glob(filepath.Join(dir, "*_test.go"))
	require.NoError(t, err)
	functions := make(map[string]*ast.FuncDecl)
	for _, name := range files {
		file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.SkipObjectResolution)
		require.NoError(t, err)
		for _, decl := range file.Decls {
			if f, ok := decl.(*ast.FuncDecl); ok && f.Recv == nil {
				functions[f.Name.Name] = f
			}
		}
	}
	for name, f := range functions {
		if !strings.HasPrefix(name, "Test") || name == "TestMain" {
			continue
		}
		test := slowTest{name: name}
		seen := map[string]bool{name: true}
		var look func(n ast.Node) bool
		look = func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.SelectorExpr:
				if x, ok := n.X.(*ast.Ident); ok {
					use := x.Name + "." + n.Sel.Name
					test.short = test.short || use == "testing.Short" || use == "runnertest.Slow"
					test.all = test.all || use == "runnertest.All" || use == "runnertest.Costly" || use == "runnertest.Few"
				}
			case *ast.Ident:
				if called := functions[n.Name]; called != nil && !seen[n.Name] {
					seen[n.Name] = true
					ast.Inspect(called.Body, look)
				}
			}
			return true
		}
		ast.Inspect(f.Body, look)
		tests = append(tests, test)
	}
	return tests
}
