package repotest

import (
	"cmp"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
	"github.com/stretchr/testify/require"

	"distlabs/grader/runner/runnertest"
)

// standIns are the programs that the scripts of CI get in place of the real ones. make prints its arguments, and fails
// if they contain $FAILING. It also runs the script $RECIPE, if there is one. go has the version $GO_VERSION, and fails
// to test or run anything, with the output $GO_TEST.
var standIns = map[string]string{
	"make": `echo "make $*"; . "${RECIPE:-/dev/null}"
		case "$*" in *"${FAILING:-nothing}"*) exit 1; esac; printf 'ok\tmade\n'`,
	"apt-get": `exit 1`,
	"go": `case "$*" in
		"env GOROOT") echo "$WORK";;
		"env GOVERSION") echo "$GO_VERSION";;
		test*|run*) echo "$GO_TEST"; exit 1;;
		list*lab5-kvraft) printf 'distlabs/lab4-raft/raftapi\ndistlabs/lab5-kvraft\n';;
		list*) echo "distlabs/${4#./}";;
		esac`,
}

// TestScriptsOfCI runs the scripts of .ci in the folder course of each script in testdata.
func TestScriptsOfCI(t *testing.T) {
	scripts := filepath.Join(runnertest.Root(t), ".ci")
	testscript.Run(t, testscript.Params{
		Dir: "testdata",
		Setup: func(e *testscript.Env) error {
			bin := filepath.Join(e.WorkDir, "bin")
			if err := os.Mkdir(bin, 0o755); err != nil {
				return err
			}
			for name, text := range standIns {
				if err := os.WriteFile(filepath.Join(bin, name), []byte("#!/bin/sh\n"+text+"\n"), 0o755); err != nil {
					return err
				}
			}
			e.Setenv("PATH", bin+string(filepath.ListSeparator)+e.Getenv("PATH"))
			e.Setenv("GIT_CEILING_DIRECTORIES", e.WorkDir)
			e.Setenv("GIT_DEFAULT_HASH", cmp.Or(os.Getenv("GIT_DEFAULT_HASH"), "sha1"))
			e.Cd = filepath.Join(e.WorkDir, "course")
			return os.CopyFS(filepath.Join(e.Cd, ".ci"), os.DirFS(scripts))
		},
	})
}

// optionalProgram matches the condition with which a test or a script looks for a program.
var optionalProgram = regexp.MustCompile(`LookPath\("([\w-]+)"\)|\[!exec:([\w-]+)\]`)

// If a test is skipped without a program, CI must install the program or report the skip.
func TestCINeedsEachOptionalProgram(t *testing.T) {
	enterRepository(t)
	needs := runnertest.ReadText(t, ".ci/needs")
	alwaysThere := []string{"go", "sh", "bash", "touch"}
	for _, top := range []string{"grader", "handouts", "labgob", "labrpc", "solutions"} {
		err := filepath.WalkDir(top, func(path string, _ fs.DirEntry, err error) error {
			if err != nil || !strings.HasSuffix(path, "_test.go") && !strings.HasSuffix(path, ".txtar") {
				return err
			}
			for _, match := range optionalProgram.FindAllStringSubmatch(runnertest.ReadText(t, path), -1) {
				if program := match[1] + match[2]; !slices.Contains(alwaysThere, program) {
					require.Contains(t, needs, "has "+program, "%s looks for %s: add a row to .ci/needs", path, program)
				}
			}
			return nil
		})
		require.NoError(t, err)
	}
}
