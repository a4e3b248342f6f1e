package repotest

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// starters are the files that start a program whose name is not a constant, such as "go" or "git", and what they start.
var starters = map[string]string{
	"labrpc/tool/testprocess/tests.go":   "tests",
	"labrpc/tool/testprocess/process.go": "tests, which follow schedules",
	"grader/runner/run.go":               "tests of a submission, whose output it does not trust",

	"labrpc/cmd/lab/main.go":                    "the program lab-main",
	"labrpc/cmd/lab-main/other_programs.go":     "another program of the course",
	"labrpc/cmd/lab-main/show_browser.go":       "a web browser",
	"labrpc/cmd/lab-main/cluster_kv.go":         "lab-cluster, in the terminal",
	"labrpc/cmd/lab-cluster/process.go":         "a node of a cluster",
	"labrpc/cmd/lab-cluster/clients.go":         "a client of a cluster",
	"lab5-kvraft/live/mover.go":                 "another client of a cluster",
	"labrpc/testsupport/browsertest/browser.go": "a browser",
	"labrpc/tool/computer/gocommand.go":         "an empty program with the race detector",
	"solutions/clusterbench/process.go":         "a node of a cluster",
	"grader/intake/git.go":                      "git, in the sandbox",
	"grader/intake/fetch/processes.go":          "lsof, to find running gits",
	"grader/release/verify.go":                  "the program lab of a release",
	"grader/release/reference.go":               "the same, on the reference solution",
	"grader/runner/build.go":                    "the go command, by its full path",
	"grader/runner/linter.go":                   "the grader itself, which then runs lint",
	"grader/sandbox/bubblewrap_linux.go":        "bubblewrap, to read its version",
	"grader/sandbox/inside_linux.go":            "the program in a sandbox, in its own place",
	"grader/sandbox/sandbox.go":                 "a copy of true(1), to try out a sandbox",
	"grader/sandbox/scratch.go":                 "the same",
	"grader/cli/servers_start.go":               "the grader itself, compiled with PostgreSQL",
	"grader/runner/store/storetest/postgres.go": "a database",
	"grader/ci/slowest/main.go":                 "go test on our own packages, for CI",
}

// Only package testprocess and the grader's package runner start tests. A new file in this list must not start any:
// use package testprocess.
func TestOnlyTwoPackagesStartTests(t *testing.T) {
	enterRepository(t)
	require.NoError(t, filepath.WalkDir(".", func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() && (d.Name() == "testdata" || path == "out" || strings.HasPrefix(d.Name(), ".") && path != ".") {
			return filepath.SkipDir
		}
		if filepath.Ext(path) != ".go" || strings.HasSuffix(path, "_test.go") {
			return nil
		}
		text, err := os.ReadFile(path)
		if err != nil || !startsProcess(t, string(text)) {
			return err
		}
		require.NotEmpty(t, starters[filepath.ToSlash(path)],
			"%s starts a program. To start tests, use package testprocess, which explains how they end", path)
		return nil
	}))
}

func TestStartsProcess(t *testing.T) {
	for text, starts := range map[string]bool{
		`import "os/exec"; var c = exec.Command("go", "build")`:                                false,
		`import "os/exec"; var c = exec.Command(path, "build")`:                                true,
		`import "os/exec"; var c = exec.CommandContext(ctx, "git")`:                            false,
		`import "os/exec"; var c = exec.CommandContext(ctx, b.path)`:                           true,
		`import run "os/exec"; var c = run.Command("./" + name)`:                               true,
		`import "os/exec"; var start = exec.Command`:                                           true,
		`import "os/exec"; var c = exec.Cmd{Path: path}`:                                       true,
		`import "os/exec"; func f(c *exec.Cmd) (string, error) { return exec.LookPath("go") }`: false,
		`import "os"; var p, err = os.StartProcess(path, nil, nil)`:                            true,
		`import "syscall"; var err = syscall.Exec(path, nil, nil)`:                             true,
		`var exec = none{}; var c = exec.Command(path)`:                                        false,
	} {
		require.Equal(t, starts, startsProcess(t, "package p; "+text), text)
	}
}

// startsProcess reports whether a file starts a program whose name is not a constant.
func startsProcess(t *testing.T, text string) (starts bool) {
	mentions := func(word string) bool { return strings.Contains(text, word) }
	if !mentions("exec") && !mentions("syscall") && !mentions("StartProcess") {
		return false
	}
	file, err := parser.ParseFile(token.NewFileSet(), "", text, parser.SkipObjectResolution)
	require.NoError(t, err)
	names := make(map[string]string) // of the packages, in this file
	for _, i := range file.Imports {
		path := strings.Trim(i.Path.Value, `"`)
		name := path[strings.LastIndexByte(path, '/')+1:]
		if i.Name != nil {
			name = i.Name.Name
		}
		names[name] = path
	}
	fixed := make(map[ast.Node]bool) // functions that are called with a constant
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.CallExpr:
			if f, ok := n.Fun.(*ast.SelectorExpr); ok {
				at := 0
				if f.Sel.Name == "CommandContext" {
					at = 1
				}
				if len(n.Args) > at {
					_, fixed[f] = n.Args[at].(*ast.BasicLit)
				}
			}
		case *ast.CompositeLit:
			if f, ok := n.Type.(*ast.SelectorExpr); ok && isFrom(names, f, "os/exec", "Cmd") {
				starts = true
			}
		case *ast.SelectorExpr:
			starts = starts || !fixed[n] && isFrom(names, n, "os/exec", "Command", "CommandContext") ||
				isFrom(names, n, "os", "StartProcess") ||
				isFrom(names, n, "syscall", "Exec", "ForkExec", "StartProcess")
		}
		return true
	})
	return starts
}

// isFrom reports whether a selector is one of some names of a package.
func isFrom(imports map[string]string, f *ast.SelectorExpr, path string, all ...string) bool {
	p, ok := f.X.(*ast.Ident)
	return ok && imports[p.Name] == path && slices.Contains(all, f.Sel.Name)
}
