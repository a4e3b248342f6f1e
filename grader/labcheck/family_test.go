package labcheck

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/grader/internal/disk"
	"distlabs/grader/internal/format"
	"distlabs/grader/marks"
	"distlabs/grader/runner/runnertest"
)

// Variants of different choices are combined, with the imports that both need. The output names a
// failed solution, with a command that repeats the failure.
func TestFamily(t *testing.T) {
	runnertest.Slow(t)
	course := runnertest.CopyOfToy(t)
	for name, text := range map[string]string{
		"joins-strings": `It greets by joining strings.

choice: greeting
-- greet.go: old --
	return Greeting + name
-- greet.go: new --
	return strings.Join([]string{Greeting, name}, "")
`,
		"prints": `It greets by formatting. The suite finds the space too many.

choice: greeting
not-with: adds-atomically
-- greet.go: old --
	return Greeting + name
-- greet.go: new --
	return fmt.Sprint(Greeting, " ", name)
`,
		"adds-atomically": `It counts without a lock.

choice: counter
-- counter.go --
package toy

type Counter struct{ sum atomic.Int64 }

func NewCounter() *Counter { return &Counter{} }

func (c *Counter) Add(n int) { c.sum.Add(int64(n)) }

func (c *Counter) Value() int { return int(c.sum.Load()) }
`,
		"only-greets": `It has only one part, in a file of its own.

parts: 0B
-- hello.go --
package toy

func Greet(name string) string { return "hello, " + name }
`,
	} {
		file := filepath.Join(course.Path(course.Labs[0].Variants()), name+".variant")
		require.NoError(t, os.WriteFile(file, []byte(text), 0o644))
	}
	var out, said strings.Builder
	f := &Family{
		Course:   course,
		Lab:      &course.Labs[0],
		Runs:     3,
		Jobs:     2,
		Dir:      t.TempDir(),
		Out:      &out,
		Progress: listener{said: &said},
	}
	require.ErrorContains(t, f.Run(t.Context()), "fails 1 of 9 correct solutions")
	var table []string
	for line := range strings.Lines(out.String()) {
		table = append(table, strings.Join(strings.Fields(line), " "))
	}
	require.Equal(t, []string{
		"choice alternative solutions runs failed",
		"counter as the reference 3 27 3",
		"counter adds-atomically 2 18 0",
		"greeting as the reference 2 18 0",
		"greeting joins-strings 2 18 0",
		"greeting prints 1 9 3",
		"(alone) only-greets 1 3 0",
		"(alone) unlocks-by-hand 1 9 0",
		"(unfinished) the reference with some parts 2 9 0",
		"3 of 9 runs failed: prints",
	}, table[:10])
	require.Contains(t, table[10], "9 solutions, 66 runs, 3 failed")
	require.Contains(t, said.String(), "go run ./grader replay -lab lab0-toy -test TestGreets0B -seed")

	files, err := filepath.Glob(filepath.Join(f.Dir, "*", "_files", course.Labs[0].Dir, "greet.go"))
	require.NoError(t, err)
	require.Len(t, files, 8)
	require.True(t, disk.Exists(files[0]))
}

// Students run lab 5 on their own Raft, so its family has each alternative of lab 4.
func TestFamilyOfALabOnAnother(t *testing.T) {
	runnertest.Slow(t)
	course := theCourse(t)
	lab, err := marks.FindLab(course.Labs, "lab5-kvraft")
	require.NoError(t, err)
	raft := course.LabsOf(lab)[1]
	reference, err := course.Reference(lab)
	require.NoError(t, err)
	variety, err := readVariants(course, raft)
	require.NoError(t, err)
	family, err := onVariants(course, lab, reference)
	require.NoError(t, err)
	var used []string
	for _, c := range family {
		alone, err := variety.combination(c.Variants...)
		require.NoError(t, err)
		require.Equal(t, alone.Files, lab.FilesOf(raft, c.Files))
		require.Equal(t, lab.FilesOf(lab, reference), lab.FilesOf(lab, c.Files))
		used = append(used, strings.Split(strings.TrimPrefix(c.Name(), "lab4-raft/"), "+")...)
	}
	for _, v := range variety.all {
		require.Equal(t, v.Choice != "", slices.Contains(used, v.Name), v.Name)
	}
}

func TestVariantsThatDoNotFit(t *testing.T) {
	for name, text := range map[string]string{
		"there is no variant nobody with a choice":             "A solution.\n\nchoice: greeting\nnot-with: nobody\n",
		"must consist of whole files and cannot have a choice": "A solution.\n\nparts: 0B\nchoice: greeting\n",
		"its old text occurs 0 times": "A solution.\n\n" +
			"choice: greeting\n" +
			"-- greet.go: old --\n" +
			"nowhere\n" +
			"-- greet.go: new --\n" +
			"elsewhere\n",
	} {
		course := runnertest.CopyOfToy(t)
		file := filepath.Join(course.Path(course.Labs[0].Variants()), "new.variant")
		require.NoError(t, os.WriteFile(file, []byte(text), 0o644))
		f := &Family{
			Course:   course,
			Lab:      &course.Labs[0],
			Runs:     1,
			Jobs:     1,
			Dir:      t.TempDir(),
			Out:      new(strings.Builder),
			Progress: format.Silent{},
		}
		require.ErrorContains(t, f.Run(t.Context()), name)
	}
}
