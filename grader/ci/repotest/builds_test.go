package repotest

import (
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/ci"
	"distlabs/grader/runner/runnertest"
)

// listingGo is a stand-in for the go command. Instead of running tests, it prints each package that they would compile,
// after the build tags.
const listingGo = `#!/bin/sh
[ "$1" = test ] || exec "$REAL_GO" "$@"
packages=$(printf '%s\n' "$@" | grep -e ^distlabs/ -e '^\./')
exec "$REAL_GO" list -deps -test -f '{{context.BuildTags}} {{.ImportPath}}' $packages
`

// One import in a test file can add half a minute to a newcomer's make test, and nobody with a warm cache would notice.
func TestMakeTestAvoidsExpensiveBuilds(t *testing.T) {
	runnertest.Slow(t)
	ci.Editorial(t)
	enterRepository(t)
	script := regexp.MustCompile(`(?m)^\.ci/test .*`).FindString(recipes(t, "test", "LAB="))
	realGo, err := exec.LookPath("go")
	require.NoError(t, err)
	bin := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(bin, "go"), []byte(listingGo), 0o755))
	t.Setenv("REAL_GO", realGo)
	t.Setenv("PATH", bin+string(os.PathListSeparator)+os.Getenv("PATH"))
	compiled := output(t, "sh", "-c", script)

	drivers := regexp.MustCompile(`github\.com/(jackc|riverqueue)/\S+`)
	require.Empty(t, drivers.FindString(compiled), "import store/postgres only in files with the constraint !maketest")
	compiled = strings.ReplaceAll(compiled, "[grader] distlabs/grader/skip\n", "") // it imports no other part of the grader
	again := regexp.MustCompile(`\[grader\] distlabs/grader/\S+`)
	require.Empty(t, again.FindString(compiled), "a package in with_checkers makes Go compile the grader again")
	checkers := regexp.MustCompile(`(?m)^\[(.*)\] (distlabs/lab\d[^/]*/\w+test)$`).FindAllStringSubmatch(compiled, -1)
	require.NotEmpty(t, checkers)
	for _, m := range checkers {
		require.Equal(t, "grader", m[1], "a package imports %s, but is missing from with_checkers in .ci/test", m[2])
	}
}

// A faster make test must not test less.
func TestMakeTestCoversEveryPackage(t *testing.T) {
	runnertest.Slow(t)
	enterRepository(t)
	tested := strings.Fields(recipes(t, "test", "LAB="))
	exceptions := regexp.MustCompile(`/(figures|store/postgres)$|^distlabs/(grader/hidden/)?lab\d[^/]*$|^distlabs/project`)
	for pkg := range strings.FieldsSeq(output(t, "go", "list", "-find", "./...")) {
		if !exceptions.MatchString(pkg) && path.Dir(pkg) != "distlabs/solutions" { // the labs' tests run the references
			require.Contains(t, tested, pkg)
		}
	}
}

// The grader links a suite with every submission, and go/types would make each build slower.
func TestSuitesDoNotContainTheTypeChecker(t *testing.T) {
	runnertest.Slow(t)
	ci.Editorial(t)
	enterRepository(t)
	imported := output(t, "sh", "-c", "go list -deps -tags=grader ./labrpc/simtest ./lab[0-9]*/*test")
	require.NotContains(t, strings.Fields(imported), "go/types", "import it only in files with the constraint !grader")
}
