package main

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/explore"
	"distlabs/labrpc/simtest"
	"distlabs/labrpc/stack"
	"distlabs/labrpc/tool/testrun"
)

// TestWithoutSteps is for the next test.
func TestWithoutSteps(t *testing.T) {
	simtest.Run(t, simtest.Options{Lab: "lab0-counter", Nodes: 1}, func(*simtest.World) {})
}

func TestCommandForATestWithoutSteps(t *testing.T) {
	program, err := os.Executable()
	require.NoError(t, err)
	err = run(t.Context(), []string{
		"-self", "./start lab", "-flags", " -course /tmp",
		"-lab", "lab0-counter", "-dir", t.TempDir(), "-binary", program,
		"-test", "TestWithoutSteps", "-seed", "7",
	})
	require.ErrorContains(t, err, "./start lab replay lab0-counter TestWithoutSteps -seed 7 -course /tmp")
}

// The page and the command show the messages of package stack about programs that end.
func TestMessageAboutTheEnd(t *testing.T) {
	for line, want := range map[string]string{
		"panic: boom": "Your program panics in the last step: boom. " + stack.Explain("panic: boom").Why,
		"fatal error: runtime: out of memory": "Your program ends in the last step: the program ran out of memory. " +
			stack.Explain("fatal error: out of memory").Why,
	} {
		a := testrun.Response{Crash: line, Ended: testrun.DeathIn(line, testrun.Code{}).Failure}
		a.Steps = []explore.Step{{Kind: explore.Deliver}}
		require.Equal(t, verdict{Text: want, Panics: true}, ended(a))
		a.Steps = nil
		v := ended(a)
		want = strings.Replace(want, "in the last step", "before the first message", 1)
		require.Equal(t, verdict{Text: want, Panics: true}, v)
	}
}
