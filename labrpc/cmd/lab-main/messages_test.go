package main

import (
	"context"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/source"
	"distlabs/labrpc/stack"
	"distlabs/labrpc/tool/testrun"
	"distlabs/labrpc/tool/why"
)

// memory is what a program prints that has used all memory.
const memory = "fatal error: runtime: out of memory\n\ngoroutine 9 [running]:\n" +
	"course/lab1-fake.(*Table).Put(0x3)\n\t/course/lab1-fake/fake.go:14 +0x1\n"

// memorySource is that program's fake.go, whose line 14 is in Put.
var memorySource = "package fake\n\ntype Table struct{}\n\nfunc (*Table) Put() {" + strings.Repeat("\n", 10) + "}\n"

// A memoryRunner runs tests that use all memory. It is a [why.Runner].
type memoryRunner struct{ why.Runner }

func (memoryRunner) Test(context.Context, testrun.Tests) (testrun.Record, error) {
	return testrun.Record{Output: "=== RUN   TestA1A\n", Errors: memory, Exit: 2}, nil
}

// All commands print the messages of package stack about processes that end early. The tests of lab-debug and
// of the grader's package runner check the same for their commands.
func TestMessageOfEachCommand(t *testing.T) {
	message := stack.Explain("fatal error: runtime: out of memory")
	require.Equal(t, stack.OutOfMemory, message.Rule)
	l := fakeLab
	l.out = t.TempDir()
	died := func() *outcome {
		seed := uint64(1)
		j := job{lab: l, bin: &binary{dir: l.dir}, test: "TestA1A", dir: t.TempDir()}
		j.seed = &seed
		o := &outcome{job: j, Record: testrun.Record{Output: "=== RUN   TestA1A\n", Errors: memory, Exit: 2}}
		o.decide()
		return o
	}
	end := func(s session, options screenOptions) { s.printEnd(s.lastScreen(options), func(session) {}) }
	for command, print := range map[string]func(session){
		"test": func(s session) {
			s.printFailed(died())
			end(s, screenOptions{})
		},
		"stress": func(s session) {
			counts := newTally([]string{"TestA1A"})
			counts.add(died())
			counts.print(s, l)
		},
		"replay": func(s session) {
			s.printFailed(died())
			end(s, screenOptions{roomy: true, isReplay: true})
		},
		"explore": func(s session) {
			s.failures.schedule = &finding{lab: l, test: "TestA1A", Response: testrun.Response{Crash: memory}}
			end(s, screenOptions{})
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
		print(session{out: &out, err: os.Stderr, failures: new(failures)})
		require.Contains(t, out.String(), message.Text, command)
		require.Contains(t, out.String(), message.Why, command)
		require.Contains(t, out.String(), "fake.go:14", command)
	}
}
