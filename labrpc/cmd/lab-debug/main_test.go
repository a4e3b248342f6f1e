package main

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/explore"
	"distlabs/labrpc/stack"
	"distlabs/labrpc/tool/testprocess"
)

// The page and the command show the messages of package stack about programs that end.
func TestMessageAboutTheEnd(t *testing.T) {
	for line, want := range map[string]string{
		"panic: boom": "Your program panics in the last step: boom. " + stack.Explain("panic: boom").Why,
		"fatal error: runtime: out of memory": "Your program ends in the last step: the program ran out of memory. " +
			stack.Explain("fatal error: out of memory").Why,
	} {
		a := testprocess.Response{Crash: line, Ended: testprocess.DeathIn(line, testprocess.Code{}).Failure,
			Steps: []explore.Step{{Kind: explore.Deliver}}}
		require.Equal(t, verdict{Text: want, Panics: true}, ended(a))
		a.Steps = nil
		v := ended(a)
		want = strings.Replace(want, "in the last step", "before the first message", 1)
		require.Equal(t, verdict{Text: want, Panics: true}, v)
	}
}
