package main

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/klauspost/compress/zstd"
	"github.com/rogpeppe/go-internal/testscript"
	"github.com/stretchr/testify/require"

	"distlabs/grader/runner/runnertest"
	"distlabs/labrpc/cmd/support/testcache"
)

// What earlier versions stored still opens, with the same points and decisions. See testdata/frozen/README.md.
func TestFrozenSamples(t *testing.T) { runOnSamples(t, "open.txtar") }

// The stored decisions still apply when today's grader grades the class again. All samples have the same programs, so
// their gradings share the builds. That only works without a sandbox.
func TestCostlyFrozenSamples(t *testing.T) {
	runnertest.Costly(t)
	bin := t.TempDir()
	require.NoError(t, runnertest.Remember(bin, "go", runnertest.Root(t)))
	require.NoError(t, runnertest.BreakBubblewrap(bin))
	t.Setenv("PATH", bin+string(os.PathListSeparator)+os.Getenv("PATH"))
	runOnSamples(t, "grade.txtar")
}

// runOnSamples runs a script in a copy of each sample. The condition [has:PATH] is true if the sample has that file.
func runOnSamples(t *testing.T, script string) {
	root := runnertest.Root(t)
	testcache.Folders(t, root) // the commands run in processes of their own
	for _, sample := range unpackSamples(t) {
		t.Run(filepath.Base(sample), func(t *testing.T) {
			t.Parallel()
			testscript.Run(t, testscript.Params{
				Files: []string{filepath.Join("testdata/frozen", script)},
				Setup: func(e *testscript.Env) error {
					e.Setenv("DISTLABS_COURSE", root)
					if err := os.CopyFS(e.WorkDir, os.DirFS(sample)); err != nil {
						return err
					}
					return runnertest.ShareGoCaches(e)
				},
				Condition: func(name string) (bool, error) {
					file, ok := strings.CutPrefix(name, "has:")
					if !ok {
						return false, fmt.Errorf("unknown condition %q", name)
					}
					_, err := os.Stat(filepath.Join(sample, file))
					return err == nil, nil
				},
				Cmds: map[string]func(*testscript.TestScript, bool, []string){"same-columns": sameColumns},
			})
		})
	}
}

// unpackSamples returns a folder for each sample.
func unpackSamples(t *testing.T) []string {
	dir := t.TempDir()
	archives, err := filepath.Glob("testdata/frozen/*.tar.zst")
	require.NoError(t, err)
	size := 0
	for _, name := range archives {
		packed, err := os.ReadFile(name)
		require.NoError(t, err)
		size += len(packed)
		stream, err := zstd.NewReader(bytes.NewReader(packed))
		require.NoError(t, err)
		defer stream.Close()
		tar := exec.Command("tar", "-xf", "-", "-C", dir)
		tar.Stdin = stream
		out, err := tar.CombinedOutput()
		require.NoError(t, err, "%s", out)
	}
	require.Less(t, size, 1_750_000, "with the students' samples, that is 2.2 MB in every clone")
	samples, err := filepath.Glob(filepath.Join(dir, "*"))
	require.NoError(t, err)
	require.NotEmpty(t, samples)
	return samples
}

// sameColumns is the command "same-columns OLD NEW TITLE...". It compares two CSV files in those of the named columns
// that OLD has.
func sameColumns(ts *testscript.TestScript, _ bool, args []string) {
	column := func(file, title string) (cells []string) {
		rows, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(ts.ReadFile(file), "\uFEFF"))).ReadAll()
		ts.Check(err)
		if i := slices.Index(rows[0], title); i >= 0 {
			for _, row := range rows {
				cells = append(cells, row[i])
			}
		}
		return cells
	}
	compared := 0
	for _, title := range args[2:] {
		want, got := column(args[0], title), column(args[1], title)
		if want == nil {
			continue
		}
		compared++
		if !slices.Equal(want, got) {
			ts.Fatalf("%s has %q, but %s has %q", args[1], got, args[0], want)
		}
	}
	if compared < 2 {
		ts.Fatalf("%s has only %d of these columns", args[0], compared)
	}
}
