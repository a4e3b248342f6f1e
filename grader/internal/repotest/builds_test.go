package repotest

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/internal/editorial"
	"distlabs/grader/trial/trialtest"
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
	trialtest.Slow(t)
	editorial.Only(t)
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
	require.Empty(t, drivers.FindString(compiled), "import store/server only in files with the constraint !maketest")
	again := regexp.MustCompile(`\[grader\] distlabs/grader/\S+`)
	require.Empty(t, again.FindString(compiled), "a package in with_checkers makes Go compile the grader again")
	checkers := regexp.MustCompile(`(?m)^\[(.*)\] (distlabs/lab\d[^/]*/\w+test)$`).FindAllStringSubmatch(compiled, -1)
	require.NotEmpty(t, checkers)
	for _, m := range checkers {
		require.Equal(t, "grader", m[1], "a package imports %s, but is missing from with_checkers in .ci/test", m[2])
	}
}
