package stack_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"distlabs/labrpc/stack"
)

// The lines are those of the Go runtime, of package testing, and of os.ProcessState.
func TestExplain(t *testing.T) {
	const general, grows, exits = "what your code assumes", "that keeps growing", "Return an error instead"
	for line, want := range map[string]stack.Ending{ // Why is a part of the advice
		"panic: boom":         {stack.Panic, "boom", general},
		"panic: ":             {stack.Panic, "", general},
		"panic: \xff":         {stack.Panic, "\xff", general},
		"panic: two\nlines\n": {stack.Panic, "two\nlines", general},
		"panic: assignment to entry in nil map [recovered, repanicked]": {
			stack.Panic, "assignment to entry in nil map", "with make",
		},
		"panic: runtime error: invalid memory address or nil pointer dereference": {
			stack.Panic, "runtime error: invalid memory address or nil pointer dereference", "is nil",
		},
		"panic: close of closed channel": {
			stack.Panic, "close of closed channel", "sync.Once",
		},
		"panic: send on closed channel": {
			stack.Panic, "send on closed channel", "that several goroutines send on",
		},
		"fatal error: ": {
			stack.Panic, "fatal error:", general,
		},
		"fatal error: all goroutines are asleep - deadlock!": {
			stack.Panic, "fatal error: all goroutines are asleep - deadlock!", general,
		},
		"fatal error: concurrent map writes": {
			stack.Panic, "fatal error: concurrent map writes", "Protect it with a mutex",
		},
		"fatal error: stack overflow": {
			stack.Panic, "fatal error: stack overflow", "infinite recursion",
		},
		"fatal error: out of memory": {
			stack.OutOfMemory, "the program ran out of memory", grows,
		},
		"fatal error: runtime: cannot allocate memory": {
			stack.OutOfMemory, "the program ran out of memory", grows,
		},
		"signal: killed": {
			stack.OutOfMemory,
			"the system killed the process, probably because the computer ran out of memory",
			"close other programs",
		},
		"panic: test timed out after 2m0s": {
			stack.Timeout, "the test did not finish within 2m0s of real time and was stopped", "",
		},
		stack.Late + "3s": {
			stack.Timeout, "the test did not finish within 3s of real time and was stopped", "",
		},
		"exit status 3": {
			stack.Exit, "the process exited with status 3 before the test finished", exits,
		},
		"panic: unexpected call to os.Exit(0) during test": {
			stack.Exit, "the process exited with status 0 before the test finished", exits,
		},
		"signal: segmentation fault (core dumped)": {
			stack.Exit, "the process was killed by a signal (segmentation fault (core dumped)) before the test finished", "",
		},
	} {
		got := stack.Explain(line)
		require.NotNil(t, got, line)
		require.Equal(t, want.Rule+": "+want.Text, got.Rule+": "+got.Text, line)
		require.Contains(t, got.Why, want.Why, line)
		require.Equal(t, want.Why == "", got.Why == "", line)
	}
	require.Nil(t, stack.Explain("the student prints panic: boom"))
}

// Mutex and RWMutex end the process with different lines.
func TestAdviceAboutUnlock(t *testing.T) {
	for _, what := range []string{
		"unlock of unlocked mutex", "Unlock of unlocked RWMutex", "RUnlock of unlocked RWMutex",
	} {
		require.Contains(t, stack.Explain("fatal error: sync: "+what).Why, "a mutex that is not locked", what)
	}
}

// A panic that was caught has not ended the process.
func TestExplainCaught(t *testing.T) {
	for _, value := range []string{"close of closed channel", "boom", "unexpected call to os.Exit(0) during test"} {
		got := stack.ExplainCaught(value)
		require.Equal(t, stack.Ending{Rule: stack.Panic, Text: value, Why: stack.Explain("panic: " + value).Why}, *got)
	}
}
