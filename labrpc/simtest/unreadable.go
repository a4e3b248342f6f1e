package simtest

import (
	"context"
	"runtime"
	"runtime/pprof"
	"sync"

	"distlabs/labrpc"
	"distlabs/labrpc/result"
	"distlabs/labrpc/stack"
)

// Go does not guarantee the format of stacks. If a new version changes it, a run can still check the rules of its
// lab. But printed lines have no node, goroutines do not pause, and a stopped clock cannot be explained.

// unreadableStacks is the rule of the note that every run then gets, and of the failure of a run whose time has
// stopped.
const unreadableStacks = "UnreadableStacks"

// stacksAreReadable reports whether the calling goroutine, which must be in a bubble, finds its bubble, its node and
// its function in its own stack.
var stacksAreReadable = sync.OnceValue(func() (readable bool) {
	pprof.Do(context.Background(), pprof.Labels(labrpc.NodeLabel, "7"), func(context.Context) {
		own := parseStacks(stack.Text(1 << 12))
		readable = len(own) == 1 && own[0].Runs() &&
			own[0].bubble != "" && own[0].node == 7 && len(own[0].Frames) > 0
	})
	return readable
})

// enter records the calling goroutine's bubble as the run's bubble.
func (r *run) enter() {
	if !stacksAreReadable() {
		r.unreadable.Store(true)
		r.note(unreadableStacks, stack.Unreadable("stacks", runtime.Version())+
			", so goroutines will not be paused and printed lines will not appear in the trace")
		return
	}
	bubble := bubbleOf()
	r.bubble.Store(&bubble)
}

// stoppedUnexplained returns the failure of a run whose virtual time has stopped, if the stacks cannot be read.
func stoppedUnexplained() *result.Failure {
	return &result.Failure{
		Cause: result.Undecided,
		Rule:  unreadableStacks,
		Text:  "virtual time has stopped, and " + stack.Unreadable("stacks", runtime.Version()) + ".",
		Why: "To see the cause, use one of the Go versions listed in the README. A goroutine may be holding a mutex " +
			"while it waits.",
	}
}
