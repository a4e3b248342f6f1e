package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/internal/disk"
	"distlabs/grader/marks"
	"distlabs/grader/runner/runnertest"
)

// An instructor follows "Adding a lab" in a new clone. The course's tests still pass, an update merges without a
// conflict, and the manual's recipe brings back the lab as it was released.
func TestCostlyTheGuideAddsALab(t *testing.T) {
	runnertest.Costly(t)
	if _, err := marks.FindLab(labs, "lab6-twophase"); err == nil {
		t.Skip("this course already has the guide's lab")
	}
	root := runnertest.Root(t)
	dir := filepath.Join(root, "out", "_guide") // without .ci/in-place's mount, a fixed path lets Go reuse its builds
	require.NoError(t, os.RemoveAll(dir))
	t.Setenv("GIT_CONFIG_GLOBAL", os.DevNull)
	t.Setenv("DISTLABS_EDITORIAL", "")
	t.Setenv("MAKEFLAGS", "")
	sh := func(script string) string {
		return runIn(t, root, "sh", ".ci/in-place", dir, "bash", "-euo", "pipefail", "-c", script)
	}
	for name := range strings.SplitSeq(runIn(t, root, "git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"), "\x00") {
		if info, err := os.Stat(filepath.Join(root, name)); err == nil && !info.IsDir() {
			require.NoError(t, disk.WriteAll(dir, map[string][]byte{name: []byte(runnertest.ReadText(t, root, name))}))
			require.NoError(t, os.Chmod(filepath.Join(dir, name), info.Mode()))
		}
	}

	sh(`.ci/walkthrough <grader/docs/maintainers/adding-a-lab.md
		git branch updates HEAD~1`)
	require.Empty(t, sh(`git diff --name-only --diff-filter=a updates`), "the guide only adds files")
	require.Empty(t, sh(`git status --porcelain`))
	require.Contains(t, sh(`cat out/trials/lab6-twophase/grades.csv`), "\nlab6-twophase,10,10,")
	require.FileExists(t, filepath.Join(dir, "out/release/lab6-twophase/Makefile"))
	sh(`go test -vet=off -timeout 30m ./grader ./handouts -skip 'TestReferenceAndStubs/lab[1-5]'`)
	sh(`go vet ./lab6-twophase/... ./grader/hidden/lab6-twophase`)

	// An update edits the end of our table, and the instructor changes a weight.
	sh(`git tag released
		git switch -q updates
		perl -pi -e 's/^const raceCost = \d+/const raceCost = 33/; s|^\}\}$|}, // the next lab\n}|' grader/labs.go
		git commit -qam update
		git switch -q main
		git merge -q --no-edit updates
		perl -pi -e 's/Points: 6/Points: 7/' grader/lab6-twophase.go
		git commit -qam weight`)
	changes := sh(`go run ./grader changes -details released`)
	require.Contains(t, changes, "RaceCost has changed in lab6-twophase.go")
	require.Contains(t, changes, "from 10 to 11 points")

	sh(strings.Replace(exampleOfAdapting(t, "git switch -C"), "COMMIT", "released", 1))
	require.Empty(t, sh(`git diff --name-only released`))
	require.NoError(t, os.RemoveAll(dir))
}
