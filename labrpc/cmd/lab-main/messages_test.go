package main

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/cmd/internal/build"
	"distlabs/labrpc/cmd/internal/failure"
	"distlabs/labrpc/cmd/internal/lab"
	"distlabs/labrpc/cmd/internal/run"
	"distlabs/labrpc/cmd/internal/search"
	"distlabs/labrpc/cmd/internal/terminal"
	"distlabs/labrpc/lint"
	"distlabs/labrpc/source"
	"distlabs/labrpc/stack"
	"distlabs/labrpc/tool/testprocess"
	"distlabs/labrpc/tool/why"
)

// memory is what a program prints that has used all memory.
const memory = "fatal error: runtime: out of memory\n\ngoroutine 9 [running]:\n" +
	"course/lab1-fake.(*Table).Put(0x3)\n\t/course/lab1-fake/fake.go:14 +0x1\n"

// memorySource is that program's fake.go, whose line 14 is in Put.
var memorySource = "package fake\n\ntype Table struct{}\n\nfunc (*Table) Put() {" + strings.Repeat("\n", 10) + "}\n"

// A memoryRunner runs tests that use all memory. It is a [why.Runner].
type memoryRunner struct{ why.Runner }

func (memoryRunner) Test(context.Context, testprocess.Tests) (testprocess.Record, error) {
	return testprocess.Record{Output: "=== RUN   TestA1A\n", Errors: memory, Exit: 2}, nil
}

// All commands print the messages of package stack about processes that end early. The tests of lab-debug and
// of the grader's package runner check the same for their commands.
func TestMessageOfEachCommand(t *testing.T) {
	message := stack.Explain("fatal error: runtime: out of memory")
	require.Equal(t, stack.OutOfMemory, message.Rule)
	l := lab.Lab{Name: "lab1-fake", Root: filepath.FromSlash("/course"), Out: t.TempDir()}
	l.Dir = filepath.Join(l.Root, l.Name)
	died := func() *run.Outcome {
		seed := uint64(1)
		j := run.Job{Suite: &build.Suite{Lab: l, Binary: testprocess.Binary{Dir: l.Dir}}, Test: "TestA1A", Dir: t.TempDir(),
			Seed: &seed}
		return j.OutcomeOf(&testprocess.Record{Output: "=== RUN   TestA1A\n", Errors: memory, Exit: 2})
	}
	end := func(s session, all failure.List, o failure.Options) { s.term.PrintEnd(all.Screen(o), func() {}) }
	for command, print := range map[string]func(session){
		"test": func(s session) {
			end(s, failure.List{Tests: []*run.Outcome{died()}}, failure.Options{})
		},
		"stress": func(s session) {
			counts := newTally([]string{"TestA1A"})
			counts.add(died())
			counts.print(s, l)
		},
		"replay": func(s session) {
			end(s, failure.List{Tests: []*run.Outcome{died()}}, failure.Options{Roomy: true, IsReplay: true})
		},
		"explore": func(s session) {
			f := &search.Finding{Lab: l, Test: "TestA1A", Crash: memory}
			end(s, failure.List{Schedule: f}, failure.Options{})
		},
		"why": func(s session) {
			program, err := why.NewProgram(source.New(map[string][]byte{"fake.go": []byte(memorySource)}))
			require.NoError(t, err)
			parts := []why.Part{{Name: "1A", Tests: []string{"TestA1A"}}}
			e := why.Engine{Program: program, Parts: parts, Runner: memoryRunner{}}
			whole, err := e.Check(t.Context())
			require.NoError(t, err)
			x := explainer{switched: &switched{session: s, lab: l}}
			require.ErrorIs(t, x.failed(&whole.Parts[0]), errFailed)
		},
	} {
		var out strings.Builder
		print(session{term: &terminal.Terminal{Out: &out, Err: os.Stderr}})
		require.Contains(t, out.String(), message.Text, command)
		require.Contains(t, out.String(), message.Why, command)
		require.Contains(t, out.String(), "fake.go:14", command)
	}
}

// The failure in the page about tests is the real output that a script expects.
func TestExampleInTheHandout(t *testing.T) {
	script, err := os.ReadFile("testdata/scripts/variables.txtar")
	require.NoError(t, err)
	page, err := os.ReadFile("../../../handouts/testing.md")
	require.NoError(t, err)
	example := regexp.MustCompile("(?s)```\r?\n(── TEST .*?)```").FindSubmatch(page)
	require.NotNil(t, example)
	names := strings.NewReplacer("LAB", "lab0-count", "TEST", "TestAdds0A")
	for line := range strings.Lines(names.Replace(string(example[1]))) {
		require.Contains(t, string(script), strings.TrimSpace(line))
	}
}

func TestWarningsThatCanCostPoints(t *testing.T) {
	found := []lint.Finding{{Rule: "GlobalRandom", Warning: true, Harmless: true}, {Rule: "PackageState"}}
	require.Equal(t, "this kind of warning won't cost you points", lintCount{found: found}.costs())
	held := lint.Finding{Rule: lint.LockHeld, Warning: true}
	found = append(found, held, lint.Finding{Rule: "BusyLoop", Warning: true}, held)
	require.Equal(t, "LockHeldWhileWaiting and BusyLoop could make "+
		"a hidden test fail, even if the public tests pass",
		lintCount{found: found}.costs())
}

func TestHasPart(t *testing.T) {
	l, parts := lab.Lab{Name: "lab4-raft"}, []why.Part{{Name: "4A"}, {Name: "4B"}}
	require.NoError(t, checkPart(l, parts, "4B"))
	require.EqualError(t, checkPart(l, parts, "4Z"), "lab4-raft has no part 4Z; the parts are: 4A, 4B")
}
