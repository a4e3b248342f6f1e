package peertest

import (
	"fmt"
	"strings"
	"sync/atomic"

	"distlabs/labrpc"
	"distlabs/labrpc/explore"
)

// Turns offers actions to a schedule that may not all happen at the same time.
type Turns struct {
	s      *explore.Scheduler
	shared atomic.Int32 // the number of running actions that can happen together
	alone  atomic.Bool  // an action is running that excludes all others
}

// NewTurns returns Turns that allow no action until prepare has returned, which may be nil.
func NewTurns(s *explore.Scheduler, prepare func()) *Turns {
	x := &Turns{s: s}
	if prepare != nil {
		x.alone.Store(true)
		go x.exclude(prepare)
	}
	return x
}

// Together offers an action that can happen together with others of this kind.
func (x *Turns) Together(o explore.Option) {
	do := o.Do
	o.If = func() bool { return !x.alone.Load() }
	o.Do = func(arg string) {
		x.shared.Add(1)
		defer x.shared.Add(-1)
		do(arg)
	}
	x.s.Offer(o)
}

// OnlyOne offers an action that excludes all others. It is possible if possible returns true.
func (x *Turns) OnlyOne(o explore.Option, possible func() bool) {
	do := o.Do
	o.If = func() bool { return !x.alone.Load() && x.shared.Load() == 0 && possible() }
	o.Do = func(arg string) { x.exclude(func() { do(arg) }) }
	x.s.Offer(o)
}

// exclude calls f, during which no other action is possible.
func (x *Turns) exclude(f func()) {
	x.alone.Store(true)
	defer x.alone.Store(false)
	f()
}

// Always is a condition for [Turns.OnlyOne].
func Always() bool { return true }

// List formats the numbers of nodes.
func List[N int | labrpc.NodeID](nodes []N) string {
	if len(nodes) == 0 {
		return "none"
	}
	return strings.Trim(fmt.Sprint(nodes), "[]")
}
