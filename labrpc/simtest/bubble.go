package simtest

import (
	"context"
	"runtime"
	"runtime/pprof"
	"sync"
	"sync/atomic"

	"distlabs/labrpc"
	"distlabs/labrpc/internal/goroutines"
	"distlabs/labrpc/result"
	"distlabs/labrpc/stack"
)

// A bubble identifies the goroutines of a run in virtual time; see package testing/synctest.
type bubble struct {
	number       atomic.Pointer[string]
	isUnreadable atomic.Bool // stacks cannot be read, so the number is not known
}

// id returns the bubble's number, or "" before it exists.
func (b *bubble) id() string {
	if number := b.number.Load(); number != nil {
		return *number
	}
	return ""
}

// holds reports whether a goroutine is known to be in the bubble.
func (b *bubble) holds(g stack.Goroutine) bool { return !b.isUnreadable.Load() && g.Bubble() == b.id() }

func (b *bubble) holdsCaller() bool {
	self, _ := stack.Self()
	return b.holds(self)
}

// Go does not guarantee the format of stacks. If a new version changes it, a run can still check the rules of its
// lab. But printed lines have no node, goroutines do not pause, and a stopped clock cannot be explained.

// unreadableStacks is the rule of the note that every run then gets, and of the failure of a run whose time has
// stopped.
const unreadableStacks = "UnreadableStacks"

// stacksAreReadable reports whether the calling goroutine, which must be in a bubble, finds its bubble, its node and
// its function in its own stack.
var stacksAreReadable = sync.OnceValue(func() (readable bool) {
	pprof.Do(context.Background(), pprof.Labels(labrpc.NodeLabel, "7"), func(context.Context) {
		own := goroutines.Parse(stack.Text(1 << 12))
		readable = len(own) == 1 && own[0].Runs() &&
			own[0].BubbleID != "" && own[0].Node == 7 && len(own[0].Frames) > 0
	})
	return readable
})

// enter records the calling goroutine's bubble as the run's bubble.
func (r *run) enter() {
	if !stacksAreReadable() {
		r.bubble.isUnreadable.Store(true)
		r.verdict.note(unreadableStacks, stack.Unreadable("stacks", runtime.Version())+
			", so goroutines will not be paused and printed lines will not appear in the trace")
		return
	}
	r.bubble.number.Store(new(goroutines.OwnBubble()))
}

// stoppedUnexplained returns the failure of a run whose virtual time has stopped, if the stacks cannot be read.
func stoppedUnexplained() *result.Failure {
	return &result.Failure{
		Cause: result.Undecided,
		Rule:  unreadableStacks,
		Text:  "virtual time has stopped, and " + stack.Unreadable("stacks", runtime.Version()) + ".",
		Why: "To see the cause, use the version of Go that the README names. A goroutine may be holding a mutex " +
			"while it waits.",
	}
}
